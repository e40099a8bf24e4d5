namespace MemTrace;

/// <summary>The content of some buffers, in bytes.</summary>
/// <param name="All">All of it.</param>
/// <param name="Watched">The part that the watches of the recounted node read.</param>
/// <param name="WatchedInDefault">The part that only the watches of <see cref="MemoryTrace.Default"/> read, in another tree.</param>
/// <param name="Gauged">The part that no watch reads, and that is in a field which a gauge's node is named for.</param>
internal readonly record struct BufferSums(long All, long Watched = 0, long WatchedInDefault = 0, long Gauged = 0)
{
    /// <summary>What a count must cover.</summary>
    public long Unwatched => All - Watched;

    public static BufferSums operator +(BufferSums left, BufferSums right) =>
        new(
            left.All + right.All,
            left.Watched + right.Watched,
            left.WatchedInDefault + right.WatchedInDefault,
            left.Gauged + right.Gauged
        );
}
