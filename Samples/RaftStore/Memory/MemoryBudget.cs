using MemTrace;
using MemTrace.Hosting;

namespace RaftStore;

/// <summary>
/// Divides a node's limit. Requests have their own share, so they cannot starve the applier that they wait for. A quarter
/// is left for what no reservation covers: the cache's tables, the records of copies, and entries on their way in.
/// </summary>
internal sealed class MemoryBudget
{
    public const int DefaultBytes = 8 << 20;
    public const int MinBytes = 256 << 10;

    public MemoryBudget(MemoryTrace root)
    {
        long limit = root.LimitBytes ?? throw new ArgumentException("The trace needs a limit.", nameof(root));
        (Requests, Log) = (root.Child("requests"), root.Child("log"));
        (Requests.LimitBytes, Log.LimitBytes) = (limit / 8, limit / 8 * 5);
        (Apply, Replication) = (Log.Child("apply"), Log.Child("replication"));
        MaxEntries = (int)(limit / 4096);
    }

    public MemoryTrace Requests { get; }

    public MemoryTrace Log { get; }

    public MemoryTrace Apply { get; }

    public MemoryTrace Replication { get; }

    /// <summary>Bounds the cache and the apply queue, so that their records fit even if entries are tiny.</summary>
    public int MaxEntries { get; }

    /// <summary>Starts eviction a little before the log's share is full.</summary>
    public static void SetMarks(MemTraceOptions options) =>
        (options.LowMark, options.NearHighMark, options.HighMark) = (0.35, 0.45, 0.5);
}
