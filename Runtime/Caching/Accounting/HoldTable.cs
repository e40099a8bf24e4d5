using System.Numerics;

namespace MemTrace;

/// <summary>
/// Which reported copies hold which buffers. The holds of a buffer form a circular list in the order of the reports, and
/// the holds of a copy form a chain. Holds are numbered from one. A mutable struct: keep it in a field.
/// </summary>
internal struct HoldTable()
{
    private Hold[] _holds = [];
    private int _lastHold;
    private int _firstFree;

    public int Count { get; private set; }

    public readonly int Capacity => _holds.Length;

    public readonly long StorageBytes => Capacity == 0 ? 0 : HeapSize.OfArray(_holds);

    /// <summary>Every hold, including free ones, which have no copy.</summary>
    public readonly ReadOnlySpan<Hold> All => _holds.AsSpan(0, _lastHold);

    public readonly ref Hold this[int hold] => ref _holds[hold - 1];

    /// <summary>The <see cref="StorageBytes"/> of the smallest table for so many holds.</summary>
    public static long StorageFor(int count) =>
        count == 0 ? 0 : HeapSize.OfArray<Hold>((int)BitOperations.RoundUpToPowerOf2((uint)count));

    public void EnsureCapacity(int count)
    {
        if (count > Capacity)
            Array.Resize(ref _holds, (int)BitOperations.RoundUpToPowerOf2((uint)count));
    }

    /// <summary>Makes the copy the newest holder of a buffer, unless it already is. There must be room for the hold.</summary>
    /// <param name="copy">The copy.</param>
    /// <param name="slot">The buffer's slot.</param>
    /// <param name="oldest">The buffer's oldest hold, or zero.</param>
    public void Add(CopyAccount copy, int slot, ref int oldest)
    {
        int newest = oldest == 0 ? 0 : this[oldest].Older;
        if (newest != 0 && this[newest].Copy == copy)
            return;

        int hold = _firstFree;
        if (hold != 0)
        {
            _firstFree = this[hold].NextOfCopy;
        }
        else
        {
            hold = ++_lastHold;
        }

        ref Hold added = ref this[hold];
        (added.Copy, added.Slot, added.NextOfCopy) = (copy, slot, copy.FirstHold);
        if (oldest == 0)
        {
            added.Older = added.Newer = oldest = hold;
        }
        else
        {
            (added.Older, added.Newer) = (newest, oldest);
            this[newest].Newer = this[oldest].Older = hold;
        }

        copy.FirstHold = hold;
        Count++;
    }

    /// <summary>Removes the first hold in the copy's chain.</summary>
    /// <param name="copy">The copy.</param>
    /// <param name="oldest">The oldest hold of that hold's buffer.</param>
    public void RemoveFirst(CopyAccount copy, ref int oldest)
    {
        int hold = copy.FirstHold;
        ref Hold removed = ref this[hold];
        if (removed.Newer == hold)
        {
            oldest = 0;
        }
        else
        {
            this[removed.Older].Newer = removed.Newer;
            this[removed.Newer].Older = removed.Older;
            oldest = oldest == hold ? removed.Newer : oldest;
        }

        copy.FirstHold = removed.NextOfCopy;
        (removed.Copy, removed.NextOfCopy) = (null, _firstFree);
        _firstFree = hold;
        Count--;
    }

    /// <param name="Copy">The holder, or null if the hold is free.</param>
    /// <param name="Slot">The buffer's slot.</param>
    /// <param name="NextOfCopy">The copy's next hold, or the next free one.</param>
    public record struct Hold(CopyAccount? Copy, int Slot, int NextOfCopy)
    {
        public int Older { get; set; }

        public int Newer { get; set; }
    }
}
