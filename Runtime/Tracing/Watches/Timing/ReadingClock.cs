namespace MemTrace;

/// <summary>The figures that set the pace of readings.</summary>
/// <param name="Timers">The timers and the elapsed time.</param>
/// <param name="ReadWork">Reads how long the calling thread has worked. Only differences have a meaning.</param>
/// <param name="Heap">The heap.</param>
internal sealed record ReadingClock(TimeProvider Timers, Func<TimeSpan> ReadWork, IHeap Heap)
{
    public static ReadingClock System { get; } = new(TimeProvider.System, ThreadTime.Read, ManagedHeap.Instance);
}
