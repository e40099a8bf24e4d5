using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Explain;

/// <summary>Prints what the analysis of a project has cost so far.</summary>
internal static class AnalysisCost
{
    private const int MaxMembers = 20;

    public static void Write(LoadedProject loaded, TextWriter output)
    {
        if (SharedAnalysis.Of(loaded.Compilation, loaded.Options).Project(default)?.Statistics is not { } statistics)
            return;

        output.WriteLine($"Cost in {loaded.Name} (lowered bodies: {statistics.LoweredBodies}):");
        output.WriteLine($"  {"Steps", 10}  {"Explorations", 12}  {"Unfinished", 10}  Member");
        foreach (var (member, cost) in statistics.DearestFirst.Take(MaxMembers))
            Row(member, cost);
        Row("Total", statistics.Total);
        output.WriteLine();

        void Row(string name, Cost cost) =>
            output.WriteLine($"  {cost.Steps, 10}  {cost.Explorations, 12}  {cost.Unfinished, 10}  {name}");
    }
}
