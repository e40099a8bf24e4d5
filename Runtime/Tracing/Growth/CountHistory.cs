namespace MemTrace;

/// <summary>What each node has counted during one measurement: by <c>Add</c>, reservations, traced pools and gauges. Not thread-safe.</summary>
/// <remarks>
/// It has the nodes and gauges that outlast the warm-up. A later node counts toward the one above it. A later gauge is left out:
/// it may be another test's, and its bytes leave with its owner.
/// </remarks>
internal sealed class CountHistory
{
    // An Add that lags behind the work moves a count in a pause too, but only by a little.
    private const double ShareAtRestOfOtherTests = 0.25;

    private readonly MemoryTrace[] _tops;
    private readonly SampledRegistration<long>[] _gauges;

    // The position of each node in a reading.
    private readonly Dictionary<MemoryTrace, int> _nodes;

    // For each number of runs, the first reading and the latest. No work has run between them.
    private readonly Dictionary<int, long[]> _firstReadings = [];
    private readonly Dictionary<int, long[]> _readings = [];
    private readonly Dictionary<int, long[]> _gaugeReadings = [];

    /// <param name="tops">The measured node, and the roots of other trees that count for the same program.</param>
    /// <param name="gauges">The gauges at and below them that belong to no other test.</param>
    public CountHistory(MemoryTrace[] tops, SampledRegistration<long>[] gauges)
    {
        (_tops, _gauges) = (tops, gauges);
        _nodes = tops.SelectMany(top => top.Subtree())
            .Union(gauges.Select(gauge => gauge.Node))
            .Select((node, position) => (node, position))
            .ToDictionary();
    }

    /// <summary>Reads all counts, after so many runs.</summary>
    public void Read(int runs)
    {
        long[] counts = _readings[runs] = new long[_nodes.Count];
        _firstReadings.TryAdd(runs, counts);
        MemoryTrace[] ownCaches = [.. _tops.SelectMany(HostTraces.TracedCachesOf).Select(cache => cache.Node)];
        foreach (MemoryTrace top in _tops)
            ReadNode(top, top, counts, ownCaches);

        // The trace has no negative figure of a gauge, and a repeated release soon leads to one.
        _gaugeReadings[runs] = Array.ConvertAll(_gauges, gauge =>
            gauge.Read(out _, out long bytes) is null ? bytes : gauge.Bytes
        );
        foreach ((SampledRegistration<long> gauge, long bytes) in _gauges.Zip(_gaugeReadings[runs]))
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

    /// <summary>Whether the work between two readings has left any count changed.</summary>
    public bool HasMoved(int from, int to) => !_readings[from].AsSpan().SequenceEqual(_readings[to]);

    /// <summary>The nodes whose counts rise or fall steadily between these readings, and only while the work runs.</summary>
    public MovingCount[] FindMoving(int[] runs) =>
        [.. Between(runs).Where(count => count.Bytes.IsSteady && !MovesAtRest(count, runs))];

    public IEnumerable<MovingCount> Between(int[] runs) =>
        _nodes.Keys.Select(node => new MovingCount(node, SumOf([node], runs)));

    public Series SumOf(MemoryTrace[] nodes, int[] runs) =>
        new(
            runs,
            Array.ConvertAll(runs, at =>
                nodes.Aggregate(0L, (sum, node) => Saturating.Add(sum, _readings[at][_nodes[node]]))
            )
        );

    private bool MovesAtRest(MovingCount count, int[] runs)
    {
        int node = _nodes[count.Node];
        double atRest = _readings
            .Where(latest => latest.Key >= runs[0])
            .Sum(latest => (double)latest.Value[node] - _firstReadings[latest.Key][node]);
        return atRest / (count.Bytes.MeanPace * (runs[^1] - runs[0])) >= ShareAtRestOfOtherTests;
    }

    private void Add(long[] counts, MemoryTrace node, long bytes) =>
        counts[_nodes[node]] = Saturating.Add(counts[_nodes[node]], bytes);

    private void ReadNode(MemoryTrace node, MemoryTrace above, long[] counts, MemoryTrace[] skipped)
    {
        MemoryTrace known = _nodes.ContainsKey(node) ? node : above;
        Add(counts, known, TraceCount.UnmeasuredBytesOf(node.GetStatistics(includeDescendants: false)));
        foreach (MemoryTrace child in node.GetChildren().Except(skipped))
            ReadNode(child, known, counts, skipped);
    }
}

/// <summary>A node, and its own count at some readings.</summary>
internal readonly record struct MovingCount(MemoryTrace Node, Series Bytes);
