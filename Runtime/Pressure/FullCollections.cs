namespace MemTrace;

/// <summary>Decides when one <see cref="MemoryPressure"/> may start a full garbage collection, and starts it.</summary>
/// <remarks>
/// Each reason has its own pauses. A collection that has found no garbage must not delay the one that frees the bytes which
/// are evicted next. Only the static members are thread-safe.
/// </remarks>
/// <param name="areAllowed">The option <see cref="MemoryPressureOptions.RequestsCollections"/>.</param>
/// <param name="clock">The time in milliseconds.</param>
internal sealed class FullCollections(bool areAllowed, Func<long> clock)
{
    private readonly CollectionSchedule[] _schedules = Array.ConvertAll(
        Enum.GetValues<CollectionReason>(),
        static _ => new CollectionSchedule()
    );

    /// <summary>The number of the last full collection that has ended. Collections of all kinds are numbered from one.</summary>
    public static long LastEnded => Last.Index;

    /// <summary>The bytes that this collection has left.</summary>
    public static long SurvivingBytes => SurvivingBytesOf(Last);

    public bool AreAllowed => areAllowed;

    /// <summary>The time in milliseconds.</summary>
    public long Now => clock();

    /// <summary>The last full collection that has ended. Its index is zero if there is none.</summary>
    public static GCMemoryInfo Last
    {
        get
        {
            GCMemoryInfo background = GC.GetGCMemoryInfo(GCKind.Background);
            GCMemoryInfo blocking = GC.GetGCMemoryInfo(GCKind.FullBlocking);
            return background.Index > blocking.Index && HeapUsage.HasEnded(background) ? background : blocking;
        }
    }

    /// <summary>Beside a writer, a background collection can report more promoted bytes than the heap has.</summary>
    public static long SurvivingBytesOf(GCMemoryInfo collection) =>
        collection.Concurrent
            ? Math.Min(collection.PromotedBytes, HeapUsage.LeftBy(collection))
            : collection.PromotedBytes;

    /// <summary>Starts a collection that <see cref="TryRequest"/> has granted.</summary>
    /// <param name="returnsMemory">
    /// Whether to block, compact, and return free memory to the operating system. Otherwise it runs in the background.
    /// </param>
    /// <returns>The number of the collection before it. It has ended once <see cref="LastEnded"/> is higher.</returns>
    public static long Start(bool returnsMemory = false)
    {
        long before = GC.CollectionCount(0);
        if (returnsMemory)
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        else
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
        return before;
    }

    /// <summary>Whether a collection is allowed and due. If so, it counts as requested.</summary>
    /// <param name="reason">What it is for.</param>
    /// <param name="heapBytes">The size of the heap.</param>
    /// <param name="excessBytes">How far usage is above its mark.</param>
    public bool TryRequest(CollectionReason reason, long heapBytes, long excessBytes) =>
        areAllowed && _schedules[(int)reason].TryRequest(Now, heapBytes, excessBytes);

    /// <summary>The next collection for this reason is likely to help, so its pause is the shortest.</summary>
    public void NoteRelief(CollectionReason reason) => _schedules[(int)reason].NoteRelief();

    /// <inheritdoc cref="CollectionSchedule.NoteDropped"/>
    public void NoteDropped(long bytes) => _schedules[(int)CollectionReason.DroppedBytes].NoteDropped(bytes);
}
