using DotNext.IO.Log;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;

namespace RaftStore;

/// <summary>DotNext's log, with workarounds for two faults in how version 6.12.2 installs a leader's snapshot.</summary>
/// <remarks>
/// Use it only as <see cref="IPersistentState"/>, because the base methods are not virtual. A decorator is not possible:
/// that interface has an internal setter.
/// </remarks>
internal class StoreLog(NodeSettings settings, StoreStateMachine machine)
    : WriteAheadLog(new Options { Location = settings.Folder, ChunkSize = 1 << 20 }, machine),
        IAuditTrail<IRaftLogEntry>
{
    private readonly ISnapshotManager _snapshots = machine;

    protected long SnapshotIndex => _snapshots.Snapshot?.Index ?? 0;

    ValueTask IAuditTrail<IRaftLogEntry>.AppendAsync<TEntry>(TEntry entry, long startIndex, CancellationToken token) =>
        AppendOrInstallAsync(entry, startIndex, token);

    protected ValueTask AppendOrInstallAsync<TEntry>(TEntry entry, long index, CancellationToken token)
        where TEntry : IRaftLogEntry =>
        entry.IsSnapshot ? InstallAsync(entry, index, token) : AppendAsync(entry, index, token);

    private async ValueTask InstallAsync(IRaftLogEntry snapshot, long index, CancellationToken token)
    {
        await WaitUntilIdleAsync(token);
        try
        {
            await AppendAsync(snapshot, index, token);
        }
        catch when (index > SnapshotIndex)
        {
            // SimpleStateMachine keeps the incomplete file, and would try to restore it at the next start.
            File.Delete(Path.Combine(settings.SnapshotFolder, $"{index}-{snapshot.Term}"));
            throw;
        }
    }

    // The flusher reads the snapshot index before it takes its lock. If a snapshot is installed in between, it looks for
    // pages that never existed, and the log fails for good. Raft appends and commits nothing during this call.
    private async ValueTask WaitUntilIdleAsync(CancellationToken token)
    {
        await WaitForApplyAsync(LastCommittedEntryIndex, token);

        // An empty overwrite forces a flush. Only the second is sure to have started after the last commit.
        for (int flush = 0; flush < 2; flush++)
        {
            if (LastEntryIndex > SnapshotIndex)
                await AppendAsync(ILogEntryProducer<IRaftLogEntry>.Empty, LastEntryIndex, token: token);
            await FlushAsync(token);
        }
    }
}
