namespace MemTrace;

/// <summary>The state of one cache: its entries, its outstanding copies, and what they cost.</summary>
/// <remarks>
/// The cache enters the gate before it calls a member that concerns entries. The members that a copy calls enter it
/// themselves. Each member does work in proportion to the entries that it is given or drops, amortized.
/// </remarks>
internal sealed class CopyLedger
{
    // Up to this many entries, tables do not shrink unless the cache is evicted.
    private const int KeptCapacity = 4096;

    private static long s_lastNumber;

    private readonly CacheCharges _charges;
    private readonly ReusePool _pool;
    private readonly PayloadLedger _payload;
    private readonly bool _copiesPayload;
    private EntryRing _ring = new();
    private OutstandingCopies _copies;
    private Gate _gate;
    private int _uses;
    private long _hits;
    private long _misses;
    private long _evictedEntries;

    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    public CopyLedger(MemoryTrace node, long maxIdleBytes, PayloadPolicy payloadPolicy)
    {
        _copiesPayload = payloadPolicy == PayloadPolicy.Copy;
        _charges = new CacheCharges(new PartCharges(node, this));
        _pool = new ReusePool(maxIdleBytes);
        _payload = new PayloadLedger(_charges, _pool);
        using var inside = new GateScope(this);
        _charges.Attach(node);
    }

    /// <summary>Ledgers in the order in which they were made; whoever enters several gates enters them in this order.</summary>
    public long Number { get; } = Interlocked.Increment(ref s_lastNumber);

    /// <summary>Whether the cache is disposed.</summary>
    public bool IsClosed { get; private set; }

    public MemoryTrace Node => _charges.Home.Node;

    public ref readonly EntryRing Entries => ref _ring;

    public int UnreportedCopies => _copies.Unreported;

    public int UnreleasedCopies => _copies.Unreleased;

    /// <summary>Changes each time the cache is used.</summary>
    public int Uses => Volatile.Read(ref _uses);

    /// <summary>All that the cache and its copies charge, at every node, in bytes.</summary>
    public long ChargedBytes
    {
        get
        {
            Settle();
            return _charges.TotalBytes;
        }
    }

    public void EnterGate() => _gate.Enter();

    public void ExitGate()
    {
        Settle();
        _gate.Exit();
    }

    public void CountLookup(bool found)
    {
        if (found)
            _hits++;
        else
            _misses++;
        CountUse();
    }

    public void CountUse() => Volatile.Write(ref _uses, _uses + 1);

    public void CountEvicted(int entries) => _evictedEntries += entries;

    /// <summary>What the cache has seen, where it charges its own bytes; nothing at the other nodes.</summary>
    public CacheCounts CountsAt(PartCharges charges) =>
        charges == _charges.Home
            ? new CacheCounts(_hits, _misses, _evictedEntries, UnreportedCopies, UnreleasedCopies)
            : default;

    /// <summary>Refuses entries whose payload cannot be read or copied.</summary>
    public void ThrowIfUnusable(ReadOnlySpan<LogEntry> entries)
    {
        foreach (ref readonly LogEntry entry in entries)
        {
            if (_copiesPayload && entry.PayloadLength > Array.MaxLength)
            {
                throw new ArgumentException(
                    $"Entry {entry.Index} has {entry.PayloadLength} bytes of payload, and at most {Array.MaxLength} can be copied into one buffer.",
                    nameof(entries)
                );
            }

            if (entry.HasManager)
            {
                _ = entry.Data.Span;
                _ = entry.Context.Span;
            }
        }
    }

    /// <summary>Adds consecutive entries at the end, and drops those that they replace.</summary>
    public void Append(ReadOnlySpan<LogEntry> entries)
    {
        bool mustCopy = CopyManagedPayload(ref entries);
        long first = entries[0].Index;
        _ring.EnsureCapacity(checked((int)Math.Clamp(first - _ring.First, 0, _ring.Count) + entries.Length));
        TruncateFrom(first);
        if (_ring.Count == 0)
            _ring.StartAt(first);

        ExpectBuffers(entries);
        for (int at = 0; at < entries.Length; at++)
        {
            if (!mustCopy && at % BufferTable.PrefetchBatch == 0)
                _payload.Prefetch(entries.Slice(at, Math.Min(BufferTable.PrefetchBatch, entries.Length - at)));

            LogEntry cached = mustCopy ? _pool.CopyPayload(entries[at]) : entries[at];
            _payload.AddToCache(cached, _copiesPayload);
            _ring.AddLast(cached);
        }
    }

