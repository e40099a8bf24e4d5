namespace MemTrace;

/// <summary>What a node and those below it count, without the bytes of <see cref="MemoryTrace.WatchAll"/>.</summary>
/// <param name="AddedBytes">The bytes from <see cref="MemoryTrace.Add"/>.</param>
/// <param name="UnmeasuredBytes">Those, with reservations and rented buffers.</param>
/// <param name="CoveringBytes">Those, with the gauges and watched fields that stand against the roots' buffers.</param>
/// <param name="TotalBytes">All of the node's bytes, also those of entry caches and their reported copies.</param>
internal readonly record struct TraceCount(long AddedBytes, long UnmeasuredBytes, long CoveringBytes, long TotalBytes)
{
    public static TraceCount Read(MemoryTrace node, long watchedFieldBytes) =>
        Read(node, watchedFieldBytes, node.EnsureTree().Samplers?.Gauges.Below(node).SumBytes() ?? 0);

    /// <remarks>It adds the parts up. To subtract from the node's total would race with a reading that is being published.</remarks>
    public static TraceCount Read(MemoryTrace node, long watchedFieldBytes, long gaugeBytes)
    {
        MemoryTraceStatistics statistics = node.GetStatistics();
        long unmeasured = UnmeasuredBytesOf(statistics);
        Int128 covering = (Int128)unmeasured + watchedFieldBytes + gaugeBytes;
        return new(
            statistics.AddedBytes,
            unmeasured,
            long.CreateSaturating(covering),
            long.CreateSaturating(covering + statistics.Parts.Total + node.PartBytes)
        );
    }

    public static long UnmeasuredBytesOf(MemoryTraceStatistics statistics) =>
        long.CreateSaturating((Int128)statistics.AddedBytes + statistics.ReservedBytes + statistics.RentedBytes);

    public TraceCount Plus(TraceCount other) => Combine(other, Saturating.Add);

    public TraceCount Minus(TraceCount part) => Combine(part, static (whole, bytes) => Math.Max(0, whole - bytes));

    private TraceCount Combine(TraceCount other, Func<long, long, long> combine) =>
        new(
            combine(AddedBytes, other.AddedBytes),
            combine(UnmeasuredBytes, other.UnmeasuredBytes),
            combine(CoveringBytes, other.CoveringBytes),
            combine(TotalBytes, other.TotalBytes)
        );
}
