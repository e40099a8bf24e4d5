using DotNext.Net.Cluster.Consensus.Raft.StateMachine;

namespace RaftStore;

/// <summary>
/// Deletes the file of a snapshot whose transfer failed. <see cref="SimpleStateMachine"/> keeps the incomplete file, and
/// would try to restore it at the next start.
/// </summary>
internal sealed class SnapshotCleanup(StoreStateMachine machine, NodeSettings settings) : IStateMachine
{
    private readonly IStateMachine _inner = machine;

    public ISnapshot? Snapshot => _inner.Snapshot;

    public ValueTask ReclaimGarbageAsync(long watermark, CancellationToken token) =>
        _inner.ReclaimGarbageAsync(watermark, token);

    public async ValueTask<long> ApplyAsync(LogEntry entry, CancellationToken token)
    {
        try
        {
            return await _inner.ApplyAsync(entry, token);
        }
        catch when (entry.IsSnapshot)
        {
            File.Delete(Path.Combine(settings.SnapshotFolder, $"{entry.Index}-{entry.Term}"));
            throw;
        }
    }
}
