using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The figures that set the pace of readings.</summary>
/// <param name="Timers">The timers and the elapsed time.</param>
/// <param name="ReadWork">Reads how long the calling thread has worked. Only differences have a meaning.</param>
/// <param name="Heap">The heap.</param>
internal sealed record ReadingClock(TimeProvider Timers, Func<TimeSpan> ReadWork, IHeap Heap)
{
    // One can walk, one can read gauges beside that, and one can notice that both are held up.
    private const int KeptThreads = 3;

    /// <summary>All trees of the process share its threads.</summary>
    public static ReadingClock System { get; } = new(CreateTimers(), ThreadTime.Read, ManagedHeap.Instance);

    /// <summary>False for a tree that is read only on request.</summary>
    public bool IsTimed { get; init; } = true;

    private static TimeProvider CreateTimers() =>
        RuntimeFeature.IsMultithreadingSupported
            ? new TimerThreads("MemTrace timers", KeptThreads, maxThreads: int.MaxValue)
            : TimeProvider.System;
}
