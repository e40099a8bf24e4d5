using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Logs when the host begins to refuse, what holds its memory then, and when it has recovered. Not thread-safe.</summary>
internal sealed class RefusalMonitor(
    MemoryPressure pressure,
    HolderReader reader,
    HolderLog holders,
    HostPlatform platform,
    IOptions<MemTraceOptions> options,
    GuardedLogger logger
)
{
    // The first reading of a process describes thousands of types. That allocates some 20 MB, which a small heap lacks when it is full.
    private const long SmallHeapBytes = 1 << 30;

    private long _rejections;
    private long _lastRefusedAt;

    // The number of rejections before the present ones began. Null while the host serves.
    private long? _rejectionsBefore;

    /// <summary>Makes the first reading of a small heap. Call it before the host serves, because requests need the same room.</summary>
    public void Prepare()
    {
        if (pressure.Measures.Any(IsSmallHeapWithRoom))
            reader.ReadNow();
    }

    public void LogChanges()
    {
        (long rejections, long now) = (pressure.Rejections, platform.ReadClock());
        if (rejections != _rejections)
        {
            if (_rejectionsBefore is null)
                LogStart();
            (_rejections, _lastRefusedAt) = (rejections, now);
        }
        else if (_rejectionsBefore is { } before && HasRecovered(now))
        {
            _rejectionsBefore = null;
            logger.RefusalsEnded(rejections - before);
        }
    }

    private static bool IsSmallHeapWithRoom(MemoryMeasure measure) =>
        measure is { Kind: MemoryMeasureKind.Heap, LimitBytes: <= SmallHeapBytes }
        && measure.UsedBytes <= measure.LimitBytes * 2 / 3;

    // At its limit, a host refuses and serves by turns.
    private bool HasRecovered(long now) =>
        pressure.Level != MemoryPressureLevel.High && now - _lastRefusedAt >= options.Value.StallAge.TotalMilliseconds;

    private void LogStart()
    {
        _rejectionsBefore = _rejections;
        logger.RefusalsBegan();
        holders.Request();
    }
}
