using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Charges the entries of the memory cache to the trace, and gives up the next one to evict. Thread-safe.</summary>
/// <remarks>
/// An entry is charged after it has entered the real cache, and released when it leaves. Its token reports that, so
/// the ledger needs no index by key.
/// <para>
/// Invariant: the trace holds the totals, the spare bytes, and the bytes that running calls are about to use or subtract.
/// The trace is changed outside of the lock, because that can run user code.
/// </para>
/// </remarks>
internal sealed class MemoryCacheLedger(MemoryTrace trace)
{
    private readonly Lock _lock = new();
    private readonly EvictionOrder _order = new(new EntryTable());
    private readonly CostTotals _all = new(isOfPinned: false);
    private readonly CostTotals _pinned = new(isOfPinned: true);
    private bool _isClosed;

    // The room of replaced entries, kept for new ones while writes are under way. It is not given to the writer that has
    // freed it, because a rival's value may be the one that stays. It is evictable, so a slow writer holds up no request.
    private long _spareBytes;
    private int _writers;

    public void BeginWrite() => Interlocked.Increment(ref _writers);

    public void EndWrite()
    {
        if (Interlocked.Decrement(ref _writers) > 0 || Volatile.Read(ref _spareBytes) == 0)
            return;

        long freed;
        lock (_lock)
            freed = _writers == 0 ? TakeSpare(long.MaxValue) : 0;
        trace.Subtract(freed);
    }

    public List<TracedEntry> ListEntries()
    {
        lock (_lock)
            return [.. _order.Entries];
    }

    public (long Entries, long UnsizedEntries, long EstimatedBytes) ReadCounts()
    {
        lock (_lock)
            return (_all.Entries, _all.UnsizedEntries, _all.EstimatedBytes);
    }

    /// <summary>Makes the pinned entries that have expired evictable, and returns the bytes that an eviction could free.</summary>
    public long MeasureEvictable(long now)
    {
        lock (_lock)
        {
            while (_order.FindExpiredPinned(now) is { } expired)
                Move(expired, CacheItemPriority.Low);
            return _all.Bytes - _pinned.Bytes + _spareBytes;
        }
    }

    /// <summary>Charges a cost in place of the entry's present one, unless the entry has another value by now. It may evict.</summary>
    /// <returns>False if there is no room. A pinned entry is never refused.</returns>
    public bool TryCharge(TracedEntry entry, object? value, in EntryCost cost)
    {
        long paid = 0;
        try
        {
            // The price can rise meanwhile, if the eviction takes the other holders of a shared object.
            while (ChargeOrQuote(entry, value, cost, ref paid) is > 0 and long missing)
            {
                if (entry.Entry?.Priority == CacheItemPriority.NeverRemove)
                    trace.Add(missing);
                else if (!trace.TryAdd(missing))
                    return false;
                paid += missing;
            }

            return true;
        }
        finally
        {
            // Also with zero: waiting requests then look again, and the new entry is evictable.
            trace.Subtract(paid);
        }
    }

    /// <summary>Follows a change of the entry's priority or expiry.</summary>
    public void Reorder(TracedEntry entry)
    {
        lock (_lock)
        {
            if (entry.IsCharged)
                Move(entry, entry.Entry!.Priority);
        }
    }

    /// <summary>Releases an entry that leaves the cache. Only a write may keep the room. A second call does nothing.</summary>
    public void Release(TracedEntry entry, bool keepsRoom = false)
    {
        if (entry.Entry is null)
            return;

        long freed;
        lock (_lock)
        {
            freed = Forget(entry);
            if (keepsRoom)
            {
                _spareBytes += freed;
                return;
            }
        }

        trace.Subtract(freed);
    }

    /// <summary>Forgets the next entries to evict. The caller removes them from the cache, and subtracts the bytes.</summary>
    /// <remarks>Once it has <paramref name="neededBytes"/>, it goes on only within <paramref name="maxBytes"/>.</remarks>
    public (int Count, long Bytes) TakeVictims(Span<Victim> victims, long now, long neededBytes, long maxBytes)
    {
        (int count, long freed) = (0, 0);
        lock (_lock)
        {
            freed += TakeSpare(neededBytes);
            while (count < victims.Length && _order.ChooseVictim(now) is ({ } victim, EvictionReason reason))
            {
                if (freed >= neededBytes && freed + victim.Cost.ExclusiveBytes > maxBytes)
                    break;

                victims[count++] = new Victim(victim, victim.Entry!, reason);
                freed += Forget(victim);
            }
        }

        return (count, freed);
    }

    /// <summary>Releases all entries, and charges no more.</summary>
    public void Close()
    {
        long freed = 0;
        lock (_lock)
        {
            _isClosed = true;
            foreach (TracedEntry entry in _order.Entries)
                freed += Forget(entry);
        }

        trace.Subtract(freed);
    }

    // Returns the bytes that the caller must still pay. With zero, nothing is left to do but to refund what is left of paid.
    private long ChargeOrQuote(TracedEntry entry, object? value, in EntryCost cost, ref long paid)
    {
        lock (_lock)
        {
            if (_isClosed)
                paid += Forget(entry);
            if (entry.Entry is not { } stored || stored.Value != value)
                return 0;

            _order.EnsureRoom();
            long price = Exchange(_all, entry.Cost, cost);
            long reused = entry.IsCharged ? 0 : TakeSpare(price - paid);
            paid += reused;
            if (paid < price)
            {
                Exchange(_all, cost, entry.Cost);
                return price - paid;
            }

            paid -= price;
            NoteCharged(entry, cost);
            return 0;
        }
    }

    private long TakeSpare(long maxBytes)
    {
        long taken = Math.Clamp(maxBytes, 0, _spareBytes);
        _spareBytes -= taken;
        return taken;
    }

    private static long Exchange(CostTotals totals, in EntryCost oldCost, in EntryCost newCost)
    {
        long before = totals.Bytes;
        totals.Add(newCost);
        totals.Subtract(oldCost);
        return totals.Bytes - before;
    }

    private void NoteCharged(TracedEntry entry, in EntryCost cost)
    {
        if (!entry.IsCharged)
            Enqueue(entry, entry.Entry!.Priority);
        if (entry.IsPinned)
            Exchange(_pinned, entry.Cost, cost);
        entry.Cost = cost;
        foreach (SharedObject shared in cost.Shared.AsSpan())
            shared.WasCharged = true;
    }

    private long Forget(TracedEntry entry)
    {
        long freed = -Exchange(_all, entry.Cost, default);
        if (entry.IsCharged)
            Dequeue(entry);
        entry.NoteReleased();
        return freed;
    }

    private void Move(TracedEntry entry, CacheItemPriority priority)
    {
        _order.EnsureRoom();
        Dequeue(entry);
        Enqueue(entry, priority);
    }

    private void Enqueue(TracedEntry entry, CacheItemPriority priority)
    {
        entry.Priority = priority;
        _order.Add(entry);
        if (entry.IsPinned)
            _pinned.Add(entry.Cost);
    }

    private void Dequeue(TracedEntry entry)
    {
        _order.Remove(entry);
        if (entry.IsPinned)
            _pinned.Subtract(entry.Cost);
    }
}
