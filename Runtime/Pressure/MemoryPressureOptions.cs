namespace MemTrace;

/// <summary>The limit and the marks of a <see cref="MemoryPressure"/>.</summary>
public sealed class MemoryPressureOptions
{
    /// <summary>The limit in bytes; null for the source's own.</summary>
    public long? LimitBytes { get; init; }

    /// <summary>
    /// A trace that is kept under its own <see cref="MemoryTrace.LimitBytes"/> too, with the same marks, while the source measures something
    /// else, such as the process. The level is the higher of the two, and a write must fit both limits. Null for none.
    /// </summary>
    public MemoryTrace? Trace { get; init; }

    /// <summary>A control group that is kept under its limit too, if it has one when the guard is made. Null for none.</summary>
    public CgroupMemoryUsage? Container { get; init; }

    /// <summary>Eviction begins when usage reaches this fraction of the limit.</summary>
    public double HighMark { get; init; } = 0.9;

    /// <summary>Usage is near high from this fraction of the limit on.</summary>
    public double NearHighMark { get; init; } = 0.8;

    /// <summary>
    /// Eviction goes on until usage is down to this fraction of the limit. The distance from the high mark keeps it from starting over
    /// at each entry.
    /// </summary>
    public double LowMark { get; init; } = 0.7;

    /// <summary>
    /// Whether a check, or a request that lacks room, may start a garbage collection. Nothing is then refused or evicted for garbage, nor
    /// for the gauges and watched fields of dead owners. Without it, a process that rejects all writes may never allocate enough to
    /// collect, and rejects for ever. No collection starts inside a no-GC region. The default is true.
    /// </summary>
    public bool RequestsCollections { get; init; } = true;

    /// <summary>Called when the level has changed, with the usage that decides it, after evictions. Callbacks run one at a time, and under no lock.</summary>
    public Action<MemoryPressureLevel, MemoryUsage>? LevelChanged { get; init; }

    /// <summary>Called after each eviction of an <see cref="EntryCache"/> with the bytes it freed, on a thread that checks or reserves, or on the thread pool.</summary>
    public Action<EntryCache, long>? Evicted { get; init; }
}
