namespace MemTrace;

/// <summary>Runs <see cref="MemoryTrace.Recount"/>. Unlike a reading, it never gives up, and it finds out which count covers which bytes.</summary>
internal static class ExactRecount
{
    public static MemoryRecount Take(MemoryTrace node, object[] roots)
    {
        TreeSamplers? samplers = node.EnsureTree().Samplers;
        samplers?.Measure(isExact: true);
        var gauges = new RecountedGauges(node);
        var walker = new HeapWalker(node.EnsureTree().WalkOptions);
        var walk = new RootWalk(walker, Array.ConvertAll(roots, StaticRoot.Resolve))
        {
            Watched = new WatchedBuffers(FindWatchedBuffers(node), FindBuffersOfDefault(node)),
            Sought = gauges.Owners,
        };
        HeldMemory held = walk.Run()!;

        // The watches have left the other side of the comparison with their buffers.
        var counted = TraceCount.Read(node, samplers?.Watches.SumBytes(node) ?? 0, gauges.Bytes);
        long covering = Saturating.Add(counted.UnmeasuredBytes, gauges.Bytes - gauges.ForeignBytes(walk.Reached));
        return new MemoryRecount(held, counted with { CoveringBytes = covering });
    }

    private static HashSet<object> FindWatchedBuffers(MemoryTrace node) =>
        node.EnsureTree().Samplers?.Watches.FindBuffers(node) ?? [];

    // A fix watches a field there if it sees no trace.
    private static HashSet<object> FindBuffersOfDefault(MemoryTrace node) =>
        MemoryTrace.IsDefaultCreated && MemoryTrace.Default != node.Root ? FindWatchedBuffers(MemoryTrace.Default) : [];
}
