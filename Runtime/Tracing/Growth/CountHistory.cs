namespace MemTrace;

/// <summary>What each node has counted during one measurement: by <c>Add</c>, reservations, traced pools and gauges. Not thread-safe.</summary>
/// <remarks>
/// It has the nodes and gauges that outlast the warm-up. A later node counts toward the one above it. A later gauge is left out:
/// it may be another test's, and its bytes leave with its owner.
/// </remarks>
internal sealed class CountHistory
{
    private readonly MemoryTrace[] _tops;
    private readonly Registration<long>[] _gauges;
    private readonly HashSet<MemoryTrace> _nodes = [];
    private readonly Dictionary<int, Dictionary<MemoryTrace, long>> _readings = [];
    private readonly Dictionary<int, long[]> _gaugeReadings = [];

    /// <param name="tops">The measured node, and the roots of other trees that count for the same program.</param>
    /// <param name="gauges">The gauges at and below them that belong to no other test.</param>
    public CountHistory(MemoryTrace[] tops, Registration<long>[] gauges)
    {
        (_tops, _gauges) = (tops, gauges);
        Array.ForEach(tops, AddNodes);
        _nodes.UnionWith(gauges.Select(gauge => gauge.Node));
    }

    /// <summary>Reads all counts, after so many runs.</summary>
    public void Read(int runs)
    {
        Dictionary<MemoryTrace, long> counts = _readings[runs] = _nodes.ToDictionary(node => node, _ => 0L);
        MemoryTrace[] ownCaches = [.. _tops.SelectMany(HostTraces.TracedCachesOf).Select(cache => cache.Node)];
        foreach (MemoryTrace top in _tops)
            ReadNode(top, top, counts, ownCaches);

        // The trace has no negative figure of a gauge, and a repeated release soon leads to one.
        _gaugeReadings[runs] = Array.ConvertAll(_gauges, gauge =>
            gauge.Read(out _, out long bytes) is null ? bytes : gauge.Bytes
        );
        foreach ((Registration<long> gauge, long bytes) in _gauges.Zip(_gaugeReadings[runs]))
            Add(counts, gauge.Node, bytes);
    }

    /// <summary>The classes whose gauges move in a direction, at one of these nodes.</summary>
    public string[] FindGaugeOwners(MemoryTrace[] nodes, int[] runs, int direction) =>
        [
            .. _gauges
                .Where(
                    (gauge, at) =>
                        nodes.Contains(gauge.Node)
                        && new Series(runs, Array.ConvertAll(runs, run => _gaugeReadings[run][at]))
                            is { IsSteady: true } bytes
                        && direction * bytes.MeanPace > 0
                )
                .Select(gauge => gauge.ReadOwner())
                .OfType<object>()
                .Select(owner => HolderNames.OfType(owner as Type ?? owner.GetType()))
                .Distinct(),
        ];

    /// <summary>The nodes whose counts rise or fall steadily between these readings.</summary>
    public MovingCount[] FindMoving(int[] runs) =>
        [.. _nodes.Select(node => new MovingCount(node, SumOf([node], runs))).Where(count => count.Bytes.IsSteady)];

    public Series SumOf(MemoryTrace[] nodes, int[] runs) =>
        new(
            runs,
            Array.ConvertAll(runs, at => nodes.Aggregate(0L, (sum, node) => Saturating.Add(sum, _readings[at][node])))
        );

    private static void Add(Dictionary<MemoryTrace, long> counts, MemoryTrace node, long bytes) =>
        counts[node] = Saturating.Add(counts[node], bytes);

    private static void ReadNode(
        MemoryTrace node,
        MemoryTrace above,
        Dictionary<MemoryTrace, long> counts,
        MemoryTrace[] skipped
    )
    {
        MemoryTrace known = counts.ContainsKey(node) ? node : above;
        Add(counts, known, TraceCount.UnmeasuredBytesOf(node.GetStatistics(includeDescendants: false)));
        foreach (MemoryTrace child in node.GetChildren().Except(skipped))
            ReadNode(child, known, counts, skipped);
    }

    private void AddNodes(MemoryTrace node)
    {
        _nodes.Add(node);
        foreach (MemoryTrace child in node.GetChildren())
            AddNodes(child);
    }
}

/// <summary>A node whose own count rises or falls steadily.</summary>
internal readonly record struct MovingCount(MemoryTrace Node, Series Bytes);
