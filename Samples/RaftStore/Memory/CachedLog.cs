using DotNext.IO;
using DotNext.IO.Log;
using DotNext.Net.Cluster.Consensus.Raft;
using MemTrace;

namespace RaftStore;

/// <summary>A write-ahead log that serves recent entries from an <see cref="EntryCache"/>.</summary>
internal sealed class CachedLog(NodeSettings settings, StoreStateMachine machine, EntryCache cache, MemoryBudget budget)
    : StoreLog(settings, machine),
        IAuditTrail<IRaftLogEntry>
{
    // Entries must enter the cache in the order in which they enter the log.
    private readonly SemaphoreSlim _appending = new(1);

    async ValueTask<TResult> IAuditTrail<IRaftLogEntry>.ReadAsync<TResult>(
        ILogEntryConsumer<IRaftLogEntry, TResult> reader,
        long startIndex,
        long endIndex,
        CancellationToken token
    )
    {
        // Only the base can serve the snapshot that has replaced these entries.
        cache.CompactTo(SnapshotIndex + 1);
        if (reader.LogEntryMetadataOnly && startIndex == endIndex)
        {
            if (cache.TryGetTerm(startIndex, out long term))
                return await reader.ReadAsync<EmptyLogEntry, EmptyLogEntry[]>([new() { Term = term }], null, token);
        }
        else if (cache.TryCopyRange(startIndex, endIndex + 1, out CachedEntries? copy))
        {
            using (copy)
            {
                budget.Replication.Report(copy);
                return await reader.ReadAsync<BinaryLogEntry, RaftEntries>(new RaftEntries(copy), null, token);
            }
        }

        return await ReadAsync(reader, startIndex, endIndex, token);
    }

    ValueTask<long> IAuditTrail<IRaftLogEntry>.AppendAsync<TEntry>(TEntry entry, CancellationToken token) =>
        WriteAsync(entry, null, token);

    async ValueTask IAuditTrail<IRaftLogEntry>.AppendAsync<TEntry>(
        TEntry entry,
        long startIndex,
        CancellationToken token
    ) => await WriteAsync(entry, startIndex, token);

    async ValueTask IAuditTrail<IRaftLogEntry>.AppendAsync<TEntry>(
        ILogEntryProducer<TEntry> entries,
        long startIndex,
        bool skipCommitted,
        CancellationToken token
    )
    {
        // One entry at a time: the leader's batch can be larger than this node's limit.
        for (long index = startIndex; await entries.MoveNextAsync(); index++)
        {
            if (!skipCommitted || index > LastCommittedEntryIndex)
                await WriteAsync(entries.Current, index, token);
        }
    }

    private async ValueTask<long> WriteAsync<TEntry>(TEntry entry, long? startIndex, CancellationToken token)
        where TEntry : IRaftLogEntry
    {
        await _appending.WaitAsync(token);
        try
        {
            // The cache may lack an entry of the log, but must never hold one that the log has overwritten.
            long index = startIndex ?? LastEntryIndex + 1;
            cache.TruncateFrom(index);
            using MemoryReservation? room = IsPlain(entry) && entry.Length is { } length ? TryMakeRoom(length) : null;
            if (room is null)
            {
                await AppendOrInstallAsync(entry, index, token);
                return index;
            }

            // An entry from the network can be read only once.
            byte[] payload = await entry.ToByteArrayAsync(token: token);
            await AppendAsync(new BinaryLogEntry { Term = entry.Term, Content = payload }, index, token);
            Cache(new LogEntry(index, entry.Term, type: 0, payload));
            return index;
        }
        finally
        {
            _appending.Release();
        }
    }

    private static bool IsPlain<TEntry>(TEntry entry)
        where TEntry : IRaftLogEntry =>
        entry
            is { IsSnapshot: false, IsConfiguration: false, CommandId: null }
                and not IInputLogEntry { Context: not null };

    // An append never waits for memory, because that would hold up heartbeats and votes.
    private MemoryReservation? TryMakeRoom(long bytes)
    {
        if (budget.Log.TryReserve(bytes, out MemoryReservation? room))
            return room;

        // The refusal has evicted the cache, if that makes room.
        return budget.Log.TryReserve(bytes, out room) ? room : null;
    }

    private void Cache(LogEntry entry)
    {
        if (entry.Index != cache.LastIndex + 1)
            cache.Reset(entry.Index);
        cache.CompactTo(entry.Index + 1 - budget.MaxEntries);
        cache.Append([entry]);
        // The base can serve the entry from now on, so it may be evicted.
        cache.MarkPersisted(entry.Index);
    }
}
