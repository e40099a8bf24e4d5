using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting;

/// <summary>An expiration token that changes only to evict its entry. What the cache does with it tells what happens to the entry.</summary>
/// <remarks>
/// The cache subscribes when it has stored the entry, polls at each read, and unsubscribes when the entry leaves. It does
/// so on the calling thread. An eviction callback would keep the value alive until the thread pool has run it.
/// </remarks>
internal abstract class EntryToken(TracedMemoryCache cache) : IChangeToken, IDisposable
{
    // The cache does not say why it calls a token, so the thread notes what it is doing.
    [ThreadStatic]
    private static EntryToken? s_current;

    [ThreadStatic]
    private static bool s_isReading;

    private bool _wasLastPollUnexplained;

    public abstract bool IsCharged { get; }

    public bool WasStored { get; private set; }

    public bool HasLeft { get; private set; }

    /// <summary>Set by each read, and reset by the <see cref="EvictionQueue"/>.</summary>
    public bool WasRead { get; set; }

    /// <summary>Set by a poll, which shows that the cache still has the entry.</summary>
    public bool WasPolled { get; set; }

    /// <summary>In UTC ticks. The entry has not been read since.</summary>
    public long LastSeenAt { get; set; }

    // A linked entry that has inherited the token must not subscribe.
    bool IChangeToken.ActiveChangeCallbacks => s_current == this;

    bool IChangeToken.HasChanged
    {
        get
        {
            if (IsCharged)
            {
                NotePoll();
                return false;
            }

            // A linked entry that has inherited the token must not expire, so only the evicting call sees the change.
            if (s_current != this)
                return false;

            WasPolled = true;
            return IsReleased;
        }
    }

    protected abstract bool IsReleased { get; }

    protected TracedMemoryCache Cache => cache;

    /// <summary>Looks up a key, so that its token takes the poll for a read.</summary>
    public static bool Read(MemoryCache cache, object key, out object? value)
    {
        s_isReading = true;
        try
        {
            return cache.TryGetValue(key, out value);
        }
        finally
        {
            s_isReading = false;
        }
    }

    /// <summary>Notes that this thread commits or evicts the token's entry, until the scope is disposed.</summary>
    public Scope MakeCurrent()
    {
        (EntryToken? outer, s_current) = (s_current, this);
        return new Scope(outer);
    }

    IDisposable IChangeToken.RegisterChangeCallback(Action<object?> callback, object? state)
    {
        if (s_current != this)
            return default(CancellationTokenRegistration);

        WasStored = true;
        return this;
    }

    void IDisposable.Dispose()
    {
        HasLeft = true;
        OnLeft(isReplaced: s_current is { IsReleased: false } committing && committing.Cache == cache);
    }

    protected abstract void OnLeft(bool isReplaced);

    protected abstract void OnRead();

    // An unexplained poll is a read through a cast to MemoryCache, or a scan for expired entries. Scans keep their distance.
    private void NotePoll()
    {
        (long now, bool isRead) = (cache.Now, s_isReading);
        bool isTooSoonForScan = _wasLastPollUnexplained && now - LastSeenAt < cache.ScanInterval.Ticks / 2;
        if (isRead || isTooSoonForScan)
        {
            WasRead = true;
            OnRead();
        }

        (LastSeenAt, WasPolled, _wasLastPollUnexplained) = (now, true, !isRead);
    }

    public readonly struct Scope(EntryToken? outer) : IDisposable
    {
        public void Dispose() => s_current = outer;
    }
}
