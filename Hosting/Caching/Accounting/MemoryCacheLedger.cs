using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Charges the entries of the memory cache to the trace, and gives up the next one to evict. Thread-safe.</summary>
/// <remarks>
/// An entry is charged after it has entered the real cache, and released before it leaves. So a key never has two charged
/// entries, and the ledger needs no index by key.
/// <para>
/// Invariant: the trace holds the totals, the spare bytes, and the bytes that running calls are about to use or subtract.
/// The trace is changed outside of the lock, because that can run user code.
/// </para>
/// </remarks>
internal sealed class MemoryCacheLedger(MemoryTrace trace, IEntryAccess access)
{
    private readonly Lock _lock = new();
    private readonly EvictionOrder _order = new(new EntryTable(), access);
    private readonly CostTotals _all = new(isOfPinned: false);
    private readonly CostTotals _pinned = new(isOfPinned: true);

    // The room of replaced entries, which is kept for their successors. It is pooled, because any of several writers of a
    // key may win. The last writer to finish releases the rest.
    private long _spareBytes;
    private int _writers;
    private bool _isClosed;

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
            {
                _order.Unpin(expired);
                _pinned.Subtract(expired.Cost);
            }

            return _all.Bytes - _pinned.Bytes + _spareBytes;
        }
    }

    public void BeginWrite() => Interlocked.Increment(ref _writers);

    public void EndWrite()
    {
        bool leavesSpare = Interlocked.Decrement(ref _writers) == 0 && Volatile.Read(ref _spareBytes) != 0;

        // Also with zero: waiting requests then look again, and the new entry is evictable.
        trace.Subtract(leavesSpare ? TakeUnclaimedSpare() : 0);
    }

    /// <summary>Charges a cost in place of the entry's present one. It may evict. Called between the begin and end of a write.</summary>
    /// <returns>False if there is no room. A pinned entry is never refused.</returns>
    public bool TryCharge(TracedEntry entry, in EntryCost cost)
    {
        long paid = 0;
        try
        {
            // The price can rise meanwhile, if the eviction takes the other holders of a shared object.
            long missing = CostsItsOwnBytes(entry, cost) ? cost.Bytes : ChargeOrQuote(entry, cost, ref paid);
            while (missing > 0)
            {
                if (entry.IsPinned)
                    trace.Add(missing);
                else if (!trace.TryAdd(missing))
                    return ChargeOrQuote(entry, cost, ref paid) == 0; // Another writer of the key may have left its room.
                paid += missing;
                missing = ChargeOrQuote(entry, cost, ref paid);
            }

            return true;
        }
        finally
        {
            if (paid != 0)
                trace.Subtract(paid);
        }
    }

    /// <summary>Takes back an entry's charge as if it were replaced. Called between the begin and end of a write.</summary>
    /// <returns>Whether the caller may overwrite it. No other writer can until it is charged again.</returns>
    public bool TryReopen(TracedEntry entry)
    {
        lock (_lock)
        {
            if (!entry.IsReusable)
                return false;

            _spareBytes += Uncharge(entry);
            entry.NoteReopened();
            return true;
        }
    }

    /// <inheritdoc cref="TracedEntry.Seal"/>
    public void Seal(TracedEntry entry)
    {
        lock (_lock)
            entry.Seal();
    }

    /// <summary>Releases an entry that leaves the cache. A second call does nothing.</summary>
    public void Release(TracedEntry entry, bool isReplaced = false)
    {
        long freed;
        lock (_lock)
        {
            freed = Forget(entry);
            if (isReplaced)
                Interlocked.Add(ref _spareBytes, freed); // A fence: either this call or the last writer sees the other.
        }

        if (!isReplaced)
            trace.Subtract(freed);
        else if (Volatile.Read(ref _writers) == 0)
            trace.Subtract(TakeUnclaimedSpare());
    }

    /// <summary>Forgets the next entries to evict. The caller removes them from the cache, and subtracts the bytes.</summary>
    /// <remarks>Once it has <paramref name="neededBytes"/>, it goes on only within <paramref name="maxBytes"/>.</remarks>
    public (int Count, long Bytes) TakeVictims(Span<Victim> victims, long now, long neededBytes, long maxBytes)
    {
        (int count, long freed) = (0, 0);
        lock (_lock)
        {
            while (count < victims.Length && _order.ChooseVictim(now) is ({ } victim, EvictionReason reason))
            {
                if (freed >= neededBytes && freed + victim.Cost.ExclusiveBytes > maxBytes)
                    break;

                victims[count++] = new Victim(victim.Entry!, reason);
                freed += Forget(victim);
            }
        }

        return (count, freed);
    }

    /// <summary>Gives up the room of replaced entries. The caller subtracts the bytes.</summary>
    public long TakeSpare()
    {
        lock (_lock)
            return Interlocked.Exchange(ref _spareBytes, 0);
    }

    /// <summary>Releases all entries, and charges no more.</summary>
    public void Close()
    {
        long freed = 0;
        lock (_lock)
        {
            _isClosed = true;
            while (_order.ChooseAny() is { } entry)
                freed += Forget(entry);
        }

        trace.Subtract(freed);
    }

    // This saves a new key one use of the lock. If it is out of date, the excess is refunded.
    private bool CostsItsOwnBytes(TracedEntry entry, in EntryCost cost) =>
        entry is { IsCharged: false, Entry: not null } && cost.Shared is null && _spareBytes == 0 && !_isClosed;

    // Returns zero if nothing is left to do, and otherwise the bytes that the caller must still pay.
    private long ChargeOrQuote(TracedEntry entry, in EntryCost cost, ref long paid)
    {
        lock (_lock)
        {
            _order.EnsureRoom();
            bool isGone = entry.Entry is null || _isClosed;
            long price = isGone ? 0 : Exchange(_all, entry.Cost, cost);
            long funds = paid + _spareBytes;
            if (funds < price)
            {
                Exchange(_all, cost, entry.Cost);
                (paid, _spareBytes) = (funds, 0);
                return price - funds;
            }

            (paid, _spareBytes) = (0, funds - price);
            if (!isGone)
                NoteCharged(entry, cost);
            return 0;
        }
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
        if (entry.IsPinned)
            Exchange(_pinned, entry.Cost, cost);
        if (!entry.IsCharged)
            _order.Add(entry);
        entry.Cost = cost;
        foreach (SharedObject shared in cost.Shared.AsSpan())
            shared.WasCharged = true;
    }

    private long Forget(TracedEntry entry)
    {
        long freed = Uncharge(entry);
        entry.NoteReleased();
        return freed;
    }

    private long Uncharge(TracedEntry entry)
    {
        long before = _all.Bytes;
        _all.Subtract(entry.Cost);
        if (entry.IsPinned)
            _pinned.Subtract(entry.Cost);
        if (entry.IsCharged)
            _order.Remove(entry);
        return before - _all.Bytes;
    }

    private long TakeUnclaimedSpare()
    {
        lock (_lock)
            return Volatile.Read(ref _writers) == 0 ? TakeSpare() : 0;
    }
}
