namespace MemTrace;

/// <summary>What a node and those below it count, without the bytes of <see cref="MemoryTrace.WatchAll"/>.</summary>
/// <param name="AddedBytes">The bytes from <see cref="MemoryTrace.Add"/>.</param>
/// <param name="BytesBesideEntryCaches">Those, with reservations, rented buffers, gauges and watched fields.</param>
/// <param name="TotalBytes">Those, with entry caches and their reported copies.</param>
internal readonly record struct TraceCount(long AddedBytes, long BytesBesideEntryCaches, long TotalBytes)
{
    /// <remarks>It adds the parts up. To subtract from the node's total would race with a reading that is being published.</remarks>
    public static TraceCount Read(MemoryTrace node, long watchedFieldBytes)
    {
        MemoryTraceStatistics statistics = node.GetStatistics();
        Int128 measured = (Int128)watchedFieldBytes + (node.EnsureTree().Samplers?.Gauges.SumBytes(node) ?? 0);
        Int128 beside = measured + statistics.AddedBytes + statistics.ReservedBytes + statistics.RentedBytes;
        return new(
            statistics.AddedBytes,
            long.CreateSaturating(beside),
            long.CreateSaturating(beside + statistics.Parts.Total + node.PartBytes)
        );
    }
}
