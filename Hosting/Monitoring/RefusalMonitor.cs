using System.Globalization;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Logs when the host begins to refuse, what holds its memory then, and when it has recovered. Not thread-safe.</summary>
internal sealed class RefusalMonitor(
    MemoryPressure pressure,
    HolderReader reader,
    IOptions<MemTraceOptions> options,
    GuardedLogger logger
)
{
    private const int LoggedHolders = 5;

    // A reading gives up while the requests that were admitted last still fill the heap.
    private const int MaxReadings = 3;

    // The first reading of a process describes thousands of types. That allocates some 20 MB, which a small heap lacks when it is full.
    private const long SmallHeapBytes = 1 << 30;

    private long _rejections;
    private long _lastRefusedAt;

    // The number of rejections before the present ones began. Null while the host serves.
    private long? _rejectionsBefore;
    private int _readingsLeft;

    /// <summary>Makes the first reading of a small heap. Call it before the host serves, because requests need the same room.</summary>
    public void Prepare()
    {
        if (pressure.Measures.Any(IsSmallHeapWithRoom))
            reader.ReadNow();
    }

    public void LogChanges()
    {
        (long rejections, long now) = (pressure.Rejections, Environment.TickCount64);
        if (rejections != _rejections)
        {
            if (_rejectionsBefore is null)
                LogStart();
            (_rejections, _lastRefusedAt) = (rejections, now);
        }
        else if (_rejectionsBefore is { } before && HasRecovered(now))
        {
            (_rejectionsBefore, _readingsLeft) = (null, 0);
            logger.RefusalsEnded(rejections - before);
        }

        if (_readingsLeft > 0)
            LogHolders();
    }

    private static bool IsSmallHeapWithRoom(MemoryMeasure measure) =>
        measure is { Kind: MemoryMeasureKind.Heap, LimitBytes: <= SmallHeapBytes }
        && measure.UsedBytes <= measure.LimitBytes * 2 / 3;

    private static string Describe(RecountedHolder holder) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{holder.Name}: {holder.Bytes:N0} bytes ({string.Join(", ", holder.Types.Select(type => type.Name))})"
        );

    // At its limit, a host refuses and serves by turns.
    private bool HasRecovered(long now) =>
        pressure.Level != MemoryPressureLevel.High && now - _lastRefusedAt >= options.Value.StallAge.TotalMilliseconds;

    private void LogStart()
    {
        (_rejectionsBefore, _readingsLeft) = (_rejections, MaxReadings);
        logger.RefusalsBegan();
    }

    private void LogHolders()
    {
        _readingsLeft--;

        // The last reading may be older than the flood.
        HolderReading? reading = reader.ReadNow();
        MemoryRecount? recount = reading?.Recount;
        if (reading is { IsIncomplete: true } && _readingsLeft > 0)
            return;

        _readingsLeft = 0;
        if (recount is { Holders: [_, ..] holders })
            logger.LargestHolders(string.Join("; ", holders.Take(LoggedHolders).Select(Describe)), recount.HeldBytes);
        else
            logger.HoldersUnknown(reading?.Failure ?? "The reading has found none.");
    }
}
