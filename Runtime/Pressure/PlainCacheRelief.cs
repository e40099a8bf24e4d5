namespace MemTrace;

/// <summary>Makes room in the <see cref="IPlainCaches"/>. Only the thread that makes room may use it.</summary>
/// <remarks>They have no forecast, so a collection after each step shows what it has freed.</remarks>
internal sealed class PlainCacheRelief(IPlainCaches caches, Collector collector)
{
    private const double SmallestShare = 0.125;
    private const int MarginToGainRatio = 8;

    private readonly CollectionPause _expiryPause = new();
    private readonly CollectionPause _compactionPause = new();

    public Usage DropExpired(Limit limit, Demand demand, Usage usage)
    {
        long startedAt = collector.Clock();
        if (!IsNeeded(limit, demand, usage) || !_expiryPause.IsOver(startedAt, isUrgent: demand.IsRequest))
            return usage;

        if (caches.DropExpired())
            collector.CollectDropped(limit, demand, ref usage);
        if (demand.IsMetBy(usage))
            _expiryPause.End();
        else
            _expiryPause.Begin(startedAt, collector.Clock());
        return usage;
    }

    /// <summary>Compacts in doubling steps, while they free memory. The usage must have no garbage.</summary>
    public Usage Compact(Limit limit, Demand demand, Usage usage)
    {
        long startedAt = collector.Clock();
        if (!collector.MayCollect || !_compactionPause.IsOver(startedAt, isUrgent: false))
            return usage;

        double excess = 1 - (double)limit.Marks.EvictionTarget(usage, bytes: 0) / Math.Max(1, usage.KeptBytes);
        for (double share = Math.Max(SmallestShare, excess); IsNeeded(limit, demand, usage); share *= 2)
        {
            long before = usage.KeptBytes;
            if (!caches.Compact(Math.Min(1, share)))
                break;

            collector.CollectDropped(limit, demand, ref usage);
            if (before - usage.KeptBytes <= usage.MarginBytes / MarginToGainRatio)
            {
                // Something else has the memory, so the rest of the cache is spared for ever longer.
                _compactionPause.Begin(startedAt, collector.Clock());
                break;
            }

            _compactionPause.End();
        }

        return usage;
    }

    // A large request might not fit even beside empty caches, so its size is no reason.
    private static bool IsNeeded(Limit limit, Demand demand, Usage usage) =>
        limit.SeesPlainCaches
        && !(demand with { Bytes = Math.Min(demand.Bytes, usage.MarginBytes) }).IsMetBy(usage.With(usage.KeptBytes));
}
