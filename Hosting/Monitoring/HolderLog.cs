using System.Globalization;

namespace MemTrace.Hosting;

/// <summary>Logs the largest holders after a monitor has asked for them. Not thread-safe.</summary>
internal sealed class HolderLog(HolderReader reader, MemoryPressure pressure, GuardedLogger logger)
{
    private const int LoggedHolders = 5;

    // A reading gives up while the requests that were admitted last still fill the heap.
    private const int MaxReadings = 3;

    private int _readingsLeft;
    private bool _isRefusing;

    // The last reading was cut short to spare the requests. It is repeated when they have no room anyway.
    private bool _awaitsFullHeap;

    /// <param name="isRefusing">Whether the host refuses requests already. If not, the reading must not make it.</param>
    public void Request(bool isRefusing) =>
        (_readingsLeft, _isRefusing) = (MaxReadings, isRefusing || (_isRefusing && _readingsLeft > 0));

    public void LogIfRequested()
    {
        if (_awaitsFullHeap && _readingsLeft == 0 && pressure.Admission.ReadSpareBytes() <= 0)
            Request(isRefusing: true);
        if (_readingsLeft == 0)
            return;

        // The last reading may be older than the flood.
        bool isLast = --_readingsLeft == 0;
        long spare = _isRefusing ? 0 : pressure.Admission.ReadSpareBytes();
        HolderReading? reading = reader.ReadNow(roomBytes: spare > 0 ? spare : long.MaxValue);
        if (reading is { IsIncomplete: true } && !isLast)
            return;

        (_readingsLeft, _awaitsFullHeap) = (0, spare > 0 && reading is { IsIncomplete: true });
        if (reading?.Recount is { Holders: [_, ..] holders } recount)
            logger.LargestHolders(string.Join("; ", holders.Take(LoggedHolders).Select(Describe)), recount.HeldBytes);
        else
            logger.HoldersUnknown(reading?.Failure ?? "The reading has found none.");
    }

    private static string Describe(RecountedHolder holder) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{holder.Name}: {holder.Bytes:N0} bytes ({string.Join(", ", holder.Types.Select(type => type.Name))})"
        );
}
