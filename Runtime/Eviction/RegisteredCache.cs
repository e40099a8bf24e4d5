namespace MemTrace;

/// <summary>One cache as one <see cref="MemoryPressure"/> knows it. Thread-safe.</summary>
/// <param name="key">The same object in all registrations of the cache.</param>
/// <param name="node">The node that the cache charges to.</param>
/// <param name="events">Counts the evictions, and takes the exceptions of user code.</param>
internal abstract class RegisteredCache(object key, MemoryTrace node, PressureEvents events)
{
    private long _evictedBytes;
    private long _evictionsForRequests;
    private long _evictionsForPressure;

    public object Key => key;

    public MemoryTrace Node => node;

    public long EvictedBytes => Volatile.Read(ref _evictedBytes);

    public long EvictionsForRequests => Volatile.Read(ref _evictionsForRequests);

    public long EvictionsForPressure => Volatile.Read(ref _evictionsForPressure);

    /// <summary>The <see cref="Environment.TickCount64"/> of the last eviction, or zero.</summary>
    public long LastEvictedAt { get; private set; }

    /// <summary>For how many checks the cache has not been used. Zero if that is unknown.</summary>
    public virtual long IdleChecks => 0;

    /// <summary>Whether its last eviction failed, so that its bytes cannot be counted on.</summary>
    public virtual bool HasFailed => false;

    /// <summary>An idle cache goes whole. One that is in use first loses its older half.</summary>
    public EvictionScope FirstScope => IdleChecks > 0 ? EvictionScope.All : EvictionScope.Half;

    protected PressureEvents Events => events;

    /// <summary>Called at the start of every check. It may run user code.</summary>
    public abstract void BeginCheck();

    /// <summary>Evicts by scope or by bytes, whichever the cache understands. It may run user code.</summary>
    /// <returns>The bytes that were freed.</returns>
    public abstract long Evict(EvictionScope scope, long wantedBytes, EvictionCause cause);

    protected void CountEviction(long bytes, EvictionCause cause)
    {
        Interlocked.Add(ref _evictedBytes, bytes);
        Interlocked.Increment(
            ref cause == EvictionCause.Request ? ref _evictionsForRequests : ref _evictionsForPressure
        );
        LastEvictedAt = Environment.TickCount64;
        events.CountEviction(bytes);
    }
}
