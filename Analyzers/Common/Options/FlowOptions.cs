namespace MemTrace.Analyzers.Common;

/// <summary>What a project configures.</summary>
/// <param name="AllExceptions">Any call may throw (<c>memtrace.exceptions = all</c>).</param>
/// <param name="WarnsOfLateCounts">See <see cref="AnalysisLevel.WarnsOfLateCounts"/>.</param>
internal sealed record FlowOptions(bool AllExceptions, bool WarnsOfLateCounts = false)
{
    public static readonly FlowOptions Default = new(AllExceptions: false);
}
