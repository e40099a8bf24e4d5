using System.Diagnostics;
using DotNext.Net.Cluster.Consensus.Raft;
using MemTrace;

namespace RaftStore;

/// <summary>The answer to <c>GET /status</c>. Counts and peaks cover the life of the process.</summary>
internal sealed record NodeStatus(
    bool IsLeader,
    long CommittedIndex,
    long Hits,
    long Misses,
    long TableBytes,
    long TraceBytes,
    long PeakTraceBytes,
    long PeakHeapBytes,
    long PeakWorkingSetBytes
);

internal sealed class StatusReader(RaftCluster cluster, KeyValueTable table, MemoryTrace? trace = null)
{
    private long _peakHeapBytes;

    public void SampleHeap() =>
        _peakHeapBytes = Math.Max(_peakHeapBytes, GC.GetTotalMemory(forceFullCollection: false));

    public NodeStatus Read()
    {
        using var process = Process.GetCurrentProcess();
        MemoryTraceStatistics statistics = trace?.GetStatistics() ?? default;
        return new NodeStatus(
            !cluster.LeadershipToken.IsCancellationRequested,
            cluster.AuditTrail.LastCommittedEntryIndex,
            statistics.Hits,
            statistics.Misses,
            table.Bytes,
            statistics.TotalBytes,
            trace?.PeakBytes ?? 0,
            _peakHeapBytes,
            process.PeakWorkingSet64
        );
    }
}
