using Microsoft.Extensions.Caching.Memory;
using static MemTrace.Hosting.MemoryCacheInternals;

namespace MemTrace.Hosting;

/// <summary>A write that puts its value into the entry that its key already has. Times are UTC ticks.</summary>
/// <remarks>
/// Most of the cost of a new entry is the collector's work on its four objects. Without tokens and callbacks, nobody can
/// tell a new entry from a reused one. A removal or replacement that overlaps this write counts as the later call.
/// </remarks>
internal readonly record struct Overwrite(TracedEntry Traced, ICacheEntry Target, long Now, DateTimeOffset? Expiration)
{
    /// <summary>Null if only the real cache can do the write: its options differ, or its expiry is past or invalid.</summary>
    public static Overwrite? Plan(ICacheEntry source, TracedEntry traced, long now)
    {
        if (traced.Entry is not { } target || !HaveSameOptions(source, target))
            return null;

        DateTimeOffset? expiration = source.AbsoluteExpiration;
        if (source.AbsoluteExpirationRelativeToNow is { Ticks: long lifetime })
        {
            if (lifetime > DateTime.MaxValue.Ticks - now)
                return null;
            if (now + lifetime < (expiration?.UtcTicks ?? long.MaxValue))
                expiration = new DateTimeOffset(now + lifetime, TimeSpan.Zero);
        }

        return expiration?.UtcTicks <= now ? null : new Overwrite(traced, target, now, expiration);
    }

    /// <summary>The value comes first, so that the old one never gets the new lifetime.</summary>
    public void Apply(object? value)
    {
        var now = new DateTime(Now, DateTimeKind.Utc);
        bool movesExpiration = Target.AbsoluteExpiration != Expiration;
        Target.Value = value;
        Volatile.WriteBarrier();
        if (movesExpiration)
            Target.AbsoluteExpiration = Expiration;
        SetLastAccess(Target, now);
        Interlocked.MemoryBarrier();
        StartScanForExpiredItemsIfNeeded(CacheOf(Target), now);
    }

    private static bool HaveSameOptions(ICacheEntry source, ICacheEntry target) =>
        source.Priority == target.Priority
        && source.Size == target.Size
        && source.SlidingExpiration == target.SlidingExpiration
        && source.AbsoluteExpirationRelativeToNow == target.AbsoluteExpirationRelativeToNow;
}
