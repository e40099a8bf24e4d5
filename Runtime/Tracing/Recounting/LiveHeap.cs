namespace MemTrace;

/// <summary>What a full collection has left, and the part of it that the roots did not hold.</summary>
/// <param name="Collection">The number of that collection.</param>
/// <param name="Bytes">What it has left.</param>
/// <param name="OutsideBytes">That part.</param>
internal sealed record LiveHeap(long Collection, long Bytes, long OutsideBytes)
{
    /// <summary>Compares a collection with the two readings around it, and with no others.</summary>
    /// <remarks>The larger of the two counts. A holder that grew or shrank between them would otherwise look like a missing root.</remarks>
    /// <param name="collection">The last full collection before the later reading began.</param>
    /// <param name="earlier">The reading before that one.</param>
    /// <param name="later">That reading.</param>
    public static LiveHeap? Pair(GCMemoryInfo collection, HeldMemory earlier, HeldMemory later)
    {
        if (collection.Index == (earlier.LiveHeap?.Collection ?? 0))
            return earlier.LiveHeap;

        long live = FullCollections.SurvivingBytesOf(collection);
        return new(collection.Index, live, Math.Max(0, live - Math.Max(earlier.Bytes, later.Bytes)));
    }
}
