using DotNext.Buffers;
using DotNext.IO;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;

namespace RaftStore;

/// <summary>Applies committed entries to the table, and takes snapshots of it.</summary>
internal class StoreStateMachine(NodeSettings settings, KeyValueTable table)
    : SimpleStateMachine(new DirectoryInfo(settings.SnapshotFolder))
{
    public const int SnapshotInterval = 2048;

    [MemTrace.CountsMemory]
    private long _snapshotBytes;

    public KeyValueTable Table => table;

    /// <summary>The bytes of the snapshots that are being written. A snapshot must not wait for room, so no limit applies to them.</summary>
    public long SnapshotBytes => Volatile.Read(ref _snapshotBytes);

    /// <summary>Waits until the table shows every entry that the log has passed to this state machine.</summary>
    public virtual Task DrainAsync(CancellationToken token) => Task.CompletedTask;

    protected virtual async ValueTask ExecuteAsync(LogEntry entry, CancellationToken token)
    {
        using MemoryOwner<byte> command = await entry.ToMemoryAsync(token: token);
        table.Apply(command.Span);
    }

    protected sealed override async ValueTask<bool> ApplyAsync(LogEntry entry, CancellationToken token)
    {
        if (entry.Length > 0)
            await ExecuteAsync(entry, token);
        return entry.Index % SnapshotInterval == 0;
    }

    protected sealed override async ValueTask PersistAsync(IAsyncBinaryWriter writer, CancellationToken token)
    {
        await DrainAsync(token);
        using var snapshot = new MemoryStream();
        table.Save(snapshot);
        long size = snapshot.Capacity;
        Interlocked.Add(ref _snapshotBytes, size);
        try
        {
            await writer.WriteAsync(snapshot.GetBuffer().AsMemory(0, (int)snapshot.Length), null, token);
        }
        finally
        {
            Interlocked.Add(ref _snapshotBytes, -size);
        }
    }

    protected sealed override async ValueTask RestoreAsync(FileInfo snapshotFile, CancellationToken token)
    {
        await DrainAsync(token);
        using FileStream snapshot = snapshotFile.OpenRead();
        table.Load(snapshot);
    }
}
