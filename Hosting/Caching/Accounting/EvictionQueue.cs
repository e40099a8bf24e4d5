namespace MemTrace.Hosting;

/// <summary>The entries of one priority, oldest first. It never allocates. Not thread-safe.</summary>
/// <remarks>
/// This is the second-chance algorithm. A read does not touch the queue, because the real cache notes its time anyway.
/// An entry that reaches the head and has been read goes to the tail.
/// </remarks>
internal sealed class EvictionQueue(IEntryAccess access)
{
    // If all entries were read, one search would visit them all. It settles for the least recently used of so many.
    private const int MaxSecondChances = 64;

    // A prime, so that the round steps of a coarse clock give different stamps.
    private const int StampModulus = 65_521;

    // To unlink an entry writes to two others that are rarely in the processor's cache. In a batch, these misses overlap.
    private readonly List<TracedEntry> _discarded = new(capacity: 32);
    private TracedEntry? _oldest;
    private TracedEntry? _newest;

    public void Add(TracedEntry entry)
    {
        entry.UseStamp = StampOf(LastUseOf(entry));
        entry.Older = _newest;
        _newest?.Newer = entry;
        _newest = entry;
        _oldest ??= entry;
    }

    public void Remove(TracedEntry entry)
    {
        entry.Older?.Newer = entry.Newer;
        entry.Newer?.Older = entry.Older;
        if (entry == _oldest)
            _oldest = entry.Newer;
        if (entry == _newest)
            _newest = entry.Older;
        entry.Older = entry.Newer = null;
    }

    /// <summary>Like <see cref="Remove"/>, but faster. The entry must never be added to a queue again.</summary>
    public void Discard(TracedEntry entry)
    {
        _discarded.Add(entry);
        if (_discarded.Count == _discarded.Capacity)
            RemoveDiscarded();
    }

    /// <summary>Chooses the entry to evict, and leaves it in the queue. Null if the queue is empty.</summary>
    public TracedEntry? ChooseVictim()
    {
        RemoveDiscarded();
        (TracedEntry? Entry, long UsedAt) coldest = (null, long.MaxValue);
        TracedEntry? last = _newest;
        for (int chances = 0; chances < MaxSecondChances && _oldest is { } entry; chances++)
        {
            long usedAt = LastUseOf(entry);
            if (StampOf(usedAt) == entry.UseStamp)
                return entry;

            if (usedAt < coldest.UsedAt)
                coldest = (entry, usedAt);
            Remove(entry);
            Add(entry);
            if (entry == last)
                break;
        }

        return coldest.Entry;
    }

    private void RemoveDiscarded()
    {
        foreach (TracedEntry entry in _discarded)
            Remove(entry);
        _discarded.Clear();
    }

    private static ushort StampOf(long usedAt) => (ushort)(usedAt % StampModulus);

    private long LastUseOf(TracedEntry entry) => access.LastUsedAt(entry.Entry!) ?? 0;
}
