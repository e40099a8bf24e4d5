using DotNext.IO;
using MemTrace;
using CommittedEntry = DotNext.Net.Cluster.Consensus.Raft.StateMachine.LogEntry;

namespace RaftStore;

/// <summary>Copies each committed entry out of the cache, and queues the copy for the apply worker.</summary>
internal sealed class QueuedStateMachine(
    NodeSettings settings,
    KeyValueTable table,
    EntryCache cache,
    MemoryBudget budget
) : StoreStateMachine(settings, table)
{
    private readonly ApplyQueue _queue = new(table, budget.MaxEntries);

    public override Task DrainAsync(CancellationToken token) => _queue.DrainAsync(token);

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await _queue.DisposeAsync();
    }

    protected override async ValueTask ExecuteAsync(CommittedEntry entry, CancellationToken token)
    {
        await _queue.WaitForRoomAsync(token);
        if (cache.TryCopyRange(entry.Index, entry.Index + 1, out CachedEntries? cached))
        {
            budget.Apply.Report(cached);
            _queue.Enqueue(cached);
            return;
        }

        using MemoryReservation room = await budget.Apply.ReserveAsync(entry.Length.GetValueOrDefault(), token);
        byte[] payload = await entry.ToByteArrayAsync(token: token);
        CachedEntries loaded = cache.CopyOf([new LogEntry(entry.Index, entry.Term, type: 0, payload)]);
        budget.Apply.Report(loaded);
        _queue.Enqueue(loaded);
    }
}
