using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>When entries expire, in UTC ticks.</summary>
internal static class Deadlines
{
    public const long Never = long.MaxValue;

    /// <summary>When the entry expires, unless it is read before.</summary>
    public static long DeadlineOf(this IEntryAccess access, ICacheEntry entry)
    {
        long absolute = entry.AbsoluteExpiration?.UtcTicks ?? Never;
        return entry.SlidingExpiration is { } sliding && access.LastUsedAt(entry) is { } usedAt
            ? usedAt + Math.Min(absolute - usedAt, sliding.Ticks)
            : absolute;
    }
}
