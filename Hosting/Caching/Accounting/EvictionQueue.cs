namespace MemTrace.Hosting;

/// <summary>The entries of one priority, oldest first. It never allocates. Not thread-safe.</summary>
/// <remarks>
/// This is the second-chance algorithm. A read does not touch the queue, and only sets a flag in its entry.
/// An entry that reaches the head and has been read goes to the tail.
/// </remarks>
internal sealed class EvictionQueue(EntryTable table)
{
    // If all entries were read, one search would visit them all. It settles for the least recently used of so many.
    private const int MaxSecondChances = 64;

    // To unlink a row writes to two others that are rarely in the processor's cache. In a batch, these misses overlap.
    private readonly List<int> _removed = new(capacity: 32);
    private int _oldest = EntryTable.None;
    private int _newest = EntryTable.None;

    public void Add(TracedEntry entry)
    {
        entry.WasRead = false;
        Link(_newest, entry.Row);
        Link(entry.Row, EntryTable.None);
    }

    /// <summary>Removes an entry, and frees its row now or later.</summary>
    public void Remove(TracedEntry entry)
    {
        _removed.Add(entry.Row);
        if (_removed.Count == _removed.Capacity)
            FreeRemoved();
    }

    /// <summary>Chooses the entry to evict, and leaves it in the queue. Null if the queue is empty.</summary>
    public TracedEntry? ChooseVictim()
    {
        FreeRemoved();
        (TracedEntry? Entry, long UsedAt) coldest = (null, long.MaxValue);
        int last = _newest;
        for (int chances = 0; chances < MaxSecondChances && _oldest != EntryTable.None; chances++)
        {
            TracedEntry entry = table.EntryAt(_oldest);
            if (!entry.WasRead)
                return entry;

            if (entry.LastSeenAt < coldest.UsedAt)
                coldest = (entry, entry.LastSeenAt);
            Unlink(entry.Row);
            Add(entry);
            if (entry.Row == last)
                break;
        }

        return coldest.Entry;
    }

    private void FreeRemoved()
    {
        foreach (int row in _removed)
        {
            Unlink(row);
            table.Free(row);
        }

        _removed.Clear();
    }

    private void Unlink(int row)
    {
        EntryTable.Links links = table.LinksAt(row);
        Link(links.Older, links.Newer);
    }

    private void Link(int older, int newer)
    {
        if (older == EntryTable.None)
            _oldest = newer;
        else
            table.LinksAt(older).Newer = newer;

        if (newer == EntryTable.None)
            _newest = older;
        else
            table.LinksAt(newer).Older = older;
    }
}
