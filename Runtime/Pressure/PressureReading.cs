namespace MemTrace;

/// <summary>All measures of a <see cref="MemoryPressure"/> at one time. Immutable.</summary>
internal sealed class PressureReading
{
    private static readonly GarbageCollectorMemoryUsage s_heap = new();

    private PressureReading(MemoryUsage source, IEnumerable<MemoryMeasure> measures, long unreadBytes = 0)
    {
        Source = source;
        Measures = [.. measures.OrderByDescending(measure => measure.Fullness)];
        RoomBytes = Measures.Min(measure =>
            measure.LimitBytes - measure.UsedBytes - (measure.Kind == MemoryMeasureKind.Trace ? unreadBytes : 0)
        );
    }

    /// <summary>The usage of the source, with the limit of the options or else its own.</summary>
    public MemoryUsage Source { get; }

    /// <summary>The fullest comes first.</summary>
    public IReadOnlyList<MemoryMeasure> Measures { get; }

    public MemoryMeasure Deciding => Measures[0];

    /// <summary>How many more bytes fit under every limit.</summary>
    public long RoomBytes { get; }

    /// <param name="source">The source.</param>
    /// <param name="usage">What it has just read.</param>
    /// <param name="limitBytes">The limit of the options.</param>
    /// <param name="uncollectedBytes">Evicted bytes that the source and the heap still show.</param>
    public static PressureReading Of(
        IMemoryUsageSource source,
        MemoryUsage usage,
        long? limitBytes,
        long uncollectedBytes
    )
    {
        MemoryMeasureKind kind = KindOf(source);
        var own = new MemoryUsage(Math.Max(0, usage.UsedBytes - uncollectedBytes), limitBytes ?? usage.LimitBytes);

        // An option can replace a budget, but it cannot raise what the kernel or the collector enforces.
        bool isEnforced = kind is MemoryMeasureKind.Container or MemoryMeasureKind.Heap;
        List<MemoryMeasure> measures =
        [
            new(kind, own.UsedBytes, isEnforced ? Math.Min(own.LimitBytes, usage.LimitBytes) : own.LimitBytes),
        ];

        // In a container, .NET limits its heap to 75% by default. So the heap can be full while the process has room.
        if (kind is MemoryMeasureKind.Container or MemoryMeasureKind.Process)
        {
            MemoryUsage heap = s_heap.Read();
            measures.Add(new(MemoryMeasureKind.Heap, Math.Max(0, heap.UsedBytes - uncollectedBytes), heap.LimitBytes));
        }

        return new PressureReading(own, measures);
    }

    public PressureReading With(MemoryMeasure? measure) =>
        measure is { } added ? new(Source, [.. Measures, added]) : this;

    /// <summary>Takes <see cref="UnreadAdmissions"/> from the room of a trace. Every other measure sees those bytes by itself.</summary>
    public PressureReading WithUnread(long bytes) => bytes == 0 ? this : new(Source, Measures, bytes);

    private static MemoryMeasureKind KindOf(IMemoryUsageSource source) =>
        source switch
        {
            TraceMemoryUsage => MemoryMeasureKind.Trace,
            GarbageCollectorMemoryUsage => MemoryMeasureKind.Heap,
            ProcessMemoryUsage => MemoryMeasureKind.Process,
            CgroupMemoryUsage => MemoryMeasureKind.Container,
            _ => MemoryMeasureKind.Custom,
        };
}
