using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>The caches that a <see cref="MemoryPressure"/> may evict, and when each was last used. Thread-safe.</summary>
internal sealed class RegisteredCaches
{
    private readonly Lock _lock = new();

    // A cache is idle if it was last seen in use before the current check.
    private readonly Dictionary<EntryCache, (int Uses, long LastUsedCheck)> _caches = [];
    private long _check;

    public void Add(EntryCache cache)
    {
        lock (_lock)
        {
            if (!_caches.TryAdd(cache, (cache.Uses, _check)))
                return;
            cache.Disposed += Remove;
        }

        // It may have been disposed before the handler was added.
        if (cache.IsDisposed)
            Remove(cache);
    }

    public void Remove(EntryCache cache)
    {
        lock (_lock)
        {
            cache.Disposed -= Remove;
            if (_caches.Remove(cache) && _caches.Count < _caches.Capacity / 4)
                _caches.TrimExcess(2 * _caches.Count);
        }
    }

    /// <summary>Called at the start of every check.</summary>
    /// <returns>The bytes that the caches and their copies charge.</returns>
    public long NoteUses()
    {
        lock (_lock)
        {
            _check++;
            long bytes = 0;
            foreach ((EntryCache cache, (int seen, _)) in _caches)
            {
                bytes += cache.SettledBytes;
                if (cache.Uses != seen)
                    CollectionsMarshal.GetValueRefOrNullRef(_caches, cache) = (cache.Uses, _check);
            }

            return bytes;
        }
    }

    /// <summary>The limits above the caches for which requests wait.</summary>
    public HashSet<Quota> BlockedQuotas()
    {
        HashSet<Quota> blocked = [];
        lock (_lock)
        {
            foreach (EntryCache cache in _caches.Keys)
            {
                foreach (Quota quota in cache.Trace.Own.Quotas)
                {
                    if (quota.Counter.HasWaiters)
                        blocked.Add(quota);
                }
            }
        }

        return blocked;
    }

    /// <summary>
    /// Idle caches whole, the longest idle first. Then the older half of each cache in use, and then the rest of each.
    /// Among equals, the largest comes first.
    /// </summary>
    public IEnumerable<(EntryCache Cache, EvictionScope Scope)> EvictionOrder(Func<EntryCache, bool> isIncluded)
    {
        (EntryCache Cache, long IdleChecks)[] caches;
        lock (_lock)
            caches = [.. _caches.Select(pair => (pair.Key, _check - pair.Value.LastUsedCheck))];

        var ordered = caches
            .Where(one => isIncluded(one.Cache))
            .Select(one => (one.Cache, one.IdleChecks, Bytes: one.Cache.EvictableBytes))
            .Where(one => one.Bytes > 0)
            .OrderByDescending(one => (one.IdleChecks, one.Bytes))
            .ToList();
        return ordered
            .Select(one => (one.Cache, one.IdleChecks > 0 ? EvictionScope.All : EvictionScope.Half))
            .Concat(ordered.Where(one => one.IdleChecks == 0).Select(one => (one.Cache, EvictionScope.All)));
    }
}
