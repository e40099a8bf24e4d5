namespace MemTrace.Hosting;

/// <summary>Counts what one request allocates, on each thread while that works for it. Thread-safe.</summary>
internal sealed class AllocationMeter
{
    private static readonly AsyncLocal<AllocationMeter?> s_current = new(Switch);

    // What this thread had allocated when it began to work for the current meter.
    [ThreadStatic]
    private static long t_switchedAt;

    private readonly IHeap _heap;
    private long _bytes;
    private volatile bool _hasFailed;

    private AllocationMeter(IHeap heap) => _heap = heap;

    /// <summary>Call it in an async method, which keeps the meter from its caller.</summary>
    public static AllocationMeter Start(IHeap heap) => s_current.Value = new(heap);

    /// <summary>Notes that the request of this thread, if it has one, has run out of memory.</summary>
    public static void NoteFailure() => s_current.Value?._hasFailed = true;

    /// <summary>Call it in the method that has started it. It allocates nothing.</summary>
    public RequestCost Stop() => new(Volatile.Read(ref _bytes) + _heap.AllocatedByThread - t_switchedAt, _hasFailed);

    private static void Switch(AsyncLocalValueChangedArgs<AllocationMeter?> change)
    {
        try
        {
            if (change.PreviousValue is { } previous)
                Interlocked.Add(ref previous._bytes, previous._heap.AllocatedByThread - t_switchedAt);
            if (change.CurrentValue is { } current)
                t_switchedAt = current._heap.AllocatedByThread;
        }
        catch (OutOfMemoryException)
        {
            // A thread allocates its static fields at their first use, and an exception from here would end the process.
        }
    }
}
