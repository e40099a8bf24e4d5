namespace MemTrace;

/// <summary>The traces that include the default one, for a recount on that. A program's services may count in either. Immutable.</summary>
/// <remarks>Parallel tests have other hosts, and only a walk tells which of them the roots reach.</remarks>
/// <param name="reached">The mirrors of those.</param>
internal sealed class HostTraces(IEnumerable<DefaultMirror> reached)
{
    public MemoryTrace[] Roots { get; } = [.. reached.Select(static host => host.Root)];

    /// <summary>A host's services hold its mirror. There are none unless the node is the default trace.</summary>
    public static DefaultMirror[] MirrorsOf(MemoryTrace node) =>
        MemoryTrace.IsDefaultCreated && node == MemoryTrace.Default ? DefaultMirror.All : [];

    /// <summary>The traced <c>IMemoryCache</c>. It loses no release, and its estimate of an entry can be above the entry's objects.</summary>
    public static IEnumerable<RegisteredCache> TracedCachesOf(MemoryTrace top) =>
        top.EnsureTree()
            .Caches.AtOrBelow(top)
            .Where(static cache => cache.Key is IEvictable && Assemblies.IsMemTrace(cache.Key.GetType().Assembly));

    /// <summary>What a host counts by <c>Add</c>, reservations and pools, without its traced cache.</summary>
    public static TraceCount ReadCount(MemoryTrace host) =>
        TracedCachesOf(host)
            .Aggregate(TraceCount.Read(host, watchedFieldBytes: 0, gaugeBytes: 0), static (count, cache) =>
                count.Minus(TraceCount.Read(cache.Node, watchedFieldBytes: 0, gaugeBytes: 0))
            );

    /// <summary>Reads the gauges that the hosts do not have from the default trace.</summary>
    public SampledRegistration<long>[] ReadGauges() => [.. Roots.SelectMany(ReadGauges)];

    /// <summary>The buffers of their watches and traced caches.</summary>
    public IEnumerable<object> FindBuffers(HeapWalker walker) => Roots.SelectMany(host => FindBuffers(host, walker));

    private static IEnumerable<SampledRegistration<long>> ReadGauges(MemoryTrace host)
    {
        GaugeSampler? gauges = host.EnsureTree().Samplers?.Gauges;
        gauges?.Read();
        return gauges?.Below(host).Where(static gauge => !gauge.IsMirrored) ?? [];
    }

    private static IEnumerable<object> FindBuffers(MemoryTrace host, HeapWalker walker)
    {
        HashSet<object> cached = new(ReferenceEqualityComparer.Instance);
        object[] values = [.. TracedCachesOf(host).SelectMany(static cache => ((IEvictable)cache.Key).CountedValues)];
        new FieldWalk(walker, new OwnerTable()) { Buffers = cached }.Run(
            [new WatchedField(Owner: null, values, WatchKind.Holder)],
            counted: []
        );
        return cached.Concat(host.EnsureTree().Samplers?.Watches.FindBuffers(static one => !one.IsMirrored) ?? []);
    }
}
