namespace MemTrace;

/// <summary>How much memory is left before the collector or the kernel ends the process. Thread-safe.</summary>
internal static class ProcessRoom
{
    // Null if the process has no control group with a limit.
    private static readonly CgroupMemoryUsage? s_container = new CgroupMemoryUsage() is var own && own.ReadIfLimited() is not null ? own : null;

    /// <summary>Garbage that the next collection frees is room.</summary>
    public static long ReadBytes(IHeap heap)
    {
        HeapFigures figures = heap.Read();
        long inHeap = figures.LimitBytes - Math.Min(figures.Bytes, figures.LeftBytes);
        long inContainer = s_container?.ReadIfLimited() is { } usage ? usage.LimitBytes - usage.UsedBytes : long.MaxValue;
        return Math.Max(0, Math.Min(inHeap, inContainer));
    }
}
