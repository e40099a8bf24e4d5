namespace MemTrace;

/// <summary>Chooses the nodes that get metric series of their own, and reads them. Not thread-safe.</summary>
/// <remarks>
/// Every other node counts in its nearest ancestor that has series. A node keeps its role for life, because counters would
/// fall if it moved from one series to another.
/// </remarks>
internal sealed class MetricSeries(MemoryTrace root, int depth)
{
    private readonly Dictionary<MemoryTrace, NodeSeries> _chosen = new() { [root] = new NodeSeries(root, root.Name) };

    private readonly SeriesBudget _budget = new();

    // Nodes up to this number that are not chosen have already counted in an ancestor.
    private long _newestLeftOut;

    /// <summary>Whether the tree has had a gauge or a watched field. Any thread may ask.</summary>
    public bool HasRegistrations => root.EnsureTree().Samplers is not null;

    public MemoryRecount? LastRecount => root.LastRecount;

    /// <summary>Walks the tree once.</summary>
    public List<NodeMetrics> Read(int maxNodes, int maxSeries)
    {
        _budget.MaxSeries = maxSeries;

        // Counts that moved to a parent during the walk would be missed or read twice.
        lock (root.EnsureTree().Removal)
        {
            Dictionary<string, NodeSeries> ended = EndRemovedSeries();
            List<NodeSeries> all = [_chosen[root]];
            List<TraceReading> readings = [];
            long newestLeftOut = _newestLeftOut;

            // Breadth first, so that the upper levels get series before the lower ones.
            for (int at = 0; at < all.Count; at++)
            {
                NodeSeries series = all[at];
                bool isDeepest = series.Node.Depth - root.Depth == depth;
                TraceReading reading = series.Node.Read(isWithBelow: isDeepest);
                foreach (MemoryTrace child in isDeepest ? [] : series.Node.GetChildren())
                {
                    bool isNew = child.Number > _newestLeftOut && !_chosen.ContainsKey(child);
                    if (isNew && _chosen.Count < maxNodes)
                        Start(child, series, ended);

                    if (_chosen.TryGetValue(child, out NodeSeries? own))
                    {
                        all.Add(own);
                    }
                    else
                    {
                        reading += child.Read(isWithBelow: true);
                        newestLeftOut = Math.Max(newestLeftOut, child.Number);
                    }
                }

                readings.Add(reading);
            }

            _newestLeftOut = newestLeftOut;
            return Publish(all, readings);
        }
    }

    // The root comes first in both lists. It takes the reserved and rented bytes that get no series of their own.
    private List<NodeMetrics> Publish(List<NodeSeries> all, List<TraceReading> readings)
    {
        HoldingCounts atRoot = readings[0].Claims;
        for (int at = 1; at < all.Count; at++)
        {
            HoldingCounts own = readings[at].Claims;
            if (own.Reserved != 0 && !_budget.TryAdmitPart(all[at].Path, "reserved"))
                (atRoot, own) = (atRoot + new HoldingCounts { Reserved = own.Reserved }, own with { Reserved = 0 });
            if (own.Rented != 0 && !_budget.TryAdmitPart(all[at].Path, "rented"))
                (atRoot, own) = (atRoot + new HoldingCounts { Rented = own.Rented }, own with { Rented = 0 });
            readings[at] = readings[at] with { Claims = own };
        }

        readings[0] = readings[0] with { Claims = atRoot };
        return [.. all.Zip(readings, (series, reading) => series.Publish(AdmitMeasured(series, reading)))];
    }

    // The root has no series set aside for measured bytes. Those that get none count as added at their own node.
    private TraceReading AdmitMeasured(NodeSeries series, TraceReading reading) =>
        reading.Claims.Measured == 0 || _budget.TryAdmitPart(series.Path, "measured")
            ? reading
            : reading with
            {
                Added = Saturating.Add(reading.Added, reading.Claims.Measured),
                Claims = reading.Claims with { Measured = 0 },
            };

    // A node that replaces one of the same name between two scrapes continues its series, which must not fall.
    private void Start(MemoryTrace node, NodeSeries parent, Dictionary<string, NodeSeries> ended)
    {
        string path = $"{parent.Path}/{Escape(node.Name)}";
        if (_budget.TryAdmitNode(path))
            _chosen.Add(
                node,
                new NodeSeries(node, path) { Offset = ended.GetValueOrDefault(path)?.Published ?? default }
            );
    }

    // Otherwise a node named "a/b" would share its series with the child "b" of "a".
    private static string Escape(string name) =>
        name.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("/", @"\/", StringComparison.Ordinal);

    // A removed node's counts are now in its parent. Only those that its own series never showed are news there.
    private Dictionary<string, NodeSeries> EndRemovedSeries()
    {
        // Below a removed root, the nodes stay where they are and keep their series.
        Dictionary<string, NodeSeries> ended = [];
        foreach (NodeSeries series in _chosen.Values.Where(one => one.Node.IsRemoved && !root.IsRemoved).ToList())
        {
            MemoryTrace heir = series.Node;
            while (heir.IsRemoved)
                heir = heir.Parent!;

            _chosen[heir].Offset -= series.LastRead;
            _chosen.Remove(series.Node);
            ended[series.Path] = series;
        }

        return ended;
    }

    private sealed class NodeSeries(MemoryTrace node, string path)
    {
        private bool _hasReserved;
        private bool _hasRented;
        private bool _hasMeasured;

        public MemoryTrace Node => node;

        public string Path => path;

        /// <summary>What is added to the node's counters before they are published.</summary>
        public EventCounts Offset { get; set; }

        public EventCounts LastRead { get; private set; }

        public EventCounts Published { get; private set; }

        public NodeMetrics Publish(in TraceReading reading)
        {
            LastRead = EventCounts.Of(reading);
            Published = LastRead + Offset;
            _hasReserved |= reading.Claims.Reserved != 0;
            _hasRented |= reading.Claims.Rented != 0;
            _hasMeasured |= reading.Claims.Measured != 0;
            return new NodeMetrics(path, reading, Published, _hasReserved, _hasRented, _hasMeasured);
        }
    }
}
