namespace MemTrace;

/// <summary>
/// Evicted bytes that a usage source still shows because the garbage collector has not freed them. Not thread-safe.
/// </summary>
/// <remarks>
/// Until any collection runs, they are certainly still there. After a full collection, they are gone. In between, nobody
/// knows: subtracting them could admit too much, and ignoring them could evict too much. So they then count as used, and
/// eviction waits for a full collection.
/// </remarks>
internal sealed class UncollectedBytes(IMemoryUsageSource source, bool requestsCollections)
{
    private readonly CollectionSchedule _schedule = new();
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

    /// <summary>The number of the last full collection that has ended.</summary>
    public static long LastFullCollection =>
        Math.Max(GC.GetGCMemoryInfo(GCKind.Background).Index, GC.GetGCMemoryInfo(GCKind.FullBlocking).Index);

    public void Add(long evictedBytes)
    {
        if (source.ShowsFreedBytesAtOnce)
            return;

        Update();
        _certain += evictedBytes;
        CachedBytes -= evictedBytes;
        _schedule.NoteDropped(evictedBytes);
        _evictedAfter = GC.CollectionCount(0);
    }

    /// <summary>Tells what the caches hold now. What their owners have dropped is garbage too.</summary>
    public void NoteCached(long bytes)
    {
        _schedule.NoteDropped(Math.Max(0, CachedBytes - bytes));
        CachedBytes = bytes;
    }

    /// <inheritdoc cref="CollectionSchedule.NoteRelief"/>
    public void NoteRelief() => _schedule.NoteRelief();

    /// <summary>The evicted bytes that may be uncollected, as long as it is worth waiting to find out. Otherwise zero.</summary>
    /// <param name="excessBytes">How far usage is above the high mark.</param>
    public long AwaitCollection(long excessBytes)
    {
        Update();
        long doubtful = _doubtful;
        return doubtful != 0 && (!requestsCollections || RequestCollection(excessBytes)) ? doubtful : 0;
    }

    /// <summary>Starts a full collection, if it could lower the reading and one is due.</summary>
    /// <param name="excessBytes">How far usage is above the high mark.</param>
    /// <returns>Whether a requested collection has just run or is running.</returns>
    public bool RequestCollection(long excessBytes)
    {
        if (source.ShowsFreedBytesAtOnce || !requestsCollections)
            return false;

        long heap = HeapUsage.ReadBytes();
        if (!_schedule.TryRequest(Environment.TickCount64, heap, excessBytes))
            return LastFullCollection <= _requestedAfter;

        _requestedAfter = GC.CollectionCount(0);

        // The operating system also counts free memory that the collector keeps. Only a blocking collection returns that
        // at once, so it is used only if most of the heap is free, when there is little to mark and move.
        long free = GC.GetGCMemoryInfo().TotalCommittedBytes - heap;
        if (source is ProcessMemoryUsage or CgroupMemoryUsage && free > excessBytes && free > heap)
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        else
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
        return true;
    }

    private void Update()
    {
        if (_certain + _doubtful == 0 || GC.CollectionCount(0) == _evictedAfter)
            return;

        _doubtful = LastFullCollection > _evictedAfter ? 0 : _doubtful + _certain;
        _certain = 0;
    }
}
