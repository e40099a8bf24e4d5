using System.Runtime;

namespace MemTrace.Hosting;

/// <summary>Asks the runtime about the memory of the whole process. Tests replace it. Thread-safe.</summary>
internal class ProcessProbe
{
    private static readonly TimeSpan s_maxWait = TimeSpan.FromSeconds(10);

    public virtual ProcessFigures Read()
    {
        long heap = new GarbageCollectorMemoryUsage().Read().UsedBytes;
        long managed = Math.Max(heap, GC.GetGCMemoryInfo().TotalCommittedBytes);
        GCMemoryInfo full = FullCollections.Last;
        return new(
            full.Index,
            LiveBytes: full.Index == 0 ? heap : FullCollections.SurvivingBytesOf(full),
            heap,
            managed,
            NativeBytes: Math.Max(0, Environment.WorkingSet - managed)
        );
    }

    /// <summary>Runs a full collection, in the background if the collector can, and waits for its end.</summary>
    /// <returns>False if it would end a region without collections, or takes too long.</returns>
    public virtual bool TryCollect()
    {
        if (GCSettings.LatencyMode == GCLatencyMode.NoGCRegion)
            return false;

        long before = FullCollections.LastEnded;
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
        return SpinWait.SpinUntil(() => FullCollections.LastEnded > before, s_maxWait);
    }
}

/// <param name="Collection">The number of the last full collection, or zero.</param>
/// <param name="LiveBytes">What that has left. Without one, it is the whole heap.</param>
/// <param name="HeapBytes">The objects on the managed heap now, with garbage.</param>
/// <param name="ManagedBytes">Those, with the free space that the collector keeps.</param>
/// <param name="NativeBytes">The rest of the working set.</param>
internal readonly record struct ProcessFigures(
    long Collection,
    long LiveBytes,
    long HeapBytes,
    long ManagedBytes,
    long NativeBytes
);
