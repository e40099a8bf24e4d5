namespace MemTrace;

/// <summary>The collector's figures at one time.</summary>
/// <param name="Bytes">The objects on the heap, with all garbage.</param>
/// <param name="LeftBytes">What the last collection has left, with the garbage of older generations. Before the first, all bytes.</param>
/// <param name="OldBytes">The part of them that only a full collection frees.</param>
/// <param name="CommittedBytes">The memory that the collector has from the operating system.</param>
/// <param name="LimitBytes">The most that it may have.</param>
internal readonly record struct HeapFigures(
    long Bytes,
    long LeftBytes,
    long OldBytes,
    long CommittedBytes,
    long LimitBytes
)
{
    /// <summary>The free space between objects that the last collection has left. It counts toward the limit too.</summary>
    public long GapBytes { get; init; }

    /// <summary>The part of it that a full compacting collection could not close, because pinned objects lie between.</summary>
    public long FixedGapBytes { get; init; }
}
