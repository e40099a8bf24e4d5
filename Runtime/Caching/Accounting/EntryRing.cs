using System.Numerics;

namespace MemTrace;

/// <summary>The entries of one cache, by index, in a circular array. A mutable struct: keep it in a field.</summary>
internal struct EntryRing()
{
    // The length is zero or a power of two, and the entry with index i is at i modulo the length. Unused elements are
    // cleared, so that they keep no payload alive.
    private LogEntry[] _entries = [];

    // The mark of each entry, at the same position.
    private EntryMark[] _marks = [];

    public long First { get; private set; } = 1;

    public int Count { get; private set; }

    public readonly long End => First + Count;

    public readonly int Capacity => _entries.Length;

    public readonly long StorageBytes => Capacity == 0 ? 0 : HeapSize.OfArray(_entries) + HeapSize.OfArray(_marks);

    public readonly ref readonly LogEntry this[long index] => ref _entries[index & (Capacity - 1)];

    public readonly ref EntryMark MarkOf(long index) => ref _marks[index & (_marks.Length - 1)];

    public readonly bool Contains(long index) => index >= First && index < End;

    /// <summary>Moves an empty ring, so that <paramref name="index"/> is the next index.</summary>
    public void StartAt(long index) => First = index;

    public void EnsureCapacity(int count)
    {
        if (count > Capacity)
            Resize(count);
    }

    /// <summary>Writes consecutive entries to unused elements. They are not in the ring before <see cref="Include"/>.</summary>
    public readonly void Stage(ReadOnlySpan<LogEntry> entries)
    {
        // Two block copies cost far less than a write barrier for each reference.
        Span<LogEntry> head = Run(entries[0].Index, entries[0].Index + entries.Length);
        entries[..head.Length].CopyTo(head);
        entries[head.Length..].CopyTo(_entries);
    }

    /// <inheritdoc cref="Stage(ReadOnlySpan{LogEntry})"/>
    public readonly void Stage(in LogEntry entry) => _entries[entry.Index & (Capacity - 1)] = entry;

    /// <summary>Adds staged entries. Unless the ring is empty, they are right before or right after it.</summary>
    public void Include(long first, int count)
    {
        First = Count == 0 ? first : Math.Min(First, first);
        Count += count;
    }

    public readonly void Clear(long first, long end)
    {
        for (long index = first; index < end; )
        {
            Span<LogEntry> run = Run(index, end);
            run.Clear();
            index += run.Length;
        }
    }

    /// <summary>Removes a range at the start or at the end of the ring.</summary>
    public void Remove(long first, long end)
    {
        Clear(first, end);
        if (first == First)
            First = end;
        Count -= (int)(end - first);
    }

    public readonly void CopyTo(long first, Span<LogEntry> destination)
    {
        if (destination.IsEmpty)
            return;

        long end = first + destination.Length;
        Span<LogEntry> head = Run(first, end);
        head.CopyTo(destination);
        Run(first + head.Length, end).CopyTo(destination[head.Length..]);
    }

    /// <summary>Whether the ring is larger than <paramref name="keptCapacity"/> and at most a quarter full.</summary>
    public readonly bool CanShrink(int keptCapacity) => Capacity > keptCapacity && Count <= Capacity / 4;

    public void Shrink(int keptCapacity)
    {
        if (CanShrink(keptCapacity))
            Resize(Math.Max(Count, keptCapacity));
    }

    /// <summary>The <see cref="StorageBytes"/> of the smallest ring for so many entries.</summary>
    public static long StorageFor(int count) =>
        (int)BitOperations.RoundUpToPowerOf2((uint)count) is var capacity and not 0
            ? HeapSize.OfArray<LogEntry>(capacity) + HeapSize.OfArray<EntryMark>(capacity)
            : 0;

    public void ShrinkToFit()
    {
        if (StorageFor(Count) < StorageBytes)
            Resize(Count);
    }

    /// <summary>The entries from first up to end, or up to where the array wraps.</summary>
    public readonly Span<LogEntry> Run(long first, long end)
    {
        int start = (int)(first & (Capacity - 1));
        return _entries.AsSpan(start, (int)Math.Min(end - first, Capacity - start));
    }

    // If an allocation fails, nothing has changed.
    private void Resize(int count)
    {
        EntryRing old = this;
        uint capacity = BitOperations.RoundUpToPowerOf2((uint)count);
        (_entries, _marks) = count == 0 ? ([], []) : (new LogEntry[capacity], new EntryMark[capacity]);
        for (long index = First; index < End; )
        {
            Span<LogEntry> run = old.Run(index, End);
            Stage(run);
            index += run.Length;
        }

        for (long index = First; index < End; index++)
            MarkOf(index) = old.MarkOf(index);
    }
}
