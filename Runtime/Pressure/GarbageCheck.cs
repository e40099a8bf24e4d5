namespace MemTrace;

/// <summary>Finds out whether high usage is only garbage, before caches are evicted for it. Not thread-safe.</summary>
/// <remarks>
/// Only a full collection can tell. It runs in the background while the check waits. If it has ended the pressure, the
/// checks until the next one is due take new bytes for garbage too, unless the caches or a later collection account for them.
/// That is a guess, so it ends halfway between the high mark and the limit.
/// </remarks>
/// <param name="readUsage">Reads the measure that decides.</param>
/// <param name="options">The marks.</param>
/// <param name="collections">Grants the collections.</param>
internal sealed class GarbageCheck(
    Func<MemoryMeasure> readUsage,
    MemoryPressureOptions options,
    FullCollections collections
)
{
    private const int MaxWaitMilliseconds = 2000;
    private const int PollMilliseconds = 5;

    // The live bytes outside of the caches. Null unless the last requested collection has ended the pressure.
    private long? _otherLiveBytes;

    private static long HeapBytes => HeapUsage.ReadBytes();

    /// <summary>Whether usage without garbage is below the near-high mark. If it collects, it reads the usage anew.</summary>
    /// <remarks>With the high mark, a heap that stays just below it would be collected over and over.</remarks>
    public bool IsOnlyGarbage(ref MemoryMeasure usage, long cachedBytes)
    {
        bool showsGarbage =
            usage.Kind is MemoryMeasureKind.Heap or MemoryMeasureKind.Process or MemoryMeasureKind.Container;
        if (!showsGarbage || !collections.AreAllowed || cachedBytes <= 0)
            return false;

        long heap = HeapBytes;
        bool mayHaveMuchGarbage = heap - cachedBytes > (options.HighMark - options.NearHighMark) * usage.LimitBytes;
        if (!mayHaveMuchGarbage)
            return false;

        if (!collections.TryRequest(CollectionReason.Garbage, heap, ExcessOf(usage)))
            return !IsNearLimit(usage) && PresumedGarbage(heap, cachedBytes) > ExcessOf(usage);

        Collect(usage, heap);
        usage = readUsage();
        bool isRelieved = ExcessOf(usage) < 0;
        _otherLiveBytes = isRelieved ? FullCollections.SurvivingBytes - cachedBytes : null;
        if (isRelieved)
            collections.NoteRelief(CollectionReason.Garbage);
        return isRelieved;
    }

    private bool IsNearLimit(MemoryMeasure usage) => usage.Fullness >= (1 + options.HighMark) / 2;

    private long? PresumedGarbage(long heap, long cachedBytes) =>
        _otherLiveBytes is { } other ? heap - Math.Max(other + cachedBytes, FullCollections.SurvivingBytes) : null;

    private long ExcessOf(MemoryMeasure usage) => usage.UsedBytes - (long)(options.NearHighMark * usage.LimitBytes);

    private void Collect(MemoryMeasure usage, long heapBefore)
    {
        long requestedAfter = FullCollections.Start();

        // Writers go on meanwhile. They may use half of the room above the high mark before the eviction must begin.
        double maxHeap = heapBefore + (1 - options.HighMark) / 2 * usage.LimitBytes;
        long deadline = collections.Now + MaxWaitMilliseconds;
        while (FullCollections.LastEnded <= requestedAfter && HeapBytes <= maxHeap && collections.Now < deadline)
            Thread.Sleep(PollMilliseconds);

        // The operating system counts freed memory until the collector returns it, which only a blocking collection does at once.
        // Its pause grows with the live bytes, so with many of them an eviction does less harm.
        MemoryMeasure after = readUsage();
        (long live, long excess) = (HeapBytes, ExcessOf(after));
        long freed = heapBefore - live;
        bool isHighForFreedBytes = after.Kind != MemoryMeasureKind.Heap && excess >= 0 && freed > excess;
        if (isHighForFreedBytes && freed > live)
            FullCollections.Start(returnsMemory: true);
    }
}
