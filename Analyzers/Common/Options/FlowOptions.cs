namespace MemTrace.Analyzers.Common;

/// <summary>What a project configures.</summary>
/// <param name="AllExceptions">Any call may throw (<c>memtrace.exceptions = all</c>).</param>
internal sealed record FlowOptions(bool AllExceptions)
{
    public static readonly FlowOptions Default = new(AllExceptions: false);
}
