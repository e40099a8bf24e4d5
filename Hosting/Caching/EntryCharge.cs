namespace MemTrace.Hosting;

/// <summary>What one entry of the memory cache charges. It is released once, by whoever first sees it gone. Thread-safe.</summary>
internal sealed class EntryCharge(MemoryCacheLedger ledger, object key, long? bytes, bool isEvictable)
{
    private bool _isReleased;
    private bool _isGone;

    // While a compaction watches the entry, the callback leaves the release to it. The bytes have then left the trace
    // when the compaction returns.
    private int _watchers;

    public object Key => key;

    /// <summary>Null if the entry has no size.</summary>
    public long? Bytes => bytes;

    public long EvictableBytes => isEvictable ? bytes ?? 0 : 0;

    public bool IsReleased => Volatile.Read(ref _isReleased);

    /// <summary>The callback of the real cache, which comes some time after the entry has left.</summary>
    public void NoteGone()
    {
        Interlocked.Exchange(ref _isGone, true);
        if (Volatile.Read(ref _watchers) == 0)
            Release();
    }

    public void BeginWatch() => Interlocked.Increment(ref _watchers);

    /// <returns>The bytes that this call released.</returns>
    public long EndWatch(bool isMissing)
    {
        long released = isMissing ? Release() : 0;
        Interlocked.Decrement(ref _watchers);
        return released + (Volatile.Read(ref _isGone) ? Release() : 0);
    }

    /// <returns>The bytes that this call released.</returns>
    public long Release()
    {
        if (Interlocked.Exchange(ref _isReleased, true))
            return 0;

        ledger.Remove(this);
        return bytes ?? 0;
    }
}
