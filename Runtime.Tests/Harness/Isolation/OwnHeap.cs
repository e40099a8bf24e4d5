namespace MemTrace.Testing;

/// <summary>The collector's figures for the whole process. Each member fails a test that lacks <see cref="OwnProcessAttribute"/>.</summary>
#pragma warning disable RS0030 // These calls replace the banned ones.
public static class OwnHeap
{
    /// <summary>The number of full collections so far.</summary>
    public static int FullCollections => Checked(GC.CollectionCount(GC.MaxGeneration));

    /// <summary>The bytes that the last full blocking collection has found alive.</summary>
    public static long PromotedBytes => Checked(GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes);

    /// <inheritdoc cref="GC.GetTotalMemory"/>
    public static long GetTotalMemory(bool forceFullCollection) => Checked(GC.GetTotalMemory(forceFullCollection));

    /// <inheritdoc cref="GC.TryStartNoGCRegion(long)"/>
    public static bool TryStartNoGCRegion(long totalSize) => GC.TryStartNoGCRegion(Checked(totalSize));

    private static T Checked<T>(T value)
    {
        Assert.True(OwnProcess.IsCurrent, "Other tests share this heap. Add [OwnProcess] to the test.");
        return value;
    }
}
