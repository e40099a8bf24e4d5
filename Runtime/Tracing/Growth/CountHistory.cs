namespace MemTrace;

/// <summary>What each node has counted during one measurement: by <c>Add</c>, reservations, traced pools and gauges. Not thread-safe.</summary>
/// <remarks>
/// It has the nodes and gauges that outlast the warm-up. A later node counts toward the one above it. A later gauge is left out:
/// it may be another test's, and its bytes leave with its owner.
/// </remarks>
internal sealed class CountHistory
{
    // The key of a reading that follows no run.
    private const int AfterPause = -1;

    private readonly MemoryTrace[] _tops;
    private readonly Registration<long>[] _gauges;

    // The position of each node in a reading.
    private readonly Dictionary<MemoryTrace, int> _nodes;
    private readonly HashSet<MemoryTrace> _restless = [];
    private readonly Dictionary<int, long[]> _readings = [];
    private readonly Dictionary<int, long[]> _gaugeReadings = [];

    /// <param name="tops">The measured node, and the roots of other trees that count for the same program.</param>
    /// <param name="gauges">The gauges at and below them that belong to no other test.</param>
    public CountHistory(MemoryTrace[] tops, Registration<long>[] gauges)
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
        [.. Between(runs).Where(count => count.Bytes.IsSteady && !_restless.Contains(count.Node))];

    public IEnumerable<MovingCount> Between(int[] runs) =>
        _nodes.Keys.Select(node => new MovingCount(node, SumOf([node], runs)));

    /// <summary>Leaves out the counts that have moved at least half as far since these readings, without any work. Another test moves those.</summary>
    public void LeaveOutRestless(int[] runs)
    {
        Read(AfterPause);
        foreach ((MemoryTrace node, Series bytes) in FindMoving(runs))
        {
            double sinceLast = (double)_readings[AfterPause][_nodes[node]] - _readings[runs[^1]][_nodes[node]];
            if (sinceLast / (bytes.MeanPace * (runs[^1] - runs[0])) >= 0.5)
                _restless.Add(node);
        }
    }

    public Series SumOf(MemoryTrace[] nodes, int[] runs) =>
        new(
            runs,
            Array.ConvertAll(runs, at =>
                nodes.Aggregate(0L, (sum, node) => Saturating.Add(sum, _readings[at][_nodes[node]]))
            )
        );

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