    /// <summary>Adds consecutive entries before the first.</summary>
    public void Prepend(ReadOnlySpan<LogEntry> entries)
    {
        bool mustCopy = CopyManagedPayload(ref entries);
        _ring.EnsureCapacity(checked(_ring.Count + entries.Length));
        if (_ring.Count == 0)
            _ring.StartAt(entries[^1].Index + 1);

        ExpectBuffers(entries);
        for (int at = entries.Length - 1; at >= 0; at--)
        {
            LogEntry cached = mustCopy ? _pool.CopyPayload(entries[at]) : entries[at];
            _payload.AddToCache(cached, _copiesPayload);
            _ring.AddFirst(cached);
        }
    }

    /// <summary>An entry for a caller who may keep it for any length of time.</summary>
    public LogEntry Borrow(long index)
    {
        if (_copiesPayload)
            _payload.PreventReuse(_ring[index]);
        return _ring[index];
    }

    /// <summary>Drops entries from the old end. Returns the bytes of payload that left the trace.</summary>
    public long DropBefore(long index) => Drop(_ring.First, index);

    /// <summary>Drops the index and all after it, so that the log ends before it.</summary>
    public void TruncateFrom(long index)
    {
        if (index >= _ring.End)
            return;

        Drop(Math.Max(index, _ring.First), _ring.End);
        if (_ring.Count == 0)
            _ring.StartAt(index);
    }

    /// <summary>Drops all entries, so that the index is the next one.</summary>
    public void Reset(long nextIndex)
    {
        DropBefore(_ring.End);
        _ring.StartAt(nextIndex);
        ShrinkAfterBacklog();
    }

    /// <summary>Shrinks large tables that are mostly empty.</summary>
    public void ShrinkAfterBacklog()
    {
        _ring.Shrink(KeptCapacity);
        _payload.Shrink(KeptCapacity);
    }

    /// <summary>Shrinks all tables that are mostly empty, and with <paramref name="pools"/> empties the pool.</summary>
    public void Trim(bool pools)
    {
        _ring.Shrink(0);
        _payload.Shrink(0);
        if (pools)
            _pool.Clear();
    }

    /// <summary>
    /// An estimate, in constant time, of what evicting the entries below the index would free. It is zero only if
    /// eviction can do nothing.
    /// </summary>
    public long EstimateFreeable(long index)
    {
        long tables = _ring.StorageBytes + _payload.StorageBytes;
        long dropped = Math.Clamp(index - _ring.First, 0, _ring.Count);
        long entries = dropped == 0 ? 0 : (_charges.Home[MemoryPart.Resident] + tables) / _ring.Count * dropped;
        long spare = (_ring.CanShrink(0) ? _ring.StorageBytes : 0) + (_payload.CanShrink(0) ? _payload.StorageBytes : 0);
        return entries + spare + _pool.IdleBytes + _pool.StorageBytes;
    }

    /// <summary>Copies held entries. The range has been checked.</summary>
    public CachedEntries Take(long first, long end, in CopyOrigin origin)
    {
        int count = (int)(end - first);
        (CopyAccount account, LogEntry[] records) = _pool.RentCopy(count);
        _ring.CopyTo(first, records.AsSpan(0, count));
        return Open(account, records, count, origin);
    }

    /// <summary>Copies entries from elsewhere. Where the cache holds the same entry, its payload is used.</summary>
    public CachedEntries TakeOf(ReadOnlySpan<LogEntry> entries, in CopyOrigin origin)
    {
        (CopyAccount account, LogEntry[] records) = _pool.RentCopy(entries.Length);
        for (int at = 0; at < entries.Length; at++)
        {
            ref readonly LogEntry entry = ref entries[at];
            records[at] =
                _ring.Contains(entry.Index) && _ring[entry.Index].IsSameEntry(entry) ? _ring[entry.Index]
                : _copiesPayload ? _pool.CopyPayload(entry)
                : entry;
        }

        return Open(account, records, entries.Length, origin);
    }

    /// <summary>Charges the copy to the node.</summary>
    /// <exception cref="InvalidOperationException">The copy is reported or released, or the node has been removed.</exception>
    public void Report(CachedEntries copy, MemoryTrace node)
    {
        using var inside = new GateScope(this);
        ReadOnlySpan<LogEntry> entries = copy.Span;
        CopyAccount account = copy.Account!;
        if (account.Charges is not null)
            throw ReportedAlready(account, node);

        if (!_charges.IsAttached)
            _charges.Attach(node);
        _copies.MarkReported(account, copy, _charges.At(node));
        _charges.Add(account.Charges!, MemoryPart.Copies, copy.ObjectBytes);
        if (_copiesPayload)
            _payload.ChangePins(entries, -1);
        _payload.Hold(account, entries);
    }

    /// <summary>Ends the copy. Its bytes leave the trace, or pass to other copies that hold them.</summary>
    /// <returns>False if it was already released.</returns>
    public bool TryRelease(CachedEntries copy)
    {
        using var inside = new GateScope(this);
        if (copy.Account is not { } account)
            return false;

        if (account.Charges is { } charges)
        {
            _payload.Release(account);
            _charges.Add(charges, MemoryPart.Copies, -copy.ObjectBytes);
        }
        else if (_copiesPayload)
        {
            _payload.ChangePins(copy.Span, -1);
        }

        _copies.Remove(account);
        _pool.ReturnCopy(account, copy.TakeRecords());
        return true;
    }

