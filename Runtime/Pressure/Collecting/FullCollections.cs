namespace MemTrace;

/// <summary>The figures of the last full garbage collection. Thread-safe.</summary>
internal static class FullCollections
{
    /// <summary>The number of the last full collection that has ended. Collections of all kinds are numbered from one.</summary>
    public static long LastEnded => Last.Index;

    /// <summary>The bytes that this collection has left.</summary>
    public static long SurvivingBytes => SurvivingBytesOf(Last);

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
}
