namespace MemTrace;

/// <summary>The buffers that watches read. It keeps them alive, so only a recount in a test has one. Not thread-safe.</summary>
/// <param name="ofNode">Those of the recounted node's watches.</param>
/// <param name="ofDefault">Those of <see cref="MemoryTrace.Default"/>, if that is another tree.</param>
internal sealed class WatchedBuffers(HashSet<object> ofNode, HashSet<object> ofDefault)
{
    public BufferSums Classify(object buffer, long bytes) =>
        ofNode.Contains(buffer) ? new(bytes, Watched: bytes)
        : ofDefault.Contains(buffer) ? new(bytes, WatchedInDefault: bytes)
        : new(bytes);
}
