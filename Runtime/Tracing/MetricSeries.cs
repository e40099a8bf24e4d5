namespace MemTrace;

/// <summary>Chooses the nodes that get metric series of their own, and reads them. Thread-safe.</summary>
/// <remarks>
/// Every other node counts in its nearest ancestor that has series. A node keeps its role for life, because counters would
/// fall if it moved from one series to another.
/// </remarks>
internal sealed class MetricSeries(MemoryTrace root, int depth)
{
    private readonly Lock _lock = new();
    private readonly HashSet<MemoryTrace> _chosen = [];

    // Nodes up to this number that are not chosen have already counted in an ancestor.
    private long _newestLeftOut;

    public string RootName => root.Name;

    public List<(string Path, TraceReading Reading)> Read(int maxNodes)
    {
        lock (_lock)
        {
            _chosen.RemoveWhere(node => node.IsRemoved);
            List<(MemoryTrace Node, string Path)> nodes = [(root, root.Name)];
            List<(string Path, TraceReading Reading)> series = [];
            long newestLeftOut = _newestLeftOut;

            // Breadth first, so that the upper levels get series before the lower ones.
            for (int at = 0; at < nodes.Count; at++)
            {
                (MemoryTrace node, string path) = nodes[at];
                bool isDeepest = node.Depth - root.Depth == depth;
                TraceReading reading = node.Read(isWithBelow: isDeepest);
                foreach (MemoryTrace child in isDeepest ? [] : node.Contents().Children)
                {
                    if (child.Number > _newestLeftOut && _chosen.Count + 1 < maxNodes)
                        _chosen.Add(child);

                    if (_chosen.Contains(child))
                    {
                        nodes.Add((child, $"{path}/{Escape(child.Name)}"));
                    }
                    else
                    {
                        reading += child.Read(isWithBelow: true);
                        newestLeftOut = Math.Max(newestLeftOut, child.Number);
                    }
                }

                series.Add((path, reading));
            }

            _newestLeftOut = newestLeftOut;
            return series;
        }
    }

    // Otherwise a node named "a/b" would share its series with the child "b" of "a".
    private static string Escape(string name) =>
        name.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("/", @"\/", StringComparison.Ordinal);
}
