using System.Buffers;

namespace MemTrace;

/// <summary>
/// Charges each payload buffer of one cache once: as resident or shared while the cache holds it, and as dangling to the
/// copy that was reported first after that. Used only inside the cache's gate.
/// </summary>
/// <remarks>Callers make room before they change anything. Adding, holding and removing then cannot run out of memory.</remarks>
internal sealed partial class PayloadLedger(CacheCharges charges, ReusePool pool)
{
    private BufferTable _buffers = new();
    private HoldTable _holds = new();

    // Every reported copy that holds a buffer here ends at or before this index.
    private long _heldEnd;

    // How many buffers have a hold.
    private int _heldBuffers;

    /// <summary>The room in both tables that is kept for the copies of <see cref="OwnedArrays"/>.</summary>
    public int KeptRoom { get; set; }

    public long StorageBytes => _buffers.StorageBytes + _holds.StorageBytes;

    private int SpareSlots => _buffers.Capacity - _buffers.Count - KeptRoom;

    /// <summary>The entry's context buffer, unless its data is in the same one.</summary>
    public static object? SecondBuffer(in LogEntry entry) =>
        ReferenceEquals(entry.DataBuffer, entry.ContextBuffer) ? null : entry.ContextBuffer;

    /// <summary>Whether a reported copy may hold an entry with this index or a later one.</summary>
    public bool MayHoldFrom(long index) => _holds.Count != 0 && index < _heldEnd;

    /// <summary>Makes room for entries that will enter the cache.</summary>
    /// <param name="entries">The entries.</param>
    /// <param name="isPooled">Each will get a buffer of its own.</param>
    /// <param name="skipsWhole">Whole arrays will stay out of the table.</param>
    public void MakeRoomToAdd(ReadOnlySpan<LogEntry> entries, bool isPooled, bool skipsWhole)
    {
        if (2L * entries.Length > SpareSlots)
            AddSlots(isPooled ? entries.Length : PayloadSurvey.Of(entries, skipsWhole).Buffers);
    }

    /// <summary>Makes room for a copy that will be reported, and for those of its buffers that are not in the table.</summary>
    public void MakeRoomToHold(CopyAccount copy, ReadOnlySpan<LogEntry> entries, in EntryRing ring)
    {
        _holds.EnsureCapacity(checked(_holds.Count + KeptRoom + copy.Buffers));
        if (copy.Buffers <= SpareSlots)
            return;

        int missing = 0;
        foreach (ref readonly LogEntry entry in entries)
        {
            bool isInTable = ring.Contains(entry.Index) && !ring.MarkOf(entry.Index).IsOwned;
            if (!isInTable || !ring[entry.Index].HasSameBuffers(entry))
                missing += SecondBuffer(entry) is null ? 1 : 2;
        }

        AddSlots(Math.Min(copy.Buffers, missing));
    }

    /// <summary>Charges up to <see cref="BufferTable.PrefetchBatch"/> entries that have just entered the ring.</summary>
    public void AddToCache(in EntryRing ring, ReadOnlySpan<LogEntry> entries, bool isPooled)
    {
        _buffers.Prefetch(entries);
        foreach (ref readonly LogEntry entry in entries)
            ring.MarkOf(entry.Index) = AddToCache(entry, isPooled);
    }

    /// <summary>Takes out up to <see cref="BufferTable.PrefetchBatch"/> entries that are about to leave the ring.</summary>
    /// <returns>The bytes that left the trace.</returns>
    public long RemoveFromCache(in EntryRing ring, ReadOnlySpan<LogEntry> entries)
    {
        _buffers.PrefetchMarked(ring, entries);
        long freed = 0;
        foreach (ref readonly LogEntry entry in entries)
            freed += RemoveFromCache(entry, ring.MarkOf(entry.Index));
        return freed;
    }

    /// <param name="entry">An entry that enters the cache.</param>
    /// <param name="isPooled">Its buffer came from the pool, and may go back there.</param>
    public EntryMark AddToCache(in LogEntry entry, bool isPooled)
    {
        int slot = entry.DataBuffer is { } data ? AddToCache(data, isPooled, entry.IsWhole ? entry.DataLength : 0) : 0;
        if (SecondBuffer(entry) is { } context)
            AddToCache(context, isPooled);
        return EntryMark.InTable(slot);
    }

    /// <returns>The bytes that left the trace.</returns>
    public long RemoveFromCache(in LogEntry entry, EntryMark mark) =>
        (entry.DataBuffer is { } data ? RemoveFromCache(Find(data, mark)) : 0)
        + (SecondBuffer(entry) is { } context ? RemoveFromCache(_buffers.Find(context)) : 0);

