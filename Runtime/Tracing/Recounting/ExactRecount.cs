namespace MemTrace;

/// <summary>A recount in a test. Unlike a reading, it never gives up, and it finds out which count covers which bytes.</summary>
/// <param name="Held">What the roots hold.</param>
/// <param name="Counted">What the node counts. Its gauges are not among the covering bytes.</param>
/// <param name="Gauges">What those cover.</param>
/// <param name="OwnGauges">The gauges that belong to no other test.</param>
/// <param name="Census">The objects by row and type, if that was asked for. The result then has no rows.</param>
internal sealed record ExactRecount(
    HeldMemory Held,
    TraceCount Counted,
    GaugeFindings Gauges,
    Registration<long>[] OwnGauges,
    IReadOnlyList<CensusEntry> Census
)
{
    public static ExactRecount Take(MemoryTrace node, object[] roots, bool takesCensus = false)
    {
        TreeSamplers? samplers = node.EnsureTree().Samplers;
        samplers?.Measure(isExact: true);
        var walker = new HeapWalker(node.EnsureTree().WalkOptions);
        var gauges = new RecountedGauges(node, walker);
        HashSet<object> gauged = gauges.CollectFieldBuffers();
        var walk = new RootWalk(walker, Array.ConvertAll(roots, StaticRoot.Resolve))
        {
            Covered = new(FindWatchedBuffers(node), FindBuffersOfDefault(node), gauged),
            Sought = gauges.Owners.Union<object>(gauged, ReferenceEqualityComparer.Instance),
            TakesCensus = takesCensus,
        };
        HeldMemory held = walk.Run()!;
        HashSet<object> reached = new(walk.Reached.Concat(roots), ReferenceEqualityComparer.Instance);

        // The watches have left the other side of the comparison with their buffers.
        var counted = TraceCount.Read(node, samplers?.Watches.SumBytes(node) ?? 0, gauges.Bytes);
        counted = counted with { CoveringBytes = counted.UnmeasuredBytes };
        return new(held, counted, gauges.Judge(reached), gauges.FindOwn(reached), walk.Census);
    }

    private static HashSet<object> FindWatchedBuffers(MemoryTrace node) =>
        node.EnsureTree().Samplers?.Watches.FindBuffers(node) ?? [];

    // A fix watches a field there if it sees no trace.
    private static HashSet<object> FindBuffersOfDefault(MemoryTrace node) =>
        MemoryTrace.IsDefaultCreated && MemoryTrace.Default != node.Root ? FindWatchedBuffers(MemoryTrace.Default) : [];
}
