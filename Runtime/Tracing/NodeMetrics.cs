namespace MemTrace;

/// <summary>What one scrape publishes for one node.</summary>
/// <param name="Path">The value of the tag <c>trace</c>.</param>
/// <param name="Reading">The present amounts.</param>
/// <param name="Events">The counters.</param>
/// <param name="HasReserved">Whether a scrape has seen reserved bytes here, so that this part has a series.</param>
/// <param name="HasRented">The same for rented bytes.</param>
/// <param name="HasMeasured">The same for measured bytes.</param>
internal sealed record NodeMetrics(
    string Path,
    TraceReading Reading,
    EventCounts Events,
    bool HasReserved,
    bool HasRented,
    bool HasMeasured
);

/// <summary>The counters of a reading that never fall.</summary>
internal readonly record struct EventCounts(
    long Hits,
    long Misses,
    long EvictedEntries,
    long DisposedTwice,
    long Refused,
    long InvalidReturns,
    long Canceled,
    long CollectedBuffers
)
{
    public static EventCounts Of(in TraceReading reading) =>
        new(
            reading.Counts.Hits,
            reading.Counts.Misses,
            reading.Counts.EvictedEntries,
            reading.Counts.DisposedTwice,
            reading.Claims.Refused,
            reading.Claims.InvalidReturns,
            reading.Claims.Canceled,
            reading.Claims.CollectedBuffers
        );

    public static EventCounts operator +(EventCounts left, EventCounts right) => left.Add(right, 1);

    public static EventCounts operator -(EventCounts left, EventCounts right) => left.Add(right, -1);

    private EventCounts Add(EventCounts other, int sign) =>
        new(
            Hits + sign * other.Hits,
            Misses + sign * other.Misses,
            EvictedEntries + sign * other.EvictedEntries,
            DisposedTwice + sign * other.DisposedTwice,
            Refused + sign * other.Refused,
            InvalidReturns + sign * other.InvalidReturns,
            Canceled + sign * other.Canceled,
            CollectedBuffers + sign * other.CollectedBuffers
        );
}
