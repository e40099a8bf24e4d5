namespace MemTrace;

/// <summary>One stretch of time in which the heap or the container has no room. Thread-safe.</summary>
internal sealed class Shortage
{
    private long _served;
    private long _refused;

    /// <summary>The requests of a host since it began.</summary>
    public (long Served, long Refused) Requests => (Volatile.Read(ref _served), Volatile.Read(ref _refused));

    public void CountServed() => Interlocked.Increment(ref _served);

    public void CountRefused() => Interlocked.Increment(ref _refused);
}
