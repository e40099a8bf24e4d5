namespace MemTrace.Tests.Eviction;

/// <summary>A cache that is only a number. Not thread-safe.</summary>
internal sealed class UserCache : IEvictable
{
    public UserCache(MemoryTrace trace, long bytes)
    {
        Trace = trace;
        Add(bytes);
    }

    public MemoryTrace Trace { get; }

    public long EvictableBytes { get; private set; }

    /// <summary>Gets the bytes that are wanted, and returns those to free.</summary>
    public Func<long, long> OnEvict { get; set; } = bytes => bytes;

    public void Add(long bytes)
    {
        EvictableBytes += bytes;
        Trace.Add(bytes);
    }

    public bool TryAdd(long bytes)
    {
        if (!Trace.TryAdd(bytes))
            return false;

        EvictableBytes += bytes;
        return true;
    }

    public long Evict(long bytes)
    {
        long freed = OnEvict(bytes);
        EvictableBytes -= freed;
        Trace.Subtract(freed);
        return freed;
    }
}
