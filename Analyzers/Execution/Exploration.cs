namespace MemTrace.Analyzers.Execution;

/// <summary>What the interpreter has recorded about one run of a function. Each check keeps its own records.</summary>
internal sealed class Exploration
{
    /// <summary>The first node of the graph of paths.</summary>
    public PathNode Start { get; } = new();

    public List<Violation> Violations { get; } = [];

    public CopyLog Copies { get; } = new();

    public Coverage Coverage { get; } = new();

    public Effort Effort { get; } = new();
}
