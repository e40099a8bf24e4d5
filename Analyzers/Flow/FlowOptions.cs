namespace MemTrace.Analyzers.Flow;

/// <summary>What a project configures of the flow analysis.</summary>
/// <param name="AllExceptions">Any call may throw and leave the member (<c>memtrace.exceptions = all</c>).</param>
/// <param name="MaxStates">How many states a block keeps apart before states are merged.</param>
/// <param name="MaxWork">How many steps the analysis of one member may take before it is given up.</param>
/// <param name="MaxStatesOfCallee">The same bound for a block of private code that is followed from its call; half as many of its exits are kept apart.</param>
internal sealed record FlowOptions(bool AllExceptions, int MaxStates = 320, int MaxWork = 40_000, int MaxStatesOfCallee = 32)
{
    public static readonly FlowOptions Default = new(AllExceptions: false);
}
