using System.Text.Json.Serialization;

namespace MemTrace;

/// <summary>The counters of a trace node, from <see cref="MemoryTrace.GetStatistics"/>.</summary>
public readonly struct MemoryTraceStatistics
{
    private readonly TraceReading _reading;

    internal MemoryTraceStatistics(TraceReading reading) => _reading = reading;

    /// <summary>The bytes of caches and reported copies.</summary>
    public MemoryParts Parts => _reading.Parts;

    /// <summary>The bytes from <see cref="MemoryTrace.Add"/>.</summary>
    public long AddedBytes => _reading.Added;

    /// <summary>The bytes of reservations.</summary>
    public long ReservedBytes => _reading.Claims.Reserved;

    /// <summary>The bytes of buffers that are rented from traced pools.</summary>
    public long RentedBytes => _reading.Claims.Rented;

    /// <summary>The bytes of gauges and watched fields, as of their last reading.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long MeasuredBytes => _reading.Claims.Measured;

    /// <summary>Whether a gauge or a watched field could not be read in full.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsIncomplete => _reading.Claims.IsIncomplete;

    /// <summary>All bytes, or <see cref="long.MaxValue"/> if the sum is larger.</summary>
    public long TotalBytes =>
        long.CreateSaturating((Int128)Parts.Total + AddedBytes + ReservedBytes + RentedBytes + MeasuredBytes);

    /// <summary>How many lookups of entries or terms the caches have served.</summary>
    public long Hits => _reading.Counts.Hits;

    /// <summary>How many lookups of entries or terms the caches could not serve.</summary>
    public long Misses => _reading.Counts.Misses;

    /// <summary>How many requests wait for a reservation now.</summary>
    public long WaitingRequests => _reading.Claims.Waiting;

    /// <summary>How many requests to reserve or to grow a reservation were refused. Canceled ones do not count.</summary>
    public long RefusedRequests => _reading.Claims.Refused;

    /// <summary>How many buffers were returned to a traced pool a second time, or were not its own.</summary>
    public long InvalidReturns => _reading.Claims.InvalidReturns;

    /// <summary>How many requests were canceled while they waited.</summary>
    public long CanceledRequests => _reading.Claims.Canceled;

    /// <summary>How many rented buffers were garbage collected without a return.</summary>
    public long CollectedBuffers => _reading.Claims.CollectedBuffers;
}
