using Microsoft.Extensions.Logging;

namespace MemTrace.Hosting;

internal static partial class Log
{
    [LoggerMessage(
        EventId = 1,
        Message = "Memory pressure is {Pressure}: {UsedBytes} of {LimitBytes} bytes are in use. Measure: {Measure}."
    )]
    public static partial void PressureChanged(
        this ILogger logger,
        LogLevel level,
        MemoryPressureLevel pressure,
        long usedBytes,
        long limitBytes,
        MemoryMeasureKind measure
    );

    [LoggerMessage(2, LogLevel.Error, "The memory pressure check failed. Checks continue.")]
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

    [LoggerMessage(
        6,
        LogLevel.Warning,
        "Requests have waited longer than {Age} for memory. Count: {Requests}. The oldest, from {FilePath}:{LineNumber}, "
            + "waits for the limit of '{Node}', where {UsedBytes} of {LimitBytes} bytes are in use."
    )]
    public static partial void RequestsStalled(
        this ILogger logger,
        int requests,
        TimeSpan age,
        string filePath,
        int lineNumber,
        string node,
        long usedBytes,
        long? limitBytes
    );

    [LoggerMessage(7, LogLevel.Information, "No request waits longer than {Age} for memory any more.")]
    public static partial void StallEnded(this ILogger logger, TimeSpan age);

    [LoggerMessage(
        8,
        LogLevel.Warning,
        "Buffers of {Bytes} bytes rented at {FilePath}:{LineNumber} were never returned. Count: {Buffers}."
    )]
    public static partial void BuffersLeaked(
        this ILogger logger,
        long bytes,
        string filePath,
        int lineNumber,
        long buffers
    );

    [LoggerMessage(
        9,
        LogLevel.Warning,
        "Requests have kept failing under the limit of '{Node}' for {Age}, and {UsedBytes} of {LimitBytes} bytes are in use. "
            + "Refused or canceled: {Requests}. One came from {FilePath}:{LineNumber}."
    )]
    public static partial void RequestsFailing(
        this ILogger logger,
        string node,
        TimeSpan age,
        long usedBytes,
        long? limitBytes,
        long requests,
        string filePath,
        int lineNumber
    );

    [LoggerMessage(
        10,
        LogLevel.Warning,
        "Reservations of {Bytes} bytes taken at {FilePath}:{LineNumber} are older than {Age} and may have leaked. Count: {Reservations}."
    )]
    public static partial void OldReservations(
        this ILogger logger,
        long bytes,
        string filePath,
        int lineNumber,
        TimeSpan age,
        long reservations
    );

    [LoggerMessage(
        11,
        LogLevel.Warning,
        "Buffers of {Bytes} bytes rented at {FilePath}:{LineNumber} are older than {Age} and may have leaked. Count: {Buffers}."
    )]
    public static partial void OldBuffers(
        this ILogger logger,
        long bytes,
        string filePath,
        int lineNumber,
        TimeSpan age,
        long buffers
    );

    [LoggerMessage(
        12,
        LogLevel.Warning,
        "Buffers of {Bytes} bytes rented at {FilePath}:{LineNumber} were garbage collected without a return. Count: {Buffers}."
    )]
    public static partial void BuffersCollected(
        this ILogger logger,
        long bytes,
        string filePath,
        int lineNumber,
        long buffers
    );

    [LoggerMessage(
        13,
        LogLevel.Warning,
        "The size of a cached '{Type}' cannot be estimated in full, so the cache can exceed its limit. "
            + "It has too many objects, or the application is compiled ahead of time. Return its size from TracedMemoryCacheOptions.SizeOf."
    )]
    public static partial void SizeUnknown(this ILogger logger, Type type);

    [LoggerMessage(
        14,
        LogLevel.Information,
        "Many cache entries refer to one '{Type}' of about {Bytes} bytes. It is taken to belong to the application, "
            + "and new entries do not count it. If only the cache keeps it, count it in TracedMemoryCacheOptions.SizeOf."
    )]
    public static partial void SharedObjectNotCounted(this ILogger logger, Type type, long bytes);

    // The ids 15 and 16 stay unused, so that a filter for one of them matches nothing else.
    [LoggerMessage(
        17,
        LogLevel.Warning,
        "A cached '{Type}' reaches about {Bytes} bytes, which is more than the limit. "
            + "If the application keeps most of them anyway, return the value's own size from TracedMemoryCacheOptions.SizeOf."
    )]
    public static partial void ValueTooLarge(this ILogger logger, Type type, long bytes);

    [LoggerMessage(
        18,
        LogLevel.Warning,
        "The size of a cached '{Type}' is a guess, because it refers to a '{Service}', which the application may keep too. "
            + "Cache plain data without services, requests or lazy loaders, or return its size from TracedMemoryCacheOptions.SizeOf."
    )]
    public static partial void SizeGuessed(this ILogger logger, Type type, Type service);

    [LoggerMessage(
        19,
        LogLevel.Warning,
        "TracedMemoryCacheOptions.SizeOf failed for a '{Type}' that is already cached. Its size is estimated instead."
    )]
    public static partial void SizeOfFailed(this ILogger logger, Type type, Exception exception);

    [LoggerMessage(
        21,
        LogLevel.Warning,
        "A gauge or a watched field of '{Node}' could not be read in full, so limits may not see its bytes. "
            + "{Reason} This is logged once for each node."
    )]
    public static partial void NodeIncomplete(this ILogger logger, string node, string reason);

    [LoggerMessage(
        22,
        LogLevel.Warning,
        "At two full collections, much of the heap was outside the watched roots: {OutsideBytes} of {LiveBytes} live bytes. "
            + "The trace and its limit do not see them. Run 'memtrace measure' to see what keeps them. If that is a static field, "
            + "add its class with WatchAll(typeof(…)). This is logged once."
    )]
    public static partial void HeapUnseen(this ILogger logger, long outsideBytes, long liveBytes);

    [LoggerMessage(
        23,
        LogLevel.Warning,
        "Requests or cache entries are refused, because a limit on memory lacks room. "
            + "To keep serving an endpoint that frees memory, give it DisableRateLimiting()."
    )]
    public static partial void RefusalsBegan(this ILogger logger);

    [LoggerMessage(
        24,
        LogLevel.Warning,
        "The largest holders are {Holders}. Services and static fields hold {HeldBytes} bytes. "
            + "To see the rest of the heap, run 'memtrace measure'."
    )]
    public static partial void LargestHolders(this ILogger logger, string holders, long heldBytes);

    [LoggerMessage(
        25,
        LogLevel.Warning,
        "The largest holders are unknown. {Reason} Run 'memtrace measure' to see them."
    )]
    public static partial void HoldersUnknown(this ILogger logger, string reason);

    [LoggerMessage(26, LogLevel.Information, "Memory has room again, and nothing is refused. Refusals: {Refusals}.")]
    public static partial void RefusalsEnded(this ILogger logger, long refusals);

    [LoggerMessage(
        27,
        LogLevel.Warning,
        "The memory outside the managed heap has grown by {GrowthBytes} to {NativeBytes} bytes, beside a steady heap. The trace "
            + "does not see it. Look for native buffers or handles that are not released, and for threads or generated code that "
            + "pile up. This is logged once."
    )]
    public static partial void NativeMemoryGrowing(this ILogger logger, long growthBytes, long nativeBytes);

    [LoggerMessage(
        28,
        LogLevel.Warning,
        "The live heap has passed two thirds of its limit: {LiveBytes} of {LimitBytes} bytes. This is logged once."
    )]
    public static partial void HeapFilling(this ILogger logger, long liveBytes, long limitBytes);
}
