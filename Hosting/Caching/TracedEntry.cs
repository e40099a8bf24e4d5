using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>An entry of the real cache with its size. Thread-safe once it is committed.</summary>
internal sealed class TracedEntry(ICacheEntry entry, long? size, KeyCharge charge)
{
    // The reason that the real cache reports after we have dropped the entry for lack of room.
    private volatile EvictionReason _reportedForCapacity = EvictionReason.Capacity;

    public KeyCharge Charge => charge;

    public long Bytes => size ?? 0;

    public bool IsUnsized => size is null;

    public bool IsPinned { get; } = entry.Priority == CacheItemPriority.NeverRemove;

    public CacheItemPriority Priority => entry.Priority;

    /// <summary>Whether it has entered the real cache. Used under the lock of its <see cref="Charge"/>.</summary>
    public bool IsCommitted { get; set; }

    /// <summary>When it expires unless it is used again, in UTC ticks. <see cref="long.MaxValue"/> means never.</summary>
    public long ExpiresAt
    {
        get
        {
            long absolute = entry.AbsoluteExpiration?.UtcTicks ?? long.MaxValue;
            long usedAt = charge.LastUsedAt;
            return usedAt + Math.Min(absolute - usedAt, entry.SlidingExpiration?.Ticks ?? long.MaxValue);
        }
    }

    /// <summary>Makes the real entry release this one when it leaves, and give the user's callbacks the true reason.</summary>
    public void AttachCallbacks()
    {
        IList<PostEvictionCallbackRegistration> callbacks = entry.PostEvictionCallbacks;
        for (int at = 0; at < callbacks.Count; at++)
            callbacks[at] = WithTrueReason(callbacks[at]);

        // It comes first, so that a slow callback of the user's does not delay it.
        callbacks.Insert(0, new() { EvictionCallback = (_, _, _, _) => Release() });
    }

    /// <summary>Called before the entry is removed because it has no room.</summary>
    public void NoteRefused() => _reportedForCapacity = EvictionReason.Removed;

    /// <summary>Evicts exactly this entry. A removal by key could hit a newer value.</summary>
    public void Expire()
    {
        _reportedForCapacity = EvictionReason.Expired;
        entry.AbsoluteExpiration = DateTimeOffset.MinValue;
    }

    /// <summary>A second call does nothing.</summary>
    public void Release() => charge.Release(this);

    // Entries with the same options share a registration, so it must not be changed.
    private PostEvictionCallbackRegistration WithTrueReason(PostEvictionCallbackRegistration callback) =>
        new()
        {
            EvictionCallback = (key, value, reported, _) =>
            {
                EvictionReason reason = reported == _reportedForCapacity ? EvictionReason.Capacity : reported;
                callback.EvictionCallback?.Invoke(key, value, reason, callback.State);
            },
        };
}
