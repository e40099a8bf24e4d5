using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Verdicts;

/// <summary>What is asked about one entry function, and the explorations that were made for the answer.</summary>
/// <param name="Entry">The function.</param>
/// <param name="Member">Where a doubt about all of it is shown.</param>
/// <param name="IsWanted">Which verdicts are worth a retry.</param>
internal sealed record Inquiry(Function Entry, Site Member, Func<Verdict, bool> IsWanted)
{
    public List<Attempt> Attempts { get; } = [];

    public Outcome Explore(string purpose, ExecutionOptions options)
    {
        var outcome = Outcome.Of(Entry, Member, options);
        Attempts.Add(new(purpose, options, outcome.Runs[0].Effort));
        return outcome;
    }
}

/// <summary>One exploration, and why it was made. Only people read this.</summary>
internal sealed record Attempt(string Purpose, ExecutionOptions Options, Effort Effort);
