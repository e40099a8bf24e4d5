namespace MemTrace.Hosting;

/// <summary>Asks the runtime about the memory of the whole process. Tests replace it. Thread-safe.</summary>
internal class ProcessProbe
{
    private readonly Lock _lock = new();
    private ProcessFigures _last;

    public virtual ProcessFigures Read()
    {
        long heap = new GarbageCollectorMemoryUsage().Read().UsedBytes;
        long managed = Math.Max(heap, GC.GetGCMemoryInfo().TotalCommittedBytes);
        GCMemoryInfo full = FullCollections.Last;
        ProcessFigures now = new(
            full.Index,
            LiveBytes: full.Index == 0 ? heap : FullCollections.SurvivingBytesOf(full),
            heap,
            managed,
            NativeBytes: Math.Max(0, Environment.WorkingSet - managed)
        );
        lock (_lock)
            return _last = now.After(_last);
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
)
{
    /// <summary>The collector stops counting free memory before it returns that. A native rise that matches its fall is still its own.</summary>
    public ProcessFigures After(ProcessFigures last)
    {
        long unreturned = Math.Max(0, Math.Min(last.ManagedBytes - ManagedBytes, NativeBytes - last.NativeBytes));
        return this with { ManagedBytes = ManagedBytes + unreturned, NativeBytes = NativeBytes - unreturned };
    }
}
