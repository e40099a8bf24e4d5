namespace MemTrace;

/// <summary>Finds out how much of a core a busy thread gets, whether other processes or other tests take the rest.</summary>
/// <remarks>The thread reads the clock without a break. A gap between two readings is time in which it has not run.</remarks>
internal static class CoreShare
{
    // It bounds the time of a test on a machine that has stalled.
    private const double Smallest = 1.0 / 16;

    private static readonly TimeSpan s_duration = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_shortestGap = TimeSpan.FromMilliseconds(0.5);

    /// <returns>One on an idle machine.</returns>
    public static double Measure(TimeProvider time)
    {
        long start = time.GetTimestamp();
        (TimeSpan elapsed, TimeSpan running) = (default, default);
        while (elapsed < s_duration)
        {
            TimeSpan step = time.GetElapsedTime(start) - elapsed;
            elapsed += step;
            if (step < s_shortestGap)
                running += step;
        }

        return Math.Max(Smallest, running / elapsed);
    }
}
