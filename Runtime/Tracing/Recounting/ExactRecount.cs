namespace MemTrace;

/// <summary>A recount in a test. Unlike a reading, it never gives up, and it finds out which count covers which bytes.</summary>
/// <param name="Held">What the roots hold.</param>
/// <param name="Counted">What the node and the hosts count. The counts in <paramref name="Gauges"/> are not among the covering bytes.</param>
/// <param name="Gauges">What those cover.</param>
/// <param name="OwnGauges">The gauges that belong to no other test.</param>
/// <param name="Hosts">If the node is the default trace, the roots of the hosts that the walk has reached.</param>
/// <param name="Census">The objects by row and type, if that was asked for. The result then has no rows.</param>
internal sealed record ExactRecount(
    HeldMemory Held,
    TraceCount Counted,
    GaugeFindings Gauges,
    SampledRegistration<long>[] OwnGauges,
    MemoryTrace[] Hosts,
    Census Census
)
{
    public static ExactRecount Take(MemoryTrace node, object[] roots, CensusRequest? census = null)
    {
        TreeSamplers? samplers = node.EnsureTree().Samplers;
        samplers?.Measure(isExact: true);
        var walker = new HeapWalker(node.EnsureTree().WalkOptions);
        object[] resolved = Array.ConvertAll(roots, StaticRoot.Resolve);
        ProcessRoots? process = census?.Scope is { } scope ? new(walker, scope) : null;
        object[] captured = roots.Contains(census?.Scope?.Work, ReferenceEqualityComparer.Instance)
            ? process!.Captured
            : [];

        // Each host includes the default trace, and so the counts of all other tests. Only a walk of its own tells them apart.
        (IRegistration Registration, object Owner)[] mirrored = FindMirrored(samplers);
        DefaultMirror[] mirrors = HostTraces.MirrorsOf(node);
        MemoryTrace[] added = census is not null ? [] : FindAddedToFields([node, .. mirrors.Select(one => one.Root)]);
        var scout = new RootScout(
            walker,
            mirrored.Select(one => one.Owner).Concat(mirrors),
            [.. added.Select(one => one.Name).Distinct()]
        );
        scout.Run(roots, [.. resolved, .. captured]);
        HashSet<IRegistration> ofDefault =
        [
            .. mirrored.Where(one => scout.Reached.Contains(one.Owner)).Select(one => one.Registration),
        ];
        var hosts = new HostTraces(mirrors.Where(scout.Reached.Contains));

        var gauges = new RecountedGauges(
            [.. samplers?.Gauges.Below(node).Where(Counts) ?? [], .. hosts.ReadGauges()],
            Array.FindAll(added, one => one.Root == node.Root || hosts.Roots.Contains(one.Root)),
            scout,
            walker
        );
        HashSet<object> gauged = gauges.CollectFieldBuffers();
        HashSet<object> watched = samplers?.Watches.FindBuffers(Counts) ?? [];
        watched.UnionWith(hosts.FindBuffers(walker));
        var walk = new RootWalk(walker, resolved)
        {
            Covered = new CoveredBuffers(watched, FindBuffersOfDefault(node), gauged).UnlessEmpty(),
            Sought = gauges.Owners.Union<object>(gauged, ReferenceEqualityComparer.Instance),
            Request = census,
            Process = process,
            LateRoots = captured,
        };
        HeldMemory held = walk.Run()!;
        HashSet<object> reached = new(walk.Reached.Concat(roots), ReferenceEqualityComparer.Instance);

        // The watches have left the other side of the comparison with their buffers.
        var counted = TraceCount.Read(node, samplers?.Watches.Below(node).Where(Counts).SumBytes() ?? 0, gauges.Bytes);
        counted = hosts.Roots.Aggregate(counted, static (sum, host) => sum.Plus(HostTraces.ReadCount(host)));
        counted = counted with { CoveringBytes = Math.Max(0, counted.UnmeasuredBytes - gauges.AddedBytes) };
        return new(
            held,
            counted,
            gauges.Judge(reached, held.Holders),
            gauges.FindOwn(reached),
            hosts.Roots,
            walk.Census
        );

        bool Counts(IRegistration one) => node.Contains(one.Node) && (!one.IsMirrored || ofDefault.Contains(one));
    }

    private static (IRegistration, object)[] FindMirrored(TreeSamplers? samplers) =>
        [
            .. from one in samplers?.Registrations ?? []
            where one.IsMirrored
            let owner = one.ReadOwner()
            where owner is not (null or MemoryTrace)
            select (one, owner),
        ];

    private static MemoryTrace[] FindAddedToFields(MemoryTrace[] tops) =>
        [
            .. tops.SelectMany(top => top.Subtree())
                .Where(node => GaugedFields.MayNameAField(node.Name) && node.OwnAddedBytes > 0),
        ];

    // A fix watches a field there if it sees no trace.
    private static HashSet<object> FindBuffersOfDefault(MemoryTrace node) =>
        MemoryTrace.IsDefaultCreated && MemoryTrace.Default != node.Root
            ? MemoryTrace.Default.EnsureTree().Samplers?.Watches.FindBuffers(static _ => true) ?? []
            : [];
}
