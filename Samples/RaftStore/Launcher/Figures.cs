namespace RaftStore;

internal static class Figures
{
    /// <summary>The hit rate of all these processes, and the highest peaks of any one.</summary>
    public static string Describe(IReadOnlyCollection<NodeStatus> nodes)
    {
        long lookups = nodes.Sum(node => node.Hits + node.Misses);
        string process =
            $"Peak heap {Peak(node => node.PeakHeapBytes)}, working set {Peak(node => node.PeakWorkingSetBytes)}, table {Peak(node => node.TableBytes)}";
        return lookups == 0
            ? $"{process}."
            : $"{process}, trace {Peak(node => node.PeakTraceBytes)}. Hit rate {100.0 * nodes.Sum(node => node.Hits) / lookups:F1}%.";

        string Peak(Func<NodeStatus, long> bytes) => Size(nodes.Max(bytes));
    }

    public static string Size(long bytes) => $"{bytes / 1e6:F2} MB";
}
