using System.Numerics;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>
/// A hash table of buffers by identity. Slots are numbered from one, and keep their numbers when the table grows. A
/// mutable struct: keep it in a field.
/// </summary>
/// <remarks>
/// The identity hash survives garbage collections, which an address would not. A dictionary would not do, because holds
/// refer to slots by number and the trace needs the exact size.
/// </remarks>
internal struct BufferTable()
{
    /// <summary>How many entries to pass to <see cref="Prefetch"/> at most.</summary>
    public const int PrefetchBatch = 64;

    private const int SmallestPrefetched = 16 * 1024;
    private const int PrefetchedLinks = 2;

    private BufferSlot[] _slots = [];

    // Twice as many buckets as slots.
    private int[] _buckets = [];
    private int _firstFree;

    /// <summary>The highest number that a slot has had. Slots up to it are in use or in the free list.</summary>
    public int LastSlot { get; private set; }

    public int Count { get; private set; }

    public readonly int Capacity => _slots.Length;

    public readonly long StorageBytes => Capacity == 0 ? 0 : HeapSize.OfArray(_slots) + HeapSize.OfArray(_buckets);

    public readonly ref BufferSlot this[int slot] => ref _slots[slot - 1];

    /// <summary>The <see cref="StorageBytes"/> of the smallest table for so many buffers.</summary>
    public static long StorageFor(int count) =>
        (int)BitOperations.RoundUpToPowerOf2((uint)count) is var capacity and not 0
            ? HeapSize.OfArray<BufferSlot>(capacity) + HeapSize.OfArray<int>(2 * capacity)
            : 0;

    /// <summary>The slot of the buffer, or zero.</summary>
    public readonly int Find(object buffer) => Count == 0 ? 0 : Find(buffer, HashOf(buffer));

    /// <summary>Whether the buffer is in the slot, which may be any number.</summary>
    public readonly bool IsAt(int slot, object buffer) =>
        (uint)(slot - 1) < (uint)_slots.Length && ReferenceEquals(this[slot].Buffer, buffer);

    /// <summary>The slot of the buffer. In a new slot, only the buffer is set. There must be room for it.</summary>
    public int FindOrAdd(object buffer, out bool isNew)
    {
        uint hash = HashOf(buffer);
        int slot = Count == 0 ? 0 : Find(buffer, hash);
        isNew = slot == 0;
        if (!isNew)
            return slot;

        if (_firstFree != 0)
        {
            slot = _firstFree;
            _firstFree = this[slot].Next;
        }
        else
        {
            slot = ++LastSlot;
        }

        Count++;
        this[slot].Buffer = buffer;
        this[slot].Hash = hash;
        AddToBucket(slot);
        return slot;
    }

    /// <summary>
    /// Loads the buckets and slots of the entries' data into the processor's cache. In a large table each lookup waits
    /// for main memory. These loops let the waits of a batch overlap.
    /// </summary>
    public readonly void Prefetch(ReadOnlySpan<LogEntry> entries)
    {
        if (Capacity < SmallestPrefetched)
            return;

        Span<uint> values = stackalloc uint[entries.Length];
        for (int at = 0; at < values.Length; at++)
            values[at] = entries[at].DataBuffer is { } buffer ? HashOf(buffer) : 0;
        PrefetchChains(values);
    }

    /// <summary>Like <see cref="Prefetch"/> for cached entries. It takes the hashes from their slots, and reads no payload.</summary>
    public readonly void PrefetchMarked(in EntryRing ring, ReadOnlySpan<LogEntry> entries)
    {
        if (Capacity < SmallestPrefetched)
            return;

        Span<uint> values = stackalloc uint[entries.Length];
        for (int at = 0; at < values.Length; at++)
            values[at] = _slots[(ring.MarkOf(entries[at].Index).Slot - 1) & (Capacity - 1)].Hash;
        PrefetchChains(values);
    }

    public void Remove(int slot)
    {
        ref BufferSlot removed = ref this[slot];
        ref int link = ref BucketOf(removed.Hash);
        while (link != slot)
            link = ref this[link].Next;

        link = removed.Next;
        removed = new BufferSlot { Next = _firstFree };
        _firstFree = slot;
        Count--;
    }

    public void EnsureCapacity(int count)
    {
        if (count <= Capacity)
            return;

        int capacity = (int)BitOperations.RoundUpToPowerOf2((uint)count);
        int[] buckets = new int[2 * capacity];
        Array.Resize(ref _slots, capacity);
        _buckets = buckets;
        for (int slot = 1; slot <= LastSlot; slot++)
        {
            if (this[slot].Buffer is not null)
                AddToBucket(slot);
        }
    }

    // The multiplication spreads the runtime's hash over the high bits, which choose the bucket.
    private static uint HashOf(object buffer) => (uint)RuntimeHelpers.GetHashCode(buffer) * 0x9E3779B9;

    // Each result is stored, because the compiler drops a load that nothing uses, even a volatile one. The loops have no
    // branch that depends on a load. At the end of a chain they read the last slot, which stays in the cache.
    private readonly void PrefetchChains(Span<uint> hashes)
    {
        foreach (ref uint value in hashes)
            value = (uint)BucketOf(value);
        for (int link = 0; link < PrefetchedLinks; link++)
        {
            foreach (ref uint slot in hashes)
                slot = (uint)_slots[((int)slot - 1) & (Capacity - 1)].Next;
        }
    }

    private readonly ref int BucketOf(uint hash) => ref _buckets[(int)(((ulong)hash * (uint)_buckets.Length) >> 32)];

    private readonly int Find(object buffer, uint hash)
    {
        int slot = BucketOf(hash);
        while (slot != 0 && !ReferenceEquals(this[slot].Buffer, buffer))
            slot = this[slot].Next;
        return slot;
    }

    private readonly void AddToBucket(int slot)
    {
        ref int bucket = ref BucketOf(this[slot].Hash);
        this[slot].Next = bucket;
        bucket = slot;
    }
}
