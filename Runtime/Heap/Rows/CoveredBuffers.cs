namespace MemTrace;

/// <summary>The buffers that belong to a certain count. It keeps them alive, so only a recount in a test has one. Not thread-safe.</summary>
/// <param name="watched">Those of the recounted node's watches.</param>
/// <param name="watchedInDefault">Those of the watches of <see cref="MemoryTrace.Default"/>, if that is another tree.</param>
/// <param name="gauged">Those of the fields that a gauge's node is named for.</param>
internal sealed class CoveredBuffers(HashSet<object> watched, HashSet<object> watchedInDefault, HashSet<object> gauged)
{
    /// <summary>Null if there are none, which spares a walk the lookups.</summary>
    public CoveredBuffers? UnlessEmpty() => watched.Count + watchedInDefault.Count + gauged.Count == 0 ? null : this;

    /// <summary>Whether a watch has the buffer, and no gauge of a field has it too.</summary>
    public bool IsOnlyWatched(object buffer) => watched.Contains(buffer) && !gauged.Contains(buffer);

    public BufferSums Classify(object buffer, long bytes) =>
        watched.Contains(buffer)
            ? new(bytes, Watched: bytes)
            : new(
                bytes,
                WatchedInDefault: watchedInDefault.Contains(buffer) ? bytes : 0,
                Gauged: gauged.Contains(buffer) ? bytes : 0
            );
}
