namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>What the interpreter has recorded about one run of a function. Each check keeps its own records.</summary>
internal sealed class Exploration
{
    /// <summary>The first node of the graph of paths.</summary>
    public PathNode Start { get; } = new();

    public List<Violation> Violations { get; } = [];

    public CopyLog Copies { get; } = new();

    public Coverage Coverage { get; } = new();

    public Effort Effort { get; } = new();

    /// <summary>Unlinks the graph of paths. Only the verdicts need it, and the other records live as long as the compilation.</summary>
    public void DropPaths()
    {
        var pending = new Stack<PathNode>([Start]);
        while (pending.Count > 0)
        {
            var node = pending.Pop();
            foreach (var next in node.Next)
                pending.Push(next);
            node.Next.Clear();
            node.Previous.Clear();
        }
    }
}
