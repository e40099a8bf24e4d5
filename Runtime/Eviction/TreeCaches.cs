namespace MemTrace;

/// <summary>The registered caches of one tree, by node. It keeps the <see cref="CacheSet"/> of each limit complete. Thread-safe.</summary>
internal sealed class TreeCaches
{
    private readonly Lock _lock = new();
    private readonly Dictionary<MemoryTrace, HashSet<RegisteredCache>> _byNode = [];

    public void Add(RegisteredCache cache)
    {
        using (_lock.EnterUninterrupted())
        {
            if (!_byNode.TryGetValue(cache.Node, out HashSet<RegisteredCache>? caches))
                _byNode.Add(cache.Node, caches = []);
            caches.Add(cache);
            foreach (Quota quota in cache.Node.Own.Quotas)
                CachesOf(quota).Add(cache);
        }
    }

    public void Remove(RegisteredCache cache)
    {
        using (_lock.EnterUninterrupted())
        {
            if (_byNode[cache.Node].Remove(cache) && _byNode[cache.Node].Count == 0)
                _byNode.Remove(cache.Node);
            foreach (Quota quota in cache.Node.Own.Quotas)
                quota.Caches?.Remove(cache);
        }
    }

    /// <summary>Gives a new limit the caches of one node, which already has that limit among its quotas.</summary>
    public void CountIn(Quota quota, MemoryTrace node)
    {
        using (_lock.EnterUninterrupted())
        {
            foreach (RegisteredCache cache in _byNode.GetValueOrDefault(node) ?? Enumerable.Empty<RegisteredCache>())
                CachesOf(quota).Add(cache);
        }
    }

    public List<RegisteredCache> AtOrBelow(MemoryTrace node)
    {
        lock (_lock)
            return [.. _byNode.Where(pair => node.Contains(pair.Key)).SelectMany(pair => pair.Value)];
    }

    private static CacheSet CachesOf(Quota quota) =>
        quota.Caches ??= new CacheSet(quota.Node, changed: () => quota.Tree.Reclaimer.NoteBlocked(quota));
}
