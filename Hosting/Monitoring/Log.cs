using Microsoft.Extensions.Logging;

namespace MemTrace.Hosting;

internal static partial class Log
{
    public const string Category = "MemTrace";

    [LoggerMessage(
        EventId = 1,
        Message = "Memory pressure is {Pressure}: {UsedBytes} of {LimitBytes} bytes are in use."
    )]
    public static partial void PressureChanged(
        this ILogger logger,
        LogLevel level,
        MemoryPressureLevel pressure,
        long usedBytes,
        long limitBytes
    );

    [LoggerMessage(2, LogLevel.Error, "The memory pressure check failed. Nothing is evicted until it succeeds again.")]
    public static partial void CheckFailed(this ILogger logger, Exception exception);

    [LoggerMessage(
        3,
        LogLevel.Warning,
        "Copies taken at {FilePath}:{LineNumber} are older than {Age} and may have leaked. Count: {Copies}."
    )]
    public static partial void LeakSuspected(
        this ILogger logger,
        string filePath,
        int lineNumber,
        TimeSpan age,
        int copies
    );

    [LoggerMessage(
        4,
        LogLevel.Warning,
        "Copies taken at {FilePath}:{LineNumber} were never released. Count: {Copies}."
    )]
    public static partial void CopiesLeaked(this ILogger logger, string filePath, int lineNumber, int copies);

    [LoggerMessage(5, LogLevel.Warning, "Reservations of {Bytes} bytes were never released.")]
    public static partial void ReservationsLeaked(this ILogger logger, long bytes);
}
