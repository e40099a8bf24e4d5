namespace MemTrace;

/// <summary>What one run of a sweep has counted and released. Thread-safe.</summary>
internal sealed class RunCounts
{
    private static int s_lastNumber;

    private readonly int _number = Interlocked.Increment(ref s_lastNumber);
    private readonly Lock _lock = new();
    private readonly Dictionary<MemoryTrace, long> _added = [];
    private readonly HashSet<MemoryTrace> _treesWithHoldings = [];
    private readonly List<RunGauge> _gauges = [];
    private readonly List<CountChange> _invalidReleases = [];

    public bool IsEmpty
    {
        get
        {
            lock (_lock)
                return _added.Count + _treesWithHoldings.Count + _gauges.Count + _invalidReleases.Count == 0;
        }
    }

    /// <param name="node">The node of an <c>Add</c> or a <c>Subtract</c>.</param>
    /// <param name="bytes">Negative for the second.</param>
    public void NoteAdded(MemoryTrace node, long bytes)
    {
        lock (_lock)
            _added[node] = _added.GetValueOrDefault(node) + bytes;
    }

    /// <summary>Notes a <c>Subtract</c> that throws. That is no fault of this run if another has taken its bytes.</summary>
    public void NoteRefusedSubtract(MemoryTrace node, long bytes, long bytesOfNode)
    {
        lock (_lock)
        {
            if (_added.GetValueOrDefault(node) >= bytes)
                NoteAdded(node, -bytes);
            else
                NoteInvalidRelease(CountChange.OfBytes(node, bytesOfNode - bytes));
        }
    }

    public void NoteInvalidRelease(CountChange change)
    {
        lock (_lock)
            _invalidReleases.Add(change with { IsInvalidRelease = true });
    }

    /// <returns>The <see cref="CopyOrigin.Run"/> of a copy, a reservation or a buffer that is taken at this node.</returns>
    public int NoteHolding(MemoryTrace node)
    {
        lock (_lock)
            _treesWithHoldings.Add(node.Root);
        return _number;
    }

    public void NoteGauge<T>(SampledRegistration<long> registration, T owner, Func<T, long> bytes)
        where T : class
    {
        var gauge = new RunGauge(registration, owner, OwnerFunction<long>.Of(bytes));
        lock (_lock)
            _gauges.Add(gauge);
    }

    public CountChange[] FindChanges()
    {
        CountChange[] ofNumbers;
        MemoryTrace[] trees;
        RunGauge[] gauges;
        lock (_lock)
            (ofNumbers, trees, gauges) = (
                [.. _invalidReleases.Distinct(), .. FindAdded()],
                [.. _treesWithHoldings],
                [.. _gauges]
            );

        return
        [
            .. ofNumbers,
            .. gauges.Select(gauge => gauge.FindChange()).OfType<CountChange>(),
            .. trees.SelectMany(tree => tree.FindHoldersOfRun(_number)).Select(CountChange.Of),
        ];
    }

    // A worker outside of the run's flow may have released the bytes, so the node must still have them.
    private IEnumerable<CountChange> FindAdded() =>
        from added in _added
        let bytes = Math.Min(added.Value, added.Key.Own.Added)
        where bytes != 0
        select CountChange.OfBytes(added.Key, bytes);
}
