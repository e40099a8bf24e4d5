namespace MemTrace;

/// <summary>
/// Evicted bytes that a usage source still shows because the garbage collector has not freed them. Not thread-safe.
/// </summary>
/// <remarks>
/// Until any collection runs, they are certainly still there. After a full collection, they are gone. In between, nobody
/// knows: subtracting them could admit too much, and ignoring them could evict too much. So they then count as used, and
/// eviction waits for a full collection.
/// </remarks>
internal sealed class UncollectedBytes(IMemoryUsageSource source, FullCollections collections)
{
    private long _certain;
    private long _doubtful;

    // Collections are numbered from one. These are the numbers of the last one before an eviction, and before a request.
    private long _evictedAfter;
    private long _requestedAfter = -1;

    /// <summary>What the caches held at the last check, less what was evicted since.</summary>
    public long CachedBytes { get; private set; }

    /// <summary>The bytes that were evicted since the last collection of any kind.</summary>
    public long Certain
    {
        get
        {
            Update();
            return _certain;
        }
    }

    public void Add(long evictedBytes)
    {
        if (source.ShowsFreedBytesAtOnce)
            return;

        Update();
        _certain += evictedBytes;
        CachedBytes -= evictedBytes;
        collections.NoteDropped(evictedBytes);
        _evictedAfter = GC.CollectionCount(0);
    }

    /// <summary>Tells what the caches hold now. What their owners have dropped is garbage too.</summary>
    public void NoteCached(long bytes)
    {
        collections.NoteDropped(Math.Max(0, CachedBytes - bytes));
        CachedBytes = bytes;
    }

    /// <summary>The evicted bytes that may be uncollected, as long as it is worth waiting to find out. Otherwise zero.</summary>
    /// <param name="excessBytes">How far usage is above the high mark.</param>
    public long AwaitCollection(long excessBytes)
    {
        Update();
        long doubtful = _doubtful;
        return doubtful != 0 && (!collections.AreAllowed || RequestCollection(excessBytes)) ? doubtful : 0;
    }

    /// <summary>Starts a full collection, if it could lower the reading and one is due.</summary>
    /// <param name="excessBytes">How far usage is above the high mark.</param>
    /// <returns>Whether a requested collection has just run or is running.</returns>
    public bool RequestCollection(long excessBytes)
    {
        if (source.ShowsFreedBytesAtOnce || !collections.AreAllowed)
            return false;

        long heap = HeapUsage.ReadBytes();
        if (!collections.TryRequest(CollectionReason.DroppedBytes, heap, excessBytes))
            return FullCollections.LastEnded <= _requestedAfter;

        // The operating system also counts free memory that the collector keeps. Only a blocking collection returns that
        // at once, so it is used only if most of the heap is free, when there is little to mark and move.
        long free = GC.GetGCMemoryInfo().TotalCommittedBytes - heap;
        bool isHighForFreeBytes = source is ProcessMemoryUsage or CgroupMemoryUsage && free > excessBytes;
        _requestedAfter = FullCollections.Start(returnsMemory: isHighForFreeBytes && free > heap);
        return true;
    }

    private void Update()
    {
        if (_certain + _doubtful == 0 || GC.CollectionCount(0) == _evictedAfter)
            return;

        _doubtful = FullCollections.LastEnded > _evictedAfter ? 0 : _doubtful + _certain;
        _certain = 0;
    }
}