    /// <summary>Records that a copy, which has been reported, holds the payload of its entries.</summary>
    public void Hold(CopyAccount copy, in EntryRing ring)
    {
        _heldEnd = _holds.Count == 0 ? copy.EndIndex : Math.Max(_heldEnd, copy.EndIndex);
        long shared = 0;
        foreach (ref readonly LogEntry entry in copy.Copy!.Span)
        {
            if (entry.DataBuffer is { } data)
                shared += Hold(copy, data, ring.Contains(entry.Index) ? ring.MarkOf(entry.Index) : default);
            if (SecondBuffer(entry) is { } context)
                shared += Hold(copy, context, default);
        }

        charges.Home.Move(MemoryPart.Resident, MemoryPart.Shared, shared);
    }

    public void Release(CopyAccount copy)
    {
        long resident = 0;
        while (copy.FirstHold != 0)
        {
            int number = _holds[copy.FirstHold].Slot;
            ref BufferSlot slot = ref _buffers[number];
            bool pays = slot.CacheReferences == 0 && slot.OldestHold == copy.FirstHold;
            _holds.RemoveFirst(copy, ref slot.OldestHold);
            _heldBuffers -= slot.OldestHold == 0 ? 1 : 0;
            if (pays)
            {
                charges.Add(copy.Charges!, MemoryPart.Dangling, -slot.Bytes);
                if (slot.OldestHold == 0)
                    Forget(number);
                else
                    charges.Add(PayerOf(slot), MemoryPart.Dangling, slot.Bytes);
            }
            else if (slot.OldestHold == 0)
            {
                resident += slot.Bytes;
            }
        }

        charges.Home.Move(MemoryPart.Shared, MemoryPart.Resident, resident);
    }

    /// <summary>Adds one pin to, or takes one from, the pooled buffer of each entry.</summary>
    public void ChangePins(ReadOnlySpan<LogEntry> entries, int change)
    {
        foreach (ref readonly LogEntry entry in entries)
        {
            if (SlotOf(entry) is var slot and not 0 && _buffers[slot].Pins != BufferSlot.NeverReuse)
                _buffers[slot].Pins += change;
        }
    }

    /// <summary>Keeps the entry's pooled buffer from ever being overwritten.</summary>
    public void PreventReuse(in LogEntry entry)
    {
        if (SlotOf(entry) is var slot and not 0)
            _buffers[slot].Pins = BufferSlot.NeverReuse;
    }

    /// <summary>The payload of the entries, each buffer once, split by whether the cache holds it.</summary>
    public (long Dangling, long InCache) Measure(ReadOnlySpan<LogEntry> entries, in EntryRing ring)
    {
        (long dangling, long inCache) = (0, 0);
        var distinct = new HashSet<object?>(ReferenceEqualityComparer.Instance);
        foreach (ref readonly LogEntry entry in entries)
        {
            if (OwnedArrays.Owns(ring, entry))
            {
                inCache += ring[entry.Index].WholeBytes;
                continue;
            }

            distinct.Add(entry.DataBuffer);
            distinct.Add(entry.ContextBuffer);
        }

        foreach (object buffer in distinct.OfType<object>())
        {
            int slot = _buffers.Find(buffer);
            if (slot != 0 && _buffers[slot].CacheReferences != 0)
                inCache += _buffers[slot].Bytes;
            else
                dangling += slot == 0 ? SizeOf(buffer) : _buffers[slot].Bytes;
        }

        return (dangling, inCache);
    }

    /// <summary>Whether the tables are larger than <paramref name="keptCapacity"/> and at most a quarter full.</summary>
    public bool CanShrink(int keptCapacity) =>
        Math.Max(_buffers.Capacity, _holds.Capacity) > keptCapacity
        && (long)_buffers.Count + _holds.Count + 2L * KeptRoom <= ((long)_buffers.Capacity + _holds.Capacity) / 4;

    public void Shrink(int keptCapacity)
    {
        if (CanShrink(keptCapacity))
            Rebuild();
    }

    public void ShrinkToFit()
    {
        if (SpareStorage(_buffers.Count) > 0)
            Rebuild();
    }

    // What the smallest tables would save, with so many buffers.
    private long SpareStorage(int buffers) =>
        StorageBytes - BufferTable.StorageFor(buffers + KeptRoom) - HoldTable.StorageFor(_holds.Count + KeptRoom);

