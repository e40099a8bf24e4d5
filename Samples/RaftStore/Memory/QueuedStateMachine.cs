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

        using MemoryReservation room = await ReserveAsync(entry.Length.GetValueOrDefault(), token);
        byte[] payload = await entry.ToByteArrayAsync(token: token);
        CachedEntries loaded = cache.CopyOf([new LogEntry(entry.Index, entry.Term, type: 0, payload)]);
        budget.Apply.Report(loaded);
        _queue.Enqueue(loaded);
    }

    private ValueTask<MemoryReservation> ReserveAsync(long bytes, CancellationToken token)
    {
        // Join the queue before evicting, so that no append takes the room.
        ValueTask<MemoryReservation> room = budget.Apply.ReserveAsync(bytes, token);
        if (!room.IsCompleted)
            cache.Evict(EvictionScope.All);
        return room;
    }
}
