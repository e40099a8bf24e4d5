using DotNext.Net.Cluster.Consensus.Raft;
using MemTrace;

namespace RaftStore;

/// <summary>Back-pressure: a write waits for room before its body is read, and keeps that room until it is applied.</summary>
internal sealed class ReservedKeyRequests(RaftCluster cluster, StoreStateMachine machine, MemoryBudget budget)
    : KeyRequests(cluster, machine)
{
    protected override async Task<IResult> WriteAsync(WriteHeader header, Stream body, CancellationToken token)
    {
        using MemoryReservation reservation = await budget.Requests.ReserveAsync(header.CommandLength, token);
        return await base.WriteAsync(header, body, token);
    }
}
