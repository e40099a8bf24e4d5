namespace MemTrace;

/// <summary>A recount in a test. Unlike a reading, it never gives up, and it finds out which count covers which bytes.</summary>
/// <param name="Held">What the roots hold.</param>
/// <param name="Counted">What the node and the hosts count. The gauges are not among the covering bytes.</param>
/// <param name="Gauges">What those cover.</param>
/// <param name="OwnGauges">The gauges that belong to no other test.</param>
/// <param name="Hosts">If the node is the default trace, the roots of the hosts that the walk has reached.</param>
/// <param name="Census">The objects by row and type, if that was asked for. The result then has no rows.</param>
internal sealed record ExactRecount(
    HeldMemory Held,
    TraceCount Counted,
    GaugeFindings Gauges,
    Registration<long>[] OwnGauges,
    MemoryTrace[] Hosts,
    IReadOnlyList<CensusEntry> Census
)
{
    public static ExactRecount Take(MemoryTrace node, object[] roots, bool takesCensus = false)
    {
        TreeSamplers? samplers = node.EnsureTree().Samplers;
        samplers?.Measure(isExact: true);
        var walker = new HeapWalker(node.EnsureTree().WalkOptions);
        object[] resolved = Array.ConvertAll(roots, StaticRoot.Resolve);
        HashSet<IRegistration> ofDefault = FindReachedOfDefault(samplers, walker, roots, resolved);
        var hosts = new HostTraces(node);
        var gauges = new RecountedGauges(
            [.. samplers?.Gauges.Below(node).Where(Counts) ?? [], .. hosts.ReadGauges()],
            walker
        );
        HashSet<object> gauged = gauges.CollectFieldBuffers();
        HashSet<object> watched = samplers?.Watches.FindBuffers(Counts) ?? [];
        watched.UnionWith(hosts.FindBuffers(walker));
        var walk = new RootWalk(walker, resolved)
        {
            Covered = new(watched, FindBuffersOfDefault(node), gauged),
            Sought = gauges.Owners.Union<object>(gauged, ReferenceEqualityComparer.Instance).Concat(hosts.Mirrors),
            TakesCensus = takesCensus,
        };
        HeldMemory held = walk.Run()!;
        HashSet<object> reached = new(walk.Reached.Concat(roots), ReferenceEqualityComparer.Instance);
        MemoryTrace[] ownHosts = hosts.FindAmong(reached);
        gauges = gauges.OfTrees([node.Root, .. ownHosts]);

        // The watches have left the other side of the comparison with their buffers.
        var counted = TraceCount.Read(node, samplers?.Watches.Below(node).Where(Counts).SumBytes() ?? 0, gauges.Bytes);
        counted = ownHosts.Aggregate(counted, static (sum, host) => sum.Plus(HostTraces.ReadCount(host)));
        counted = counted with { CoveringBytes = counted.UnmeasuredBytes };
        return new(held, counted, gauges.Judge(reached), gauges.FindOwn(reached), ownHosts, walk.Census);

        bool Counts(IRegistration one) => node.Contains(one.Node) && (!one.IsMirrored || ofDefault.Contains(one));
    }

    // Each host includes the default trace, and so the counts of all other tests. Only a walk of its own tells them apart.
    private static HashSet<IRegistration> FindReachedOfDefault(
        TreeSamplers? samplers,
        HeapWalker walker,
        object[] roots,
        object[] resolved
    )
    {
        (IRegistration Registration, object Owner)[] mirrored =
        [
            .. from one in samplers?.Registrations ?? []
            where one.IsMirrored
            let owner = one.ReadOwner()
            where owner is not (null or MemoryTrace)
            select (one, owner),
        ];
        if (mirrored is [])
            return [];

        var walk = new RootWalk(walker, resolved)
        {
            Sought = mirrored.Select(one => one.Owner).Distinct(ReferenceEqualityComparer.Instance),
        };
        walk.Run();
        walk.Reached.UnionWith(roots);
        return [.. mirrored.Where(one => walk.Reached.Contains(one.Owner)).Select(one => one.Registration)];
    }

    // A fix watches a field there if it sees no trace.
    private static HashSet<object> FindBuffersOfDefault(MemoryTrace node) =>
        MemoryTrace.IsDefaultCreated && MemoryTrace.Default != node.Root
            ? MemoryTrace.Default.EnsureTree().Samplers?.Watches.FindBuffers(static _ => true) ?? []
            : [];
}
