namespace MemTrace.Hosting;

/// <summary>Notices that much of the live heap is outside the roots of <see cref="MemoryTrace.WatchAll"/>. Not thread-safe.</summary>
internal sealed class UnseenHeapMonitor(MemoryTrace root, GuardedLogger logger)
{
    // Any process has some megabytes in the static fields of .NET.
    private const long NoticeableBytes = 32_000_000;
    private const int NoticeableShare = 4;

    private bool _hasLogged;

    public static bool IsNoticeable(long outsideBytes, long liveBytes) =>
        outsideBytes > Math.Max(NoticeableBytes, liveBytes / NoticeableShare);

    public void LogOnce()
    {
        // What an incomplete walk has missed may well be behind the roots.
        if (
            _hasLogged
            || root.LastRecount is not { IsIncomplete: false, OutsideBytes: { } outside, LiveHeapBytes: { } live }
        )
            return;

        _hasLogged = IsNoticeable(outside, live);
        if (_hasLogged)
            logger.HeapUnseen(outside, live);
    }
}
