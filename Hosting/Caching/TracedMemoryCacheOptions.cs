namespace MemTrace.Hosting;

/// <summary>The options of <c>AddTracedMemoryCache</c>. They are read once.</summary>
public sealed class TracedMemoryCacheOptions
{
    /// <summary>The name of the cache's node, which is a child of the root.</summary>
    public string Name { get; set; } = "memory-cache";

    /// <summary>
    /// Gets an entry's key and value, and returns the value's size in bytes. With null, the value is measured or estimated.
    /// The key and the entry's overhead are added. It is called from any thread. If it throws or returns a negative number,
    /// setting the entry throws, and the cache is unchanged. It is asked again whenever the value is measured again, as a
    /// task or a <see cref="Lazy{T}"/> is once it has its result. A failure is then logged, and the value is estimated.
    /// </summary>
    public Func<object, object?, long?>? SizeOf { get; set; }
}
