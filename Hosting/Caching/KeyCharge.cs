using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>What one key of the memory cache charges. Thread-safe.</summary>
/// <remarks>
/// A key has several entries while it is being set. The cache holds only one of them, so they share the room of the largest.
/// The trace is changed outside of the lock, because that can run user code.
/// </remarks>
internal sealed class KeyCharge(MemoryCacheLedger ledger, object key)
{
    private readonly Lock _lock = new();
    private readonly List<TracedEntry> _entries = new(1);
    private long _bytes;
    private KeyCounts _counts;

    // Set for good when the last entry leaves. The next entry of the key gets a new charge.
    private bool _isClosed;

    public object Key => key;

    /// <summary>When the key was last read or set, in UTC ticks.</summary>
    public long LastUsedAt
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    // Evicting a key that is being set would free nothing, because the new value takes over its room.
    private bool IsEvictable =>
        _entries.Count > 0 && _entries.TrueForAll(entry => entry.IsCommitted && !entry.IsPinned);

    /// <summary>The entries that have entered the real cache. They are gone if the key is missing or set afterwards.</summary>
    public List<TracedEntry> Committed()
    {
        lock (_lock)
            return _entries.FindAll(entry => entry.IsCommitted);
    }

    public EvictionCandidate? AsCandidate()
    {
        lock (_lock)
            return IsEvictable ? new EvictionCandidate(this, _entries[^1].Priority, LastUsedAt, _bytes) : null;
    }

    /// <summary>Adds an entry that is being set, and keeps the key's room for it. Returns null if the charge is closed.</summary>
    public TracedEntry? TryBeginWrite(ICacheEntry entry, long? size)
    {
        var traced = new TracedEntry(entry, size, this);
        lock (_lock)
        {
            if (_isClosed)
                return null;

            _entries.Add(traced);
            Recount();
            return traced;
        }
    }

    /// <summary>Charges what an entry needs beyond the key's room. A pinned one is never refused.</summary>
    public bool TryGrowFor(TracedEntry entry)
    {
        long growth = GrowthFor(entry);
        if (growth <= 0)
            return true;

        if (entry.IsPinned)
            ledger.Trace.Add(growth);
        else if (!ledger.Trace.TryAdd(growth))
            return GrowthFor(entry) <= 0; // Another writer of the key may have got the room.

        lock (_lock)
            _bytes += growth;
        return true;
    }

    public void NoteCommitted(TracedEntry entry)
    {
        lock (_lock)
        {
            entry.IsCommitted = true;

            // The entry may have left at once.
            if (entry.IsPinned && _entries.Contains(entry))
                ledger.PinnedExpiries.Add(entry);
        }

        ReleaseSurplus();
    }

    public void Release(TracedEntry entry)
    {
        lock (_lock)
        {
            if (!_entries.Remove(entry))
                return;
            if (entry.IsPinned)
                ledger.PinnedExpiries.Remove(entry);
        }

        ReleaseSurplus();
    }

    /// <returns>The bytes that this call released.</returns>
    public long Evict()
    {
        lock (_lock)
        {
            if (!IsEvictable)
                return 0;

            _entries.ForEach(entry => entry.Expire());
            _entries.Clear();
        }

        return ReleaseSurplus();
    }

    private long GrowthFor(TracedEntry entry)
    {
        lock (_lock)
            return entry.Bytes - _bytes;
    }

    private long ReleaseSurplus()
    {
        long surplus;
        bool isEmpty;
        lock (_lock)
        {
            _isClosed = isEmpty = _entries.Count == 0;
            long needed = isEmpty ? 0 : _entries.Max(entry => entry.Bytes);
            surplus = Math.Max(0, _bytes - needed);
            _bytes -= surplus;
            Recount();
        }

        // Also with zero: waiting requests then look again, and the key may have become evictable.
        ledger.Trace.Subtract(surplus);
        if (isEmpty)
            ledger.Forget(this);
        return surplus;
    }

    private void Recount()
    {
        KeyCounts counts = _entries is [.., var newest]
            ? new(Entries: 1, UnsizedEntries: newest.IsUnsized ? 1 : 0, EvictableBytes: IsEvictable ? _bytes : 0)
            : default;
        ledger.Recount(_counts, counts);
        _counts = counts;
    }
}
