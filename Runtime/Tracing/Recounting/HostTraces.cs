namespace MemTrace;

/// <summary>The traces that include the default one, for a recount on that. A program's services may count in either. Immutable.</summary>
/// <remarks>Parallel tests have other hosts, and only the walk tells which of them the roots reach.</remarks>
internal sealed class HostTraces(MemoryTrace node)
{
    /// <summary>A host's services hold its mirror. There are none unless the node is the default trace.</summary>
    public DefaultMirror[] Mirrors { get; } =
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
    public Registration<long>[] ReadGauges() => [.. Mirrors.SelectMany(static host => ReadGauges(host.Root))];

    /// <summary>A watch and a traced cache cover only their own buffers, so the hosts of other tests hide nothing.</summary>
    public IEnumerable<object> FindBuffers(HeapWalker walker) =>
        Mirrors.SelectMany(host => FindBuffers(host.Root, walker));

    public MemoryTrace[] FindAmong(HashSet<object> reached) =>
        [.. Mirrors.Where(reached.Contains).Select(static host => host.Root)];

    private static IEnumerable<Registration<long>> ReadGauges(MemoryTrace host)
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
