namespace MemTrace;

/// <summary>The rented buffers of one tree that were garbage collected, summed by node and place. Thread-safe.</summary>
internal sealed class CollectedBuffers
{
    private readonly Dictionary<(MemoryTrace Node, CopyOrigin Origin), HoldingRecord> _sums = [];

    /// <summary>Held while a buffer moves here from its node's holdings, so that a reader of both finds it once.</summary>
    public Lock Lock { get; } = new();

    /// <summary>Takes the buffer's bytes out of the trace, and keeps its place. The caller wakes the waiters.</summary>
    public void Add(NodeHoldings holdings, ByteHolding holding)
    {
        lock (Lock)
        {
            try
            {
                holding.TryDescribe(holdings.Node, out HoldingRecord record);
                Include(record with { CollectedBuffers = 1 });
            }
            catch (OutOfMemoryException)
            {
                // The place is lost, but the bytes must still leave the trace.
            }

            holdings.CountCollectedBuffer();
            holdings.ReleaseWithoutWake(holding);
        }
    }

    /// <summary>Called under <see cref="Lock"/>.</summary>
    public void Read(MemoryTrace node, TimeSpan minimumAge, Action<HoldingRecord> visit)
    {
        long latest = Environment.TickCount64 - (long)minimumAge.TotalMilliseconds;
        foreach (HoldingRecord sum in _sums.Values.Where(sum => sum.TakenAt <= latest && node.Contains(sum.Node)))
            visit(sum);
    }

    /// <summary>Gives the sums of a removed subtree to its parent, so that they keep no node alive.</summary>
    public void Move(MemoryTrace removed, MemoryTrace parent)
    {
        if (removed.GetStatistics().CollectedBuffers == 0)
            return;

        using (Lock.EnterUninterrupted())
        {
            foreach (HoldingRecord sum in _sums.Values.Where(sum => removed.Contains(sum.Node)).ToList())
            {
                _sums.Remove((sum.Node, sum.Origin));
                Include(sum with { Node = parent });
            }
        }
    }

    private void Include(HoldingRecord record) =>
        _sums[(record.Node, record.Origin)] = _sums.TryGetValue((record.Node, record.Origin), out HoldingRecord sum)
            ? sum with
            {
                TakenAt = Math.Min(sum.TakenAt, record.TakenAt),
                Bytes = Saturating.Add(sum.Bytes, record.Bytes),
                CollectedBuffers = sum.CollectedBuffers + record.CollectedBuffers,
            }
            : record;
}
