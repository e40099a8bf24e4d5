namespace MemTrace;

/// <summary>
/// Counts the whole arrays of <see cref="PayloadPolicy.Own"/> without the table of buffers. Used only inside the cache's
/// gate. It allocates nothing.
/// </summary>
/// <remarks>
/// While its entry is cached, such an array is found by the entry's index, and the entry's mark counts the reported copies
/// that hold it. When a held entry leaves the cache, these copies move to the table, which tracks dangling payload. A copy
/// moves at most once. Each array is subtracted where it was added, so a broken promise leaves nothing behind.
/// </remarks>
internal sealed class OwnedArrays(CacheCharges charges, PayloadLedger table)
{
    // The copies that hold their entries by index, in the order of their reports.
    private CopyAccount? _oldest;
    private CopyAccount? _newest;

    /// <summary>Whether the ring has this entry's arrays at its index, and they are not in the table.</summary>
    public static bool Owns(in EntryRing ring, in LogEntry entry) =>
        ring.Contains(entry.Index) && ring.MarkOf(entry.Index).IsOwned && ring[entry.Index].HasSameBuffers(entry);

    /// <summary>Charges entries that have just entered the ring.</summary>
    public void Add(in EntryRing ring, ReadOnlySpan<LogEntry> entries)
    {
        long bytes = 0;
        foreach (ref readonly LogEntry entry in entries)
        {
            if (entry.IsWhole)
            {
                bytes += entry.WholeBytes;
                ring.MarkOf(entry.Index) = EntryMark.Owned;
            }
            else
            {
                ring.MarkOf(entry.Index) = table.AddToCache(entry, isPooled: false);
            }
        }

        charges.Home.Add(MemoryPart.Resident, bytes);
    }

    /// <summary>Takes out entries that are about to leave the ring.</summary>
    /// <returns>The bytes that left the trace.</returns>
    public long Remove(in EntryRing ring, ReadOnlySpan<LogEntry> entries)
    {
        (long owned, long other) = (0, 0);
        foreach (ref readonly LogEntry entry in entries)
        {
            ref EntryMark mark = ref ring.MarkOf(entry.Index);
            if (mark is { IsOwned: true, Holders: > 0 })
                MoveCopiesToTable(ring);

            if (mark.IsOwned)
                owned += entry.WholeBytes;
            else
                other += table.RemoveFromCache(entry, mark);
        }

        charges.Home.Add(MemoryPart.Resident, -owned);
        return owned + other;
    }

    /// <summary>Whether a copy can hold all of these entries by index.</summary>
    public static bool OwnsAll(in EntryRing ring, ReadOnlySpan<LogEntry> entries)
    {
        foreach (ref readonly LogEntry entry in entries)
        {
            if (!Owns(ring, entry))
                return false;
        }

        return true;
    }

    /// <summary>Records that a copy, which has just been reported, holds owned entries.</summary>
    /// <param name="ring">The cache's entries.</param>
    /// <param name="copy">The copy, with room in the table for its buffers.</param>
    public void Hold(in EntryRing ring, CopyAccount copy)
    {
        long bytes = 0;
        for (long index = copy.FirstIndex; index < copy.EndIndex; index++)
        {
            if (ring.MarkOf(index).Holders++ == 0)
                bytes += ring[index].WholeBytes;
        }

        charges.Home.Move(MemoryPart.Resident, MemoryPart.Shared, bytes);
        table.KeptRoom += copy.Buffers;
        (copy.HoldsByIndex, copy.OlderByIndex) = (true, _newest);
        if (_newest is null)
            _oldest = copy;
        else
            _newest.NewerByIndex = copy;
        _newest = copy;
    }

    public void Release(in EntryRing ring, CopyAccount copy)
    {
        long bytes = 0;
        for (long index = copy.FirstIndex; index < copy.EndIndex; index++)
        {
            if (--ring.MarkOf(index).Holders == 0)
                bytes += ring[index].WholeBytes;
        }

        charges.Home.Move(MemoryPart.Shared, MemoryPart.Resident, bytes);
        Unlink(copy);
    }

    /// <summary>Prepares for a copy that holds these entries in the table, so that no array is counted in both ways.</summary>
    public void MoveToTable(in EntryRing ring, ReadOnlySpan<LogEntry> entries)
    {
        foreach (ref readonly LogEntry entry in entries)
        {
            if (Owns(ring, entry) && ring.MarkOf(entry.Index).Holders > 0)
                MoveCopiesToTable(ring);
            MoveToTable(ring, entry);
        }
    }

    /// <summary>All copies move, because they may share entries. Their order decides who pays for dangling payload.</summary>
    public void MoveCopiesToTable(in EntryRing ring)
    {
        while (_oldest is { } copy)
        {
            Unlink(copy);
            foreach (ref readonly LogEntry entry in copy.Copy!.Span)
                MoveToTable(ring, entry);
            table.Hold(copy, ring);
        }
    }

    private void MoveToTable(in EntryRing ring, in LogEntry entry)
    {
        if (!Owns(ring, entry))
            return;

        ref EntryMark mark = ref ring.MarkOf(entry.Index);
        ref readonly LogEntry cached = ref ring[entry.Index];
        charges.Home.Add(mark.Holders == 0 ? MemoryPart.Resident : MemoryPart.Shared, -cached.WholeBytes);
        mark = table.AddToCache(cached, isPooled: false);
    }

    private void Unlink(CopyAccount copy)
    {
        (CopyAccount? older, CopyAccount? newer) = (copy.OlderByIndex, copy.NewerByIndex);
        if (older is null)
            _oldest = newer;
        else
            older.NewerByIndex = newer;

        if (newer is null)
            _newest = older;
        else
            newer.OlderByIndex = older;

        (copy.HoldsByIndex, copy.OlderByIndex, copy.NewerByIndex) = (false, null, null);
        table.KeptRoom -= copy.Buffers;
    }
}
