namespace MemTrace.Hosting;

/// <summary>The bytes of a trace at one time, by the children of its root. Its size does not depend on the tree's.</summary>
/// <param name="Items">The largest children that have bytes, largest first.</param>
/// <param name="OtherBytes">The bytes of the other children, and the root's own.</param>
internal sealed record NodeSizes(NodeSize[] Items, long OtherBytes)
{
    private const int Length = 10;

    public static NodeSizes Of(MemoryTrace root)
    {
        PriorityQueue<NodeSize, long> largest = new();
        Int128 otherBytes = root.GetStatistics(includeDescendants: false).TotalBytes;
        foreach (MemoryTrace child in root.GetChildren())
        {
            long bytes = child.GetStatistics().TotalBytes;
            if (bytes > 0)
                largest.Enqueue(new NodeSize(child.Name, bytes), bytes);
            if (largest.Count > Length)
                otherBytes += largest.Dequeue().TotalBytes;
        }

        return new NodeSizes(
            [.. largest.UnorderedItems.Select(item => item.Element).OrderByDescending(node => node.TotalBytes)],
            long.CreateSaturating(otherBytes)
        );
    }
}

internal readonly record struct NodeSize(string Name, long TotalBytes);
