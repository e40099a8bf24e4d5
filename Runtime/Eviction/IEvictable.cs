namespace MemTrace;

/// <summary>A cache of your own that <see cref="MemoryPressure"/> can evict.</summary>
/// <remarks>
/// The members are called from any thread, also at the same time, and under no lock of MemTrace. That includes a thread that
/// is reserving, so do not reserve or call <see cref="MemoryTrace.TryAdd"/> under a lock that they take. If one throws,
/// the cache is skipped until the next <see cref="MemoryPressure.Check"/>, and a check throws an
/// <see cref="InvalidOperationException"/> that names the cache and has that exception inside.
/// </remarks>
public interface IEvictable
{
    /// <summary>The node that the cache charges its bytes to. It is read when the cache is registered.</summary>
    MemoryTrace Trace { get; }

    /// <summary>How many bytes <see cref="Evict"/> could free now. Every request that lacks room reads it, so keep it cheap.</summary>
    long EvictableBytes { get; }

    /// <summary>The values that the cache has added to <see cref="Trace"/>. While it is registered, no watch of that tree is charged for them.</summary>
    /// <remarks>It is empty by default. A reading of watched fields enumerates it, and is incomplete if that throws.</remarks>
    IEnumerable<object> CountedValues => [];

    /// <summary>Drops entries, and releases their bytes from <see cref="Trace"/> before it returns.</summary>
    /// <param name="bytes">How many bytes are needed. It is positive. The cache may free more.</param>
    /// <returns>How many bytes it freed.</returns>
    long Evict(long bytes);
}
