namespace MemTrace;

/// <summary>How a <see cref="TracedArrayPool{T}"/> or a <see cref="TracedMemoryPool{T}"/> behaves. Immutable.</summary>
public sealed class TracedPoolOptions
{
    /// <summary>
    /// Whether a second or foreign return throws <see cref="InvalidOperationException"/>. Either way it is counted in the
    /// metric <c>memtrace.pools.invalid_returns</c>, and never reaches the wrapped pool.
    /// </summary>
    public bool ThrowsOnInvalidReturn { get; init; }

    /// <summary>
    /// Whether each rental keeps its stack, which also names the callers that see only the pool's base type. It is meant
    /// for tests: it costs many times what renting costs.
    /// </summary>
    public bool CapturesStacks { get; init; }

    /// <summary>
    /// Whether rented bytes count toward the limits of the trace. The default is true. With false, they are shown, but hold up
    /// no reservation. Use that for buffers which only a granted request can free, such as Kestrel's.
    /// </summary>
    public bool CountsTowardLimits { get; init; } = true;
}
