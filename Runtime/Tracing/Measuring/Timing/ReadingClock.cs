namespace MemTrace;

/// <summary>The times that set the pace of readings.</summary>
/// <param name="Timers">The timers and the elapsed time.</param>
/// <param name="ReadWork">Reads how long the calling thread has worked. Only differences have a meaning.</param>
internal sealed record ReadingClock(TimeProvider Timers, Func<TimeSpan> ReadWork)
{
    public static ReadingClock System { get; } = new(TimeProvider.System, ThreadTime.Read);
}
