namespace MemTrace;

/// <summary>The caches that a <see cref="MemoryPressure"/> may evict. Thread-safe.</summary>
internal sealed class RegisteredCaches(PressureEvents events)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<object, RegisteredCache> _caches = new(ReferenceEqualityComparer.Instance);

    // One for each limit that has lacked room.
    private readonly List<(MemoryTrace? Node, CacheSet Set)> _sets = [];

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

        lock (_lock)
            _sets.ForEach(static one => one.Set.ForgetOrder());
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

    /// <summary>The caches at or below a node, or all of them for null.</summary>
    public CacheSet Below(MemoryTrace? node)
    {
        lock (_lock)
        {
            if (_sets.Find(one => one.Node == node).Set is { } known)
                return known;

            var set = new CacheSet(node);
            foreach (RegisteredCache cache in _caches.Values.Where(cache => IsBelow(node, cache)))
                set.Add(cache);
            _sets.Add((node, set));
            return set;
        }
    }

    private static bool IsBelow(MemoryTrace? node, RegisteredCache cache) => node?.Contains(cache.Node) ?? true;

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
        foreach ((MemoryTrace? node, CacheSet set) in _sets)
        {
            if (IsBelow(node, cache))
                set.Add(cache);
        }

        return true;
    }

    private void RemoveKey(object key)
    {
        if (!_caches.Remove(key, out RegisteredCache? cache))
            return;

        (_copy, _trees) = (null, null);
        cache.Node.EnsureTree().Caches.Remove(cache);
        foreach ((_, CacheSet set) in _sets)
            set.Remove(cache);
        if (_caches.Count < _caches.Capacity / 4)
            _caches.TrimExcess(2 * _caches.Count);
    }
}
