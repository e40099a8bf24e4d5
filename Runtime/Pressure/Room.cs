namespace MemTrace;

/// <summary>How much room the limits of one <see cref="MemoryPressure"/> have, and how more is made. Thread-safe.</summary>
/// <remarks>
/// <para>
/// Each <see cref="Limit"/> reads a <see cref="Usage"/>: the most that can be alive, and a ceiling for it. A request fits if it
/// stays under every ceiling. No usage rises by more than is allocated or declared, so a limit is read again only when the room
/// of its last reading is spent.
/// </para>
/// <para>
/// A request that does not fit, and a check that finds a limit high, take the same steps: collect, evict, and collect what was
/// evicted. <see cref="Collector"/> starts every collection, and <see cref="CacheSet"/> makes every eviction.
/// A request is refused only after these steps, or in the pause after they have left less than the limit's margin.
/// </para>
/// </remarks>
internal sealed class Room(Limit[] limits, Collector collector, RegisteredCaches caches)
{
    private readonly BoundedLock _lock = new(collector.Clock);

    // The sum of all sizes that were admitted. It may wrap around.
    private long _declaredBytes;

    private Spending Spent => new(collector.Heap.AllocatedBytes, Volatile.Read(ref _declaredBytes));

    /// <summary>Whether the last readings leave room for the bytes.</summary>
    public bool IsKnownToFit(long bytes)
    {
        Spending spent = Spent;
        foreach (Limit limit in limits)
        {
            if (!limit.Allowance.Covers(spent, bytes))
                return false;
        }

        return true;
    }

    /// <summary>Whether the bytes fit under every limit. It makes room on this thread if they do not fit yet.</summary>
    public bool TryAdmit(long bytes)
    {
        Spending spent = Spent;
        foreach (Limit limit in limits)
        {
            if (!limit.Allowance.Covers(spent, bytes) && !TryMakeRoom(limit, bytes))
                return false;
        }

        if (bytes > 0)
            Interlocked.Add(ref _declaredBytes, bytes);
        return true;
    }

    /// <summary>Reads one limit, and makes room under it if the bytes do not fit.</summary>
    public bool TryMakeRoom(Limit limit, long bytes)
    {
        if (limit.Allowance.HasJustRefused(bytes, collector.Clock()))
            return false;

        try
        {
            Spending spent = Spent;
            (Usage usage, long heldBytes) = limit.ReadForRequest(spent, collector.Clock());
            var demand = Demand.OfRequest(Saturating.Add(bytes, heldBytes));
            if (bytes <= usage.CeilingBytes)
                usage = Relieve(limit, usage, demand);
            limit.Renew(spent, usage, heldBytes);
            if (demand.Bytes <= usage.RoomBytes)
                return true;
        }
        catch (OutOfMemoryException)
        {
            // Even a reading needs some memory.
        }

        limit.Allowance.NoteRefusal(bytes, collector.Clock());
        return false;
    }

    /// <summary>Brings a limit under the marks, if it can.</summary>
    /// <returns>The usage before and after.</returns>
    public (Usage Before, Usage After) Check(Limit limit)
    {
        Spending spent = Spent;
        Usage before = limit.Read();
        var demand = Demand.OfCheck(limit.Marks);
        if (!demand.IsStrainedBy(before))
            limit.Pause.End();

        // The reading may show that the bytes belong to dead owners.
        bool awaitsReading = limit.Node is not null && collector.IsReading;
        Usage after = awaitsReading ? before : Relieve(limit, before, demand);
        limit.RenewAfterCheck(spent, after, collector.Clock());
        return (before, after);
    }

    private Usage Relieve(Limit limit, Usage usage, Demand demand)
    {
        if (!demand.IsStrainedBy(usage))
            return usage;

        bool hasEntered = _lock.TryEnter();
        try
        {
            // The thread before this one may have made room.
            usage = limit.Read();
            return hasEntered && demand.IsStrainedBy(usage) ? CollectAndEvict(limit, usage, demand) : usage;
        }
        finally
        {
            if (hasEntered)
                _lock.Exit();
        }
    }

    private Usage CollectAndEvict(Limit limit, Usage usage, Demand demand)
    {
        long evictable = caches.Below(limit.Node).Forecast();
        demand = demand with { CanEvict = evictable > usage.MarginBytes };

        // Caches that fill the memory by themselves leave too little garbage to look for.
        bool isFullOfCaches = limit.Node is null && evictable >= limit.Marks.NearHighBytes(usage);
        bool isAllAlive = isFullOfCaches || collector.TryCollect(limit, demand, ref usage);
        if (demand.IsMetBy(usage))
            return usage;

        if (!isAllAlive && usage.KeptBytes < usage.UsedBytes)
        {
            // Nothing is evicted for bytes that may be garbage. To free the evicted ones can show that they are not.
            usage = Evict(limit, demand, usage.With(usage.KeptBytes), evictable);
            if (!collector.TryCollectEvicted(limit, demand, ref usage) || !demand.IsStrainedBy(usage))
                return usage;

            evictable = caches.Below(limit.Node).Forecast();
        }

        usage = Evict(limit, demand, usage.With(usage.UsedBytes), evictable);
        collector.TryCollectEvicted(limit, demand, ref usage);
        return usage;
    }

    private Usage Evict(Limit limit, Demand demand, Usage alive, long evictableBytes)
    {
        // Nothing is evicted for a request that still could not fit.
        alive = limit.WithoutDoubtfulBytes(alive);
        if (!demand.IsMetBy(alive) && demand.NeededBytes(alive) <= evictableBytes)
        {
            long wanted = alive.UsedBytes - limit.Marks.EvictionTarget(alive, demand.Bytes);
            long optional = wanted - demand.NeededBytes(alive);
            long freed = caches.Below(limit.Node).Evict(new(freed => wanted - freed, optional, demand.Cause));
            limit.Evicted.Add(freed);
            limit.Pause.NoteEvicted(freed);
        }

        return limit.Read();
    }
}
