using MemTrace.Analyzers.Paths.Checks;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Verdicts;

/// <summary>One exploration of an entry function, with the checks that have watched it.</summary>
internal sealed record CheckedRun(Exploration Exploration, CheckSet Checks)
{
    public CopyLog Copies => Exploration.Copies;

    public Coverage Coverage => Exploration.Coverage;

    public Effort Effort => Exploration.Effort;

    public static CheckedRun Of(Function entry, ExecutionOptions options)
    {
        var checks = new CheckSet();
        return new(Explorer.Explore(entry, options, checks.InOrder()), checks);
    }
}
