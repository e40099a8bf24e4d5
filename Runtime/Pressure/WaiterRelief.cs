namespace MemTrace;

/// <summary>Chooses the evictions that let waiting reservations through.</summary>
internal static class WaiterRelief
{
    /// <summary>
    /// The caches below limits that hold up a request, in the usual order. The caller evicts each before it asks for the
    /// next. That serves the waiters, so the sequence ends as soon as they fit.
    /// </summary>
    public static IEnumerable<(EntryCache Cache, EvictionScope Scope)> Evictions(RegisteredCaches caches)
    {
        // A request that passes one limit may then wait for the next, so there is a pass for each limit on the longest
        // route. New requests cannot keep a check running.
        Dictionary<Quota, long> fixedBytes = [];
        int passes = 1;
        for (int pass = 0; pass < passes && AddBlockedQuotas(caches, fixedBytes); pass++)
        {
            passes = fixedBytes.Keys.Max(quota => quota.Node.Own.Quotas.Length);
            foreach ((EntryCache cache, EvictionScope scope) in caches.EvictionOrder(CanHelp))
            {
                if (CanHelp(cache))
                    yield return (cache, scope);
            }
        }

        // Emptying the caches is pointless while the rest leaves no room for the oldest request.
        bool CanHelp(EntryCache cache) =>
            cache.Trace.Own.Quotas.Any(quota =>
                quota.Counter.HasWaiters
                && fixedBytes.TryGetValue(quota, out long bytes)
                && quota.Queue.OldestRequestBytes(quota) <= quota.LimitBytes - bytes
            );
    }

    private static bool AddBlockedQuotas(RegisteredCaches caches, Dictionary<Quota, long> fixedBytes)
    {
        int known = fixedBytes.Count;
        foreach (Quota quota in caches.BlockedQuotas())
        {
            if (!fixedBytes.ContainsKey(quota))
                fixedBytes.Add(quota, BytesThatNoEvictionFrees(quota.Node.GetStatistics()));
        }

        return fixedBytes.Count != known;
    }

    // Shared payload is not among them: it leaves the limit if its copy is reported outside.
    private static long BytesThatNoEvictionFrees(MemoryTraceStatistics below) =>
        below.TotalBytes - (below.Parts.Total - below.Parts.Dangling - below.Parts.Copies);
}
