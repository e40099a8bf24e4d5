namespace MemTrace;

/// <summary>The bytes of the objects on the heap, with the garbage that is not collected yet. Thread-safe.</summary>
/// <remarks>
/// <see cref="GC.GetTotalMemory"/> is too low, and even negative, while pinned objects keep regions in generation 0. The heap has
/// at least what the last collection left and what was allocated since, so the higher of the two figures counts.
/// </remarks>
internal static class HeapUsage
{
    private static volatile Collection? s_lastSeen;

    public static long ReadBytes() => ReadBytes(GC.GetGCMemoryInfo());

    /// <param name="last">What the collector has just told about its last collection.</param>
    public static long ReadBytes(GCMemoryInfo last)
    {
        long allocated = GC.GetTotalAllocatedBytes();
        Collection? seen = s_lastSeen;
        if (seen?.Index != last.Index)
            s_lastSeen = seen = new Collection(last.Index, allocated);

        // The collector does not tell what was allocated before it ran, so this counts from the first reading after it.
        long atLeast = LeftBy(last) + (allocated - seen.AllocatedBytes);
        return Math.Max(GC.GetTotalMemory(forceFullCollection: false), atLeast);
    }

    /// <summary>The bytes of the objects that a collection of any kind has left, with the garbage of older generations.</summary>
    public static long LeftBy(GCMemoryInfo collection) =>
        Math.Max(0, collection.HeapSizeBytes - collection.FragmentedBytes);

    /// <summary>Just as a background collection begins, the collector can give its number without its figures.</summary>
    public static bool HasEnded(GCMemoryInfo collection) => collection.HeapSizeBytes > 0;

    private sealed record Collection(long Index, long AllocatedBytes);
}
