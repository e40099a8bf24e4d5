using System.Globalization;

namespace MemTrace.Hosting;

/// <summary>Logs the largest holders after a monitor has asked for them. Not thread-safe.</summary>
internal sealed class HolderLog(HolderReader reader, GuardedLogger logger)
{
    private const int LoggedHolders = 5;

    // A reading gives up while the requests that were admitted last still fill the heap.
    private const int MaxReadings = 3;

    private int _readingsLeft;

    public void Request() => _readingsLeft = MaxReadings;

    public void LogIfRequested()
    {
        if (_readingsLeft == 0)
            return;

        // The last reading may be older than the flood.
        bool isLast = --_readingsLeft == 0;
        HolderReading? reading = reader.ReadNow();
        if (reading is { IsIncomplete: true } && !isLast)
            return;

        _readingsLeft = 0;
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
