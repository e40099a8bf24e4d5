namespace MemTrace;

/// <summary>How much memory is left before the collector or the kernel ends the process. Thread-safe.</summary>
internal static class ProcessRoom
{
    private static readonly CgroupMemoryUsage s_container = new();

    // To look for a group that does not exist throws, so that happens only once.
    private static volatile bool s_hasNoContainer;

    /// <summary>Garbage that the next collection frees is room.</summary>
    public static long ReadBytes(IHeap heap)
    {
        HeapFigures figures = heap.Read();
        long inHeap = figures.LimitBytes - Math.Min(figures.Bytes, figures.LeftBytes) - figures.FixedGapBytes;
        return Math.Max(0, Math.Min(inHeap, ReadInContainer()));
    }

    private static long ReadInContainer()
    {
        if (!s_hasNoContainer && s_container.ReadIfLimited() is { } usage)
            return usage.LimitBytes - usage.UsedBytes;

        s_hasNoContainer = true;
        return long.MaxValue;
    }
}
