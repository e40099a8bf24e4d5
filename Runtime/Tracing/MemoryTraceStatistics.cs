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
    public long ReservedBytes => _reading.Reserved;

    /// <summary>All bytes, or <see cref="long.MaxValue"/> if the sum is larger.</summary>
    public long TotalBytes => Saturating.Add(Parts.Total, Saturating.Add(AddedBytes, ReservedBytes));

    /// <summary>How many lookups of entries or terms the caches have served.</summary>
    public long Hits => _reading.Counts.Hits;

    /// <summary>How many lookups of entries or terms the caches could not serve.</summary>
    public long Misses => _reading.Counts.Misses;
}
