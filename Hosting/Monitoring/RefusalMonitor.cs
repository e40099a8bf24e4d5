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

    // The first reading of a process describes thousands of types. That allocates some 20 MB, which a full heap does not have.
    private const long RoomAtFirstReading = 256_000_000;

    private bool _hasRead;
    private long _rejections;
    private long _lastRefusedAt;

    // The number of rejections before the present ones began. Null while the host serves.
    private long? _rejectionsBefore;
    private int _readingsLeft;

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
        else if (!_hasRead && pressure.Measures.Any(IsHeapWithLittleRoom))
            Read();
    }

    private static bool IsHeapWithLittleRoom(MemoryMeasure measure) =>
        measure.Kind == MemoryMeasureKind.Heap && measure.LimitBytes - measure.UsedBytes < RoomAtFirstReading;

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

    private HolderReading? Read()
    {
        _hasRead = true;
        return reader.ReadNow();
    }

    private void LogHolders()
    {
        _readingsLeft--;

        // The last reading may be older than the flood.
        HolderReading? reading = Read();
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