    /// <summary>The bytes of payload in the copy that the cache no longer holds, and all else the copy holds.</summary>
    /// <exception cref="ObjectDisposedException">The copy is released.</exception>
    public (long Dangling, long NonDangling) SizesOf(CachedEntries copy)
    {
        using var inside = new GateScope(this);
        (long dangling, long inCache) = _payload.Measure(copy.Span);
        return (dangling, inCache + copy.ObjectBytes);
    }

    public bool IsReported(CachedEntries copy)
    {
        using var inside = new GateScope(this);
        return copy.Account?.Charges is not null;
    }

    /// <summary>The outstanding copies, oldest first. With <paramref name="chargedTo"/>, only those charged there.</summary>
    public OutstandingCopy[] Outstanding(IReadOnlySet<PartCharges>? chargedTo = null, TimeSpan minimumAge = default) =>
        _copies.Describe(chargedTo, minimumAge);

    /// <summary>May be read outside of the gate.</summary>
    public bool HasOutstandingCopies => UnreportedCopies > 0 || UnreleasedCopies > 0;

    /// <summary>Forgets a node that copies were reported to, if nothing is charged there now.</summary>
    public void TryDetach(PartCharges charges)
    {
        using var inside = new GateScope(this);
        _charges.TryDetach(charges);
    }

    /// <summary>Drops everything the cache holds. What reported copies hold stays charged until they are released.</summary>
    public void Close()
    {
        IsClosed = true;
        _pool.Close();
        DropBefore(_ring.End);
        Trim(pools: false);
    }

    private static InvalidOperationException ReportedAlready(CopyAccount account, MemoryTrace node) =>
        new(
            $"The copy [{account.FirstIndex}, {account.EndIndex}) is reported to '{account.Charges!.Node.Name}' already; it cannot be reported to '{node.Name}' as well."
        );

    // Storage and idle bytes are derived from the containers at the end of each call, so no operation can forget them.
    private void Settle()
    {
        if (!_charges.IsAttached)
            return;

        bool isOver = IsClosed && UnreleasedCopies == 0;
        long storage =
            ObjectSizes.Ledger
            + (IsClosed ? 0 : ObjectSizes.EntryCache)
            + (ObjectSizes.CopyAccount * (UnreportedCopies + UnreleasedCopies))
            + _ring.StorageBytes
            + _payload.StorageBytes
            + _pool.StorageBytes
            + _charges.StorageBytes;
        _charges.Home.Set(MemoryPart.Storage, isOver ? 0 : storage);
        _charges.Home.Set(MemoryPart.Idle, _pool.IdleBytes);
        _charges.Settle();
        if (!isOver)
            return;

        _charges.DetachAll();
        (_hits, _misses, _evictedEntries) = (0, 0, 0);
    }

    // Reading a memory manager can throw, so its payload is copied before anything changes. Returns whether the entries'
    // payload must still be copied.
    private bool CopyManagedPayload(ref ReadOnlySpan<LogEntry> entries)
    {
        if (!_copiesPayload)
            return false;

        bool hasManager = false;
        foreach (ref readonly LogEntry entry in entries)
            hasManager |= entry.HasManager;
        if (!hasManager)
            return true;

        var copied = new LogEntry[entries.Length];
        for (int at = 0; at < copied.Length; at++)
            copied[at] = _pool.CopyPayload(entries[at]);
        entries = copied;
        return false;
    }

    private void ExpectBuffers(ReadOnlySpan<LogEntry> entries)
    {
        // Slices of one buffer need one slot, not one for each entry.
        if (!ReferenceEquals(entries[0].DataBuffer, entries[^1].DataBuffer))
            _payload.Expect(entries.Length);
    }

    private long Drop(long first, long end)
    {
        long freed = 0;
        for (long index = first; index < end; )
        {
            Span<LogEntry> batch = _ring.Run(index, index + Math.Min(BufferTable.PrefetchBatch, end - index));
            _payload.Prefetch(batch);
            foreach (ref readonly LogEntry entry in batch)
                freed += _payload.RemoveFromCache(entry);
            index += batch.Length;
        }

        _ring.Remove(first, end);
        return freed;
    }

    private CachedEntries Open(CopyAccount account, LogEntry[] records, int count, in CopyOrigin origin)
    {
        var copy = new CachedEntries(this, account, records, count);
        (account.FirstIndex, account.EndIndex, account.Origin) = (records[0].Index, records[0].Index + count, origin);
        _copies.Add(account);
        if (_copiesPayload)
            _payload.ChangePins(copy.Span, 1);
        return copy;
    }
}