    // Moves what is in use to new tables, which renumbers slots and holds.
    private void Rebuild()
    {
        BufferTable buffers = new();
        HoldTable holds = new();
        buffers.EnsureCapacity(_buffers.Count + KeptRoom);
        holds.EnsureCapacity(_holds.Count + KeptRoom);
        foreach (HoldTable.Hold hold in _holds.All)
            hold.Copy?.FirstHold = 0;

        for (int number = 1; buffers.Count < _buffers.Count; number++)
        {
            ref BufferSlot old = ref _buffers[number];
            if (old.Buffer is null)
                continue;

            int moved = buffers.FindOrAdd(old.Buffer, out _);
            ref BufferSlot slot = ref buffers[moved];
            (slot.Bytes, slot.CacheReferences, slot.Pins) = (old.Bytes, old.CacheReferences, old.Pins);
            for (int hold = old.OldestHold; hold != 0; )
            {
                holds.Add(_holds[hold].Copy!, moved, ref slot.OldestHold);
                hold = _holds[hold].Newer == old.OldestHold ? 0 : _holds[hold].Newer;
            }
        }

        (_buffers, _holds) = (buffers, holds);
    }

    private static uint SizeOf(object buffer)
    {
        if (buffer is byte[] array)
            return (uint)HeapSize.OfBytes(array.Length);

        try
        {
            return (uint)((MemoryManager<byte>)buffer).GetSpan().Length;
        }
        catch (Exception)
        {
            // The manager's memory is gone, so there is nothing to charge. An exception here would leave a report half done.
            return 0;
        }
    }

    // A pooled entry has its data and its context in one buffer.
    private int SlotOf(in LogEntry pooled) => pooled.DataBuffer is { } buffer ? _buffers.Find(buffer) : 0;

    private int Find(object buffer, EntryMark hint) =>
        _buffers.IsAt(hint.Slot, buffer) ? hint.Slot : _buffers.Find(buffer);

    private void AddSlots(int count) => _buffers.EnsureCapacity(checked(_buffers.Count + KeptRoom + count));

    private PartCharges PayerOf(in BufferSlot slot) => _holds[slot.OldestHold].Copy!.Charges!;

    private int FindOrAdd(object buffer, bool isPooled, int wholeLength = 0)
    {
        int number = _buffers.FindOrAdd(buffer, out bool isNew);
        if (isNew)
        {
            ref BufferSlot slot = ref _buffers[number];
            slot.Bytes = wholeLength == 0 ? SizeOf(buffer) : (uint)HeapSize.OfBytes(wholeLength);
            slot.Pins = isPooled ? 0 : BufferSlot.NeverReuse;
        }

        return number;
    }

    // The length of an array that the entry covers entirely, or zero, saves asking the buffer for its type and size.
    private int AddToCache(object buffer, bool isPooled, int wholeLength = 0)
    {
        int number = FindOrAdd(buffer, isPooled, wholeLength);
        ref BufferSlot slot = ref _buffers[number];
        if (slot.CacheReferences++ != 0)
            return number;

        charges.Home.Add(slot.OldestHold == 0 ? MemoryPart.Resident : MemoryPart.Shared, slot.Bytes);
        if (slot.OldestHold != 0)
            charges.Add(PayerOf(slot), MemoryPart.Dangling, -slot.Bytes);
        return number;
    }

    private long RemoveFromCache(int number)
    {
        ref BufferSlot slot = ref _buffers[number];
        if (--slot.CacheReferences != 0)
            return 0;

        charges.Home.Add(slot.OldestHold == 0 ? MemoryPart.Resident : MemoryPart.Shared, -slot.Bytes);
        if (slot.OldestHold == 0)
            return Forget(number);

        charges.Add(PayerOf(slot), MemoryPart.Dangling, slot.Bytes);
        return 0;
    }

    // Returns the resident bytes that become shared.
    private long Hold(CopyAccount copy, object buffer, EntryMark hint)
    {
        // A buffer that is new here has been out of the table. Other unreported copies may use it, so it is never reused.
        int number = _buffers.IsAt(hint.Slot, buffer) ? hint.Slot : FindOrAdd(buffer, isPooled: false);
        ref BufferSlot slot = ref _buffers[number];
        bool isFirst = slot.OldestHold == 0;
        _holds.Add(copy, number, ref slot.OldestHold);
        if (!isFirst)
            return 0;

        _heldBuffers++;
        if (slot.CacheReferences != 0)
            return slot.Bytes;

        charges.Add(copy.Charges!, MemoryPart.Dangling, slot.Bytes);
        return 0;
    }

    // Returns the bytes that leave the trace: none if the pool keeps the buffer.
    private long Forget(int number)
    {
        ref BufferSlot slot = ref _buffers[number];
        long freed = slot.Pins == 0 && pool.TryKeep((byte[])slot.Buffer!) ? 0 : slot.Bytes;
        _buffers.Remove(number);
        return freed;
    }
}
