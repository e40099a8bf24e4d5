namespace MemTrace;

/// <summary>Decides which limits a <see cref="MemoryPressure"/> keeps.</summary>
internal static class LimitList
{
    /// <summary>That of the source, and then those that it lacks: the trace and the container of the options, and the heap.</summary>
    public static Limit[] Create(IMemoryUsageSource source, MemoryPressureOptions options, Collector collector)
    {
        (IHeap heap, Marks marks) = (collector.Heap, new Marks(options));
        List<Limit> limits =
        [
            source switch
            {
                TraceMemoryUsage trace => new TraceLimit(trace.Trace, options.LimitBytes ?? trace.BudgetBytes, heap)
                {
                    Marks = marks,
                },
                GarbageCollectorMemoryUsage => new HeapLimit(collector, options.LimitBytes) { Marks = marks },
                _ => new SourceLimit(source, options.LimitBytes, heap) { Marks = marks },
            },
        ];
        if (options.Trace is { } node)
            limits.Add(new TraceLimit(node, budgetBytes: null, heap) { Marks = marks });

        // Marks for the whole process are meant for its heap too.
        bool measuresProcess = source is ProcessMemoryUsage or CgroupMemoryUsage;
        if (source is not GarbageCollectorMemoryUsage)
            limits.Add(new HeapLimit(collector, optionBytes: null) { Marks = measuresProcess ? marks : Marks.Default });
        if (source is not CgroupMemoryUsage && options.Container?.ReadIfLimited() is not null)
            limits.Add(new SourceLimit(options.Container, optionBytes: null, heap));
        return [.. limits];
    }
}
