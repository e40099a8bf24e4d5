namespace MemTrace.Hosting;

/// <summary>Reads a tree of any size in one pass, and keeps only its largest nodes, and those that lead to a stall. No cache waits for it.</summary>
internal sealed class TreeSummary
{
    private const int Levels = 2;
    private const int Width = 10;

    private readonly PriorityQueue<MemoryTrace, long> _largest = new();

    private readonly MemoryTrace[] _stalled;
    private readonly HashSet<MemoryTrace> _leadingToStalls = [];

    public TreeSummary(MemoryTrace node, MemoryTrace[] stalled)
    {
        _stalled = stalled;
        foreach (MemoryTrace one in stalled)
        {
            for (MemoryTrace? step = one; step is not null; step = step.Parent)
                _leadingToStalls.Add(step);
        }

        Tree = Read(node, Levels);
        Largest = [.. LargestFirst(_largest).Select(item => new LargeNode(item.Element.PathFromRoot(), item.Bytes))];
    }

    public TreeNode Tree { get; }

    public LargeNode[] Largest { get; }

    private TreeNode Read(MemoryTrace node, int levels)
    {
        MemoryTraceStatistics own = node.GetStatistics(includeDescendants: false);
        if (own.TotalBytes > 0)
            KeepIfLarge(_largest, node, own.TotalBytes);

        IReadOnlyList<MemoryTrace> children = node.GetChildren();
        PriorityQueue<TreeNode, long>? kept = null;
        TreeNode[] shown = [];
        Int128 bytesBelow = 0;
        bool isIncomplete = own.IsIncomplete;
        foreach (MemoryTrace child in children)
        {
            TreeNode read = Read(child, levels - 1);
            bytesBelow += read.TotalBytes;
            isIncomplete |= read.IsIncomplete;
            if (_leadingToStalls.Contains(child))
                shown = [.. shown, read];
            else if (levels > 0)
                KeepIfLarge(kept ??= new(), read, read.TotalBytes);
        }

        if (kept is not null)
            shown = [.. shown, .. LargestFirst(kept).Select(item => item.Element)];
        return new TreeNode(
            node.Name,
            long.CreateSaturating(bytesBelow + own.TotalBytes),
            node.LimitBytes,
            own,
            shown,
            children.Count - shown.Length,
            long.CreateSaturating(shown.Aggregate(bytesBelow, (rest, child) => rest - child.TotalBytes)),
            isIncomplete,
            IsStalled: _stalled.Contains(node)
        );
    }

    private static void KeepIfLarge<T>(PriorityQueue<T, long> kept, T element, long bytes)
    {
        if (kept.Count < Width)
            kept.Enqueue(element, bytes);
        else
            kept.EnqueueDequeue(element, bytes);
    }

    private static IEnumerable<(T Element, long Bytes)> LargestFirst<T>(PriorityQueue<T, long> kept) =>
        kept.UnorderedItems.OrderByDescending(item => item.Priority);
}
