namespace MemTrace;

/// <summary>Runs <see cref="MemoryTrace.Recount"/>. Unlike a reading, it never gives up, and it finds out which count covers which bytes.</summary>
internal static class ExactRecount
{
    public static MemoryRecount Take(MemoryTrace node, object[] roots)
    {
        TreeSamplers? samplers = node.EnsureTree().Samplers;
        samplers?.Measure(isExact: true);
        OwnedGauge[] gauges =
        [
            .. samplers?.Gauges.Below(node).Select(one => new OwnedGauge(one.Node, one.ReadOwner(), one.Bytes)) ?? [],
        ];

        // Tests that share a trace register the same gauge for different objects.
        IGrouping<(MemoryTrace, Type), OwnedGauge>[] rivals =
        [
            .. gauges
                .Where(gauge => gauge.Owner is not (null or Type))
                .GroupBy(gauge => (gauge.Node, gauge.Owner!.GetType())),
        ];
        var walk = new RootWalk(
            new HeapWalker(node.EnsureTree().WalkOptions),
            Array.ConvertAll(roots, StaticRoot.Resolve)
        )
        {
            Watched = new WatchedBuffers(FindWatchedBuffers(node), FindBuffersOfDefault(node)),
            Sought =
            [
                .. gauges.Select(gauge => gauge.Owner).OfType<object>().Distinct(ReferenceEqualityComparer.Instance),
            ],
        };
        HeldMemory held = walk.Run()!;

        long foreignBytes = Sum(
            rivals.Where(same => same.Any(IsReached)).SelectMany(same => same).Where(gauge => !IsReached(gauge))
        );
        var counted = TraceCount.Read(node, samplers?.Watches.SumBytes(node) ?? 0, Sum(gauges));
        return new MemoryRecount(
            held,
            counted with
            {
                CoveringBytes = Saturating.Add(counted.UnmeasuredBytes, Sum(gauges) - foreignBytes),
            }
        );

        bool IsReached(OwnedGauge gauge) => walk.Reached.Contains(gauge.Owner!);
    }

    private static long Sum(IEnumerable<OwnedGauge> gauges) =>
        gauges.Aggregate(0L, static (sum, gauge) => Saturating.Add(sum, gauge.Bytes));

    private static HashSet<object> FindWatchedBuffers(MemoryTrace node) =>
        node.EnsureTree().Samplers?.Watches.FindBuffers(node) ?? [];

    // A fix watches a field there if it sees no trace.
    private static HashSet<object> FindBuffersOfDefault(MemoryTrace node) =>
        MemoryTrace.IsDefaultCreated && MemoryTrace.Default != node.Root ? FindWatchedBuffers(MemoryTrace.Default) : [];

    private sealed record OwnedGauge(MemoryTrace Node, object? Owner, long Bytes);
}
