namespace MemTrace;

/// <summary>What one cache holds, and why it was or was not evicted. From <see cref="MemoryTrace.FindCaches"/>. Immutable.</summary>
public sealed class CacheStatus
{
    internal CacheStatus(MemoryTrace node) => Node = node;

    /// <summary>The node that the cache charges to.</summary>
    public MemoryTrace Node { get; }

    /// <summary>The bytes that it charges there. For an <see cref="IEvictable"/>, the total of that node.</summary>
    public long Bytes { get; internal init; }

    /// <summary>Whether a <see cref="MemoryPressure"/> may evict it.</summary>
    public bool IsRegistered { get; internal init; }

    /// <summary>How many bytes would leave the tree if it were evicted now.</summary>
    public long EvictableBytes { get; internal init; }

    /// <summary>The payload of entries that are not persisted, in bytes. Zero for an <see cref="IEvictable"/>.</summary>
    public long UnpersistedBytes { get; internal init; }

    /// <summary>The payload that reported copies hold too, in bytes. Zero for an <see cref="IEvictable"/>.</summary>
    public long SharedBytes { get; internal init; }

    /// <summary>How often it was evicted because a request lacked room.</summary>
    public long EvictionsForRequests { get; internal init; }

    /// <summary>How often it was evicted because usage had reached the high mark.</summary>
    public long EvictionsForPressure { get; internal init; }

    /// <summary>How many bytes these evictions freed.</summary>
    public long EvictedBytes { get; internal init; }

    /// <summary>The time since the last of them, or null if there was none.</summary>
    public TimeSpan? LastEvictionAge { get; internal init; }
}
