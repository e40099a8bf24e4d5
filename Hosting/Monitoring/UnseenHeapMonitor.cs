using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Notices that much of the live heap is outside the roots of <see cref="MemoryTrace.WatchAll"/>. Not thread-safe.</summary>
/// <remarks>
/// A collection can meet bytes that a service holds only between two readings, and such bursts are just what causes collections.
/// So a second one must agree. If it may, this starts that itself, and reads right after it.
/// </remarks>
internal sealed class UnseenHeapMonitor(
    MemoryTrace root,
    MemoryPressure pressure,
    IOptions<MemTraceOptions> options,
    GuardedLogger logger
)
{
    // Any process has some megabytes in the static fields of .NET.
    private const long NoticeableBytes = 32_000_000;
    private const int NoticeableShare = 4;

    private bool _hasLogged;
    private (long Outside, long Live)? _last;

    // The pause doubles with each collection that was started in vain.
    private long _pauseMilliseconds = 60_000;
    private long _nextCollectionAt = long.MinValue;

    public static bool IsNoticeable(long outsideBytes, long liveBytes) =>
        outsideBytes > Math.Max(NoticeableBytes, liveBytes / NoticeableShare);

    public void LogOnce()
    {
        if (_hasLogged || ReadFigures() is not { } figures)
            return;

        (long, long)? other = options.Value.RequestsCollections ? CollectIfNoticeable(figures) : FindEarlier(figures);
        _hasLogged = IsNoticeable(figures) && IsNoticeable(other);
        if (_hasLogged)
            logger.HeapUnseen(figures.Outside, figures.Live);
    }

    private static bool IsNoticeable((long Outside, long Live)? figures) =>
        figures is var (outside, live) && IsNoticeable(outside, live);

    // What an incomplete walk has missed may well be behind the roots.
    private (long Outside, long Live)? ReadFigures() =>
        root.LastRecount is { IsIncomplete: false, OutsideBytes: { } outside, LiveHeapBytes: { } live }
            ? (outside, live)
            : null;

    // Null unless the figures are those of a new collection.
    private (long, long)? FindEarlier((long, long) figures)
    {
        ((long, long)? earlier, _last) = (_last, figures);
        return earlier == figures ? null : earlier;
    }

    private (long, long)? CollectIfNoticeable((long, long) figures)
    {
        bool isDue = IsNoticeable(figures) && Environment.TickCount64 >= _nextCollectionAt;
        if (!isDue || !pressure.Collector.TryCollectFully())
            return null;

        (_nextCollectionAt, _pauseMilliseconds) = (
            Environment.TickCount64 + _pauseMilliseconds,
            2 * _pauseMilliseconds
        );
        root.Measure();
        return ReadFigures();
    }
}
