using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>An evictable key at one moment, so that reads do not change the order during a sort.</summary>
internal readonly record struct EvictionCandidate(
    KeyCharge Charge,
    CacheItemPriority Priority,
    long LastUsedAt,
    long Bytes
)
{
    /// <summary>The lowest rank is evicted first.</summary>
    public (int Priority, long LastUsedAt) Rank => ((int)Priority, LastUsedAt);
}
