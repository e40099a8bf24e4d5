namespace MemTrace;

/// <summary>Finds the caches of a subtree. Only those that it returns are stopped for a forecast.</summary>
internal static class CacheListing
{
    public static CacheStatus[] Read(MemoryTrace node, int count)
    {
        List<RegisteredCache> registered = node.EnsureTree().Caches.AtOrBelow(node);
        IEnumerable<Found> largest = CollectEntryCaches(node, [])
            .Concat(Distinct(registered.OfType<RegisteredUserCache>().Select(Found.Of)))
            .OrderByDescending(cache => cache.Bytes)
            .Take(count);
        IEnumerable<Found> evictedLast = registered
            .Where(cache => cache.LastEvictedAt != 0)
            .OrderByDescending(cache => cache.LastEvictedAt)
            .Take(count)
            .Select(Found.Of);

        Found[] chosen = [.. Distinct(largest.Concat(evictedLast))];
        var keys = new HashSet<object>(chosen.Select(cache => cache.Key), ReferenceEqualityComparer.Instance);
        ILookup<object, RegisteredCache> registrations = registered
            .Where(cache => keys.Contains(cache.Key))
            .ToLookup(cache => cache.Key, keys.Comparer);
        return [.. chosen.Select(cache => Describe(cache, [.. registrations[cache.Key]]))];
    }

    private static IEnumerable<Found> Distinct(IEnumerable<Found> caches) =>
        caches.DistinctBy(cache => cache.Key, ReferenceEqualityComparer.Instance);

    private static List<Found> CollectEntryCaches(MemoryTrace node, List<Found> all)
    {
        (PartCharges[] charges, MemoryTrace[] children) = node.Contents();
        foreach (PartCharges one in charges)
        {
            if (one == one.Ledger.Home && !one.Ledger.IsClosed)
                all.Add(new Found(one.Ledger, node, one.TotalBytes));
        }

        foreach (MemoryTrace child in children)
            CollectEntryCaches(child, all);
        return all;
    }

    private static CacheStatus Describe(Found cache, RegisteredCache[] registrations)
    {
        var ledger = cache.Key as CopyLedger;
        EvictionForecast forecast = ledger?.Forecast(RootOf(cache.Node))
            ?? new(((RegisteredUserCache)registrations[0]).ReadOffer(), 0);

        // The cache may have changed since it was chosen, and its size must match the forecast.
        long bytes = ledger?.Home.TotalBytes ?? cache.Node.TotalBytes;
        long evictedAt = registrations.Select(one => one.LastEvictedAt).DefaultIfEmpty().Max();
        return new CacheStatus(cache.Node)
        {
            Bytes = bytes,
            IsRegistered = registrations.Length != 0,
            EvictableBytes = forecast.FreedBytes,
            UnpersistedBytes = forecast.UnpersistedBytes,
            SharedBytes = ledger?.Home[MemoryPart.Shared] ?? 0,
            EvictionsForRequests = registrations.Sum(one => one.EvictionsForRequests),
            EvictionsForPressure = registrations.Sum(one => one.EvictionsForPressure),
            EvictedBytes = registrations.Aggregate(0L, (sum, one) => Saturating.Add(sum, one.EvictedBytes)),
            LastEvictionAge = evictedAt == 0 ? null : TimeSpan.FromMilliseconds(Environment.TickCount64 - evictedAt),
        };
    }

    private static MemoryTrace RootOf(MemoryTrace node) => node.Parent is { } parent ? RootOf(parent) : node;

    private readonly record struct Found(object Key, MemoryTrace Node, long Bytes)
    {
        public static Found Of(RegisteredCache cache) =>
            new(cache.Key, cache.Node, cache.Key is CopyLedger ledger ? ledger.Home.TotalBytes : cache.Node.TotalBytes);
    }
}
