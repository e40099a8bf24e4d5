using System.Runtime.InteropServices;

namespace MemTrace.Hosting;

/// <summary>Finds expired entries without a visit to the others. Times are UTC ticks. Not thread-safe.</summary>
/// <remarks>A min-heap by deadline. A read moves a sliding deadline unseen, so the top is checked before it is believed.</remarks>
internal sealed class ExpiryHeap(EntryTable table)
{
    private const int Arity = 4;

    // One array would double when memory is short, and would never shrink.
    private const int PageLength = 256;

    private readonly List<Slot[]> _pages = [];
    private int _count;

    private int FreeSlots => _pages.Count * PageLength - _count;

    private ref Slot this[int index] => ref _pages[index / PageLength][index % PageLength];

    /// <summary>Allocates what the next <see cref="Add"/> needs, so that it cannot fail in the middle of a change.</summary>
    public void EnsureRoom()
    {
        if (FreeSlots == 0)
            _pages.Add(new Slot[PageLength]);
    }

    public void Add(TracedEntry entry)
    {
        if (entry.Deadline is not TracedEntry.NoDeadline and long deadline)
            Sift(new Slot(entry.Row, deadline), _count++);
    }

    public void Remove(TracedEntry entry)
    {
        if (_count == 0)
            return;

        ref int index = ref table.LinksAt(entry.Row).ExpiryIndex;
        if (index == EntryTable.None)
            return;

        Slot last = this[--_count];
        if (last.Row != entry.Row)
            Sift(last, index);
        index = EntryTable.None;
        if (FreeSlots == 2 * PageLength)
            _pages.RemoveAt(_pages.Count - 1);
    }

    /// <summary>Finds an expired entry, and leaves it in the heap. It gives up after so many deadlines that have moved.</summary>
    public TracedEntry? FindExpired(long now, int maxRenewals)
    {
        for (int renewals = 0; renewals < maxRenewals && _count > 0 && this[0].Deadline <= now; renewals++)
        {
            TracedEntry entry = table.EntryAt(this[0].Row);
            long deadline = entry.Deadline;
            if (deadline <= now)
                return entry;
            Sift(new Slot(entry.Row, deadline), 0);
        }

        return null;
    }

    // Moves the hole up or down until the slot belongs there.
    private void Sift(Slot slot, int hole)
    {
        while (hole > 0 && (hole - 1) / Arity is var parent && this[parent].Deadline > slot.Deadline)
        {
            Put(this[parent], hole);
            hole = parent;
        }

        while (EarliestChild(hole) is { } child && this[child].Deadline < slot.Deadline)
        {
            Put(this[child], hole);
            hole = child;
        }

        Put(slot, hole);
    }

    private int? EarliestChild(int parent)
    {
        int first = Arity * parent + 1;
        int earliest = first;
        for (int child = first + 1; child < Math.Min(first + Arity, _count); child++)
        {
            if (this[child].Deadline < this[earliest].Deadline)
                earliest = child;
        }

        return first < _count ? earliest : null;
    }

    private void Put(Slot slot, int index) => (this[index], table.LinksAt(slot.Row).ExpiryIndex) = (slot, index);

    [StructLayout(LayoutKind.Sequential, Pack = sizeof(int))]
    private readonly record struct Slot(int Row, long Deadline);
}
