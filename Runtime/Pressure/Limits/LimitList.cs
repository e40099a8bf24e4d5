namespace MemTrace;

/// <summary>Decides which limits a <see cref="MemoryPressure"/> keeps.</summary>
internal static class LimitList
{
    /// <summary>That of the source, and then those that it lacks: the trace and the container of the options, and the heap.</summary>
    public static Limit[] Create(IMemoryUsageSource source, MemoryPressureOptions options, Collector collector)
    {
        IHeap heap = collector.Heap;
        List<Limit> limits =
        [
            source switch
            {
                TraceMemoryUsage trace => new TraceLimit(trace.Trace, options.LimitBytes ?? trace.BudgetBytes, heap),
                GarbageCollectorMemoryUsage => new HeapLimit(collector, options.LimitBytes),
                _ => new SourceLimit(source, options.LimitBytes, heap),
            },
        ];
        if (options.Trace is { } node)
            limits.Add(new TraceLimit(node, budgetBytes: null, heap));
        if (source is not GarbageCollectorMemoryUsage)
            limits.Add(new HeapLimit(collector, optionBytes: null));
        if (source is not CgroupMemoryUsage && options.Container?.ReadIfLimited() is not null)
            limits.Add(new SourceLimit(options.Container, optionBytes: null, heap));
        return [.. limits];
    }
}
