namespace MemTrace;

/// <summary>The caches that a <see cref="MemoryPressure"/> may evict. Thread-safe.</summary>
internal sealed class RegisteredCaches(PressureEvents events)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<object, RegisteredCache> _caches = new(ReferenceEqualityComparer.Instance);

    // Checks work on a copy, because they call user code. Null after a change.
    private RegisteredCache[]? _copy;
    private TreeState[]? _trees;

    public void Add(EntryCache cache)
    {
        lock (_lock)
        {
            if (TryAdd(new RegisteredEntryCache(cache, events)))
                cache.Disposed += Remove;
        }

        // It may have been disposed before the handler was added.
        if (cache.IsDisposed)
            Remove(cache);
    }

    public void Add(IEvictable cache, MemoryTrace node)
    {
        lock (_lock)
            TryAdd(new RegisteredUserCache(cache, node, events));
    }

    public void Remove(EntryCache cache)
    {
        using (_lock.EnterUninterrupted())
        {
            cache.Disposed -= Remove;
            RemoveKey(cache.Ledger);
        }
    }

    public void Remove(IEvictable cache)
    {
        lock (_lock)
            RemoveKey(cache);
    }

    /// <summary>Called at the start of every check.</summary>
    public void BeginCheck()
    {
        foreach (RegisteredCache cache in All())
        {
            cache.BeginCheck();
            foreach (Quota quota in cache.Node.Own.Quotas)
                quota.Caches?.ForgetOrder();
        }
    }

    /// <summary>The trees that the caches are in. The array must not be changed.</summary>
    public TreeState[] Trees()
    {
        lock (_lock)
            return _trees ??= [.. _caches.Values.Select(cache => cache.Node.EnsureTree()).Distinct()];
    }

    /// <summary>Covers the changes that nothing announces: a new registration, or more evictable bytes in a user's cache.</summary>
    public void EvictForWaiters()
    {
        IEnumerable<Quota> blocked = All()
            .SelectMany(cache => cache.Node.Own.Quotas)
            .Where(quota => quota.Counter.HasWaiters)
            .Distinct();
        foreach (IGrouping<Reclaimer, Quota> tree in blocked.GroupBy(quota => quota.Tree.Reclaimer))
        {
            using Reclaimer.Scope scope = tree.Key.EvictAtEndOfScope();
            foreach (Quota quota in tree)
                tree.Key.NoteBlocked(quota);
        }
    }

    /// <summary>About how many bytes <see cref="Evict"/> could free. It may run user code.</summary>
    public long EstimateEvictable(MemoryTrace? node) =>
        Below(node).Aggregate(0L, static (sum, cache) => Saturating.Add(sum, cache.EstimateEvictable()));

    /// <summary>Evicts until so many bytes are freed, or nothing is left. It may run user code.</summary>
    /// <param name="wantedBytes">The bytes to free.</param>
    /// <param name="node">Only caches at or below it are evicted. Null includes all.</param>
    /// <param name="cause">What the evictions are counted as.</param>
    /// <returns>The bytes that were freed.</returns>
    public long Evict(long wantedBytes, MemoryTrace? node, EvictionCause cause)
    {
        long freed = 0;
        foreach ((RegisteredCache cache, EvictionScope scope) in EvictionOrder(node))
        {
            if (freed >= wantedBytes)
                break;
            freed = Saturating.Add(freed, cache.Evict(scope, wantedBytes - freed, cause));
        }

        return freed;
    }

    // Idle caches whole, then the older half of each cache in use, and then the rest of each.
    private IEnumerable<(RegisteredCache Cache, EvictionScope Scope)> EvictionOrder(MemoryTrace? node)
    {
        List<(RegisteredCache Cache, EvictionScope Scope)> first = RegisteredCache
            .InEvictionOrder(Below(node).Select(cache => (cache, cache.EstimateEvictable())))
            .ConvertAll(cache => (cache, cache.FirstScope));
        return first.Concat(
            first.Where(one => one.Scope == EvictionScope.Half).Select(one => (one.Cache, EvictionScope.All))
        );
    }

    private IEnumerable<RegisteredCache> Below(MemoryTrace? node) =>
        All().Where(cache => node?.Contains(cache.Node) ?? true);

    private RegisteredCache[] All()
    {
        lock (_lock)
            return _copy ??= [.. _caches.Values];
    }

    private bool TryAdd(RegisteredCache cache)
    {
        if (_caches.ContainsKey(cache.Key))
            return false;

        cache.Node.EnsureTree().Caches.Add(cache);
        _caches.Add(cache.Key, cache);
        (_copy, _trees) = (null, null);
        return true;
    }

    private void RemoveKey(object key)
    {
        if (!_caches.Remove(key, out RegisteredCache? cache))
            return;

        (_copy, _trees) = (null, null);
        cache.Node.EnsureTree().Caches.Remove(cache);
        if (_caches.Count < _caches.Capacity / 4)
            _caches.TrimExcess(2 * _caches.Count);
    }
}
