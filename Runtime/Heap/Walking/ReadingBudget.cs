namespace MemTrace;

/// <summary>The memory that one reading may cost: a tenth of the live heap and 16 MB, or half of the room that is left. Only the reading's thread may use it.</summary>
/// <remarks>
/// A reading costs what it allocates, and what it keeps alive after the program has dropped it. Its marks keep nothing. Its
/// stack and the values of its fields do, and no walk can see whether the program still has those. But such objects survive
/// collections beside their replacements. So all growth of the surviving heap is charged, up to what the walk can hold.
/// </remarks>
internal sealed class ReadingBudget : IDisposable
{
    private const long FixedBytes = 16_000_000;
    private const int ShareOfHeap = 10;
    private const int ShareOfHeapForMarks = 50;

    private static long s_scratchBytes;

    private readonly long _liveBytes;
    private readonly long _lastReadBytes;
    private readonly long _halfOfRoom;
    private readonly long _allocatedAtStart = GC.GetAllocatedBytesForCurrentThread();
    private long _excusedBytes;

    // Its part of the sum for all readings.
    private long _scratchBytes;

    // What the heap would have without any growth, and what the last collection has left beyond that.
    private long _baseBytes;
    private long _growthBytes;
    private int _collections = GC.CollectionCount(0);

    /// <param name="lastReadBytes">What the last reading has found. This one may hold as much before it has seen it.</param>
    /// <param name="roomBytes">The memory that the process has left.</param>
    public ReadingBudget(long lastReadBytes, long roomBytes)
    {
        GCMemoryInfo last = GC.GetGCMemoryInfo();
        _baseBytes = HeapUsage.ReadBytes(last);
        (_lastReadBytes, _halfOfRoom) = (lastReadBytes, roomBytes / 2);

        // Only a full collection tells the live bytes. The heap does not grow to four times those without another.
        _liveBytes = Math.Clamp(FullCollections.SurvivingBytes, HeapUsage.LeftBy(last) / 4, HeapUsage.LeftBy(last));
    }

    /// <summary>What the readings that have not ended have allocated for their tables. Any thread may read it.</summary>
    public static long ScratchBytesOfAll => Volatile.Read(ref s_scratchBytes);

    /// <summary>How many objects may be marked by identity.</summary>
    public int MaxByIdentity =>
        int.CreateSaturating(
            Math.Min(FixedBytes / 2 + _liveBytes / ShareOfHeapForMarks, _halfOfRoom / 2) / IdentityMarks.BytesPerObject
        );

    /// <summary>Leaves out what was allocated to describe a type, which happens once in a process, or to list the owners of registrations.</summary>
    public void Excuse(long allocatedBytes) => _excusedBytes += allocatedBytes;

    /// <summary>Leaves out what was allocated before the first object: by the user's functions, and for each registration.</summary>
    public void ExcuseAllSoFar() => _excusedBytes = GC.GetAllocatedBytesForCurrentThread() - _allocatedAtStart;

    /// <summary>Returns why the reading must give up, as a sentence, or null.</summary>
    /// <param name="seenBytes">The bytes of the objects that it has reached.</param>
    public string? FindExcess(long seenBytes)
    {
        if (GC.CollectionCount(0) != _collections)
            NoteCollection();

        long allocated = GC.GetAllocatedBytesForCurrentThread() - _allocatedAtStart;
        long scratch = allocated - _excusedBytes;
        PublishScratch(scratch);
        long kept = Math.Clamp(_growthBytes - allocated, 0, Math.Max(_lastReadBytes, seenBytes));
        if (scratch + kept > _halfOfRoom)
            return "The reading gave up, because it needed more than half of the memory that is left.";
        if (scratch + kept <= FixedBytes + Math.Max(_liveBytes, seenBytes) / ShareOfHeap)
            return null;

        return kept > scratch
            ? "The reading gave up, because the heap grew too fast. It might have kept dropped objects alive."
            : "The reading gave up, because it needed more than a tenth of the live heap.";
    }

    public void Dispose() => PublishScratch(0);

    private void PublishScratch(long bytes)
    {
        Interlocked.Add(ref s_scratchBytes, bytes - _scratchBytes);
        _scratchBytes = bytes;
    }

    private void NoteCollection()
    {
        _collections = GC.CollectionCount(0);
        GCMemoryInfo last = GC.GetGCMemoryInfo();
        if (!HeapUsage.HasEnded(last))
            return;

        // Old garbage that a full collection frees must not make up for growth.
        if (last.Generation == GC.MaxGeneration)
            _baseBytes = Math.Min(_baseBytes, HeapUsage.LeftBy(last) - _growthBytes);
        _growthBytes = Math.Max(0, HeapUsage.LeftBy(last) - _baseBytes);
    }
}
