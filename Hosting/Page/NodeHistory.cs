namespace MemTrace.Hosting;

/// <summary>The recent totals of the few nodes that have stalled or were selected last. Thread-safe.</summary>
/// <param name="length">The number of samples for each.</param>
internal sealed class NodeHistory(int length)
{
    private const int MaxNodes = 20;

    // The node that was asked for last is at the end.
    private readonly List<(MemoryTrace Node, Queue<NodeSample> Samples)> _nodes = [];

    /// <summary>Records the node from now on.</summary>
    /// <returns>Its samples so far.</returns>
    public NodeSample[] Follow(MemoryTrace node)
    {
        lock (_nodes)
        {
            Queue<NodeSample> samples = _nodes.Find(one => one.Node == node).Samples ?? [];
            _nodes.Remove((node, samples));
            _nodes.Add((node, samples));
            if (_nodes.Count > MaxNodes)
                _nodes.RemoveAt(0);
            return [.. samples];
        }
    }

    public void Record()
    {
        lock (_nodes)
        {
            foreach ((MemoryTrace node, Queue<NodeSample> samples) in _nodes)
            {
                if (samples.Count == length)
                    samples.Dequeue();
                samples.Enqueue(NodeSample.Now(node));
            }
        }
    }
}

internal readonly record struct NodeSample(DateTimeOffset Time, long TotalBytes)
{
    public static NodeSample Now(MemoryTrace node) => new(DateTimeOffset.UtcNow, node.TotalBytes);
}
