using DotNext.IO;
using DotNext.IO.Log;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using MemTrace;

namespace RaftStore.Tests;

/// <summary>One node's log and state machine with the smallest limit, without a network.</summary>
public sealed class CachedLogTests : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("raft-log-");
    private readonly SlowTable _table = new();
    private readonly WebApplication _app;

    public CachedLogTests()
    {
        WebApplicationBuilder builder = NodeHost.CreateBuilder(
            new("node", _folder.FullName, 0, 0, [], MemoryBudget.MinBytes)
        );
        builder.Services.AddSingleton<KeyValueTable>(_table);
        _app = builder.Build();
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IPersistentState Log => _app.Services.GetRequiredService<IPersistentState>();

    private EntryCache Cache => _app.Services.GetRequiredService<EntryCache>();

    private MemoryTrace Root => _app.Services.GetRequiredService<MemoryTrace>();

    public async ValueTask DisposeAsync()
    {
        _table.SetDelay(0);
        await _app.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Reads_MatchTheLogOnDisk_ThroughOverwritesAndEvictions()
    {
        var random = new Random(1);
        var reader = new EntryPrinter(_app.Services.GetRequiredService<MemoryBudget>().Replication);
        for (int term = 1; term <= 150; term++)
        {
            BinaryLogEntry[] batch =
            [
                .. Enumerable
                    .Range(0, random.Next(1, 6))
                    .Select(version =>
                        Write(version, random.Next(8000)) with
                        {
                            Term = term,
                            CommandId = random.Next(10) == 0 ? 7 : null,
                        }
                    ),
            ];
            await Log.AppendAsync(
                new LogEntryProducer<BinaryLogEntry>(batch),
                Recent() + 1,
                skipCommitted: true,
                Token
            );
            if (random.Next(10) == 0)
                await Log.CommitAsync(Recent(), Token);
            if (random.Next(10) == 0)
                Cache.Evict(EvictionScope.Half);

            long first = Math.Max(1, Recent());
            Assert.Equal(
                await ((WriteAheadLog)Log).ReadAsync(reader, first, Log.LastEntryIndex, Token),
                await Log.ReadAsync(reader, first, Log.LastEntryIndex, Token)
            );
        }

        Assert.InRange(reader.ReadsWithAReportedCopy, 50, 149);

        long Recent() => Math.Max(0, Log.LastEntryIndex - random.Next(4));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2500)]
    [InlineData(WriteHeader.MaxValueBytes)]
    public async Task StalledApplier_KeepsDanglingBytesCounted_AndUnderTheLimit(int valueBytes)
    {
        const int Writes = 300;
        _table.SetDelay(int.MaxValue);
        for (int version = 1; version <= Writes; version++)
        {
            await Log.AppendAsync(Write(version, valueBytes), Token);
            if (version % 10 == 0)
                await Log.CommitAsync(version, Token);

            // Only an entry that is copied before its eviction dangles, and on a busy machine the log's applier lags.
            if (version == 10)
                await Log.WaitForApplyAsync(version, Token);
        }

        await Wait.UntilAsync(
            "the trace of the full queue equals the recount",
            () =>
                Task.FromResult(
                    Recount.Take(Root, Cache) is { DanglingBytes: > 0, Copies: > 10, UnreportedCopies: 0 } recount
                        && recount.TraceBytes == recount.HeapBytes
                ),
            Token
        );
        _table.SetDelay(0);
        await Wait.UntilAsync(
            "all writes are applied",
            () => Task.FromResult(_table.Find("key")?.Version == Writes),
            Token
        );

        Assert.InRange(Root.PeakBytes, 1, MemoryBudget.MinBytes);
    }

    [Fact]
    public async Task Snapshot_ReplacesTheCachedEntries_AndAFailedTransferLeavesNoFile()
    {
        await Log.AppendAsync(Write(1, 10), Token);
        await Assert.ThrowsAsync<IOException>(async () =>
            await Log.AppendAsync(new EmptySnapshot(fails: true), 60, Token)
        );
        await Log.AppendAsync(new EmptySnapshot(fails: false), 50, Token);

        Assert.Equal(["2  7B7D"], await Log.ReadAsync(new EntryPrinter(Root), 1, 1, Token));
        Assert.Equal("50-2", Assert.Single(_folder.GetFiles("snapshots/*")).Name);
        Assert.Equal(51, await Log.AppendAsync(Write(1, 10), Token));
        Assert.Equal((51, 51), (Cache.FirstIndex, Cache.LastIndex));
    }

    [Fact(Timeout = 120_000)]
    public async Task Snapshots_ThatArriveDuringAFlush_LeaveTheLogUsable()
    {
        CancellationToken token = TestContext.Current.CancellationToken;
        for (int index = 1000; index <= 20_000; index += 1000)
        {
            await Log.CommitAsync(await Log.AppendAsync(Write(1, 10), token), token);
            for (int burst = 0; burst < 30; burst++)
                await Log.AppendAsync(Write(2, 8000), token);
            await Log.AppendAsync(new EmptySnapshot(fails: false), index, token);
        }

        Assert.Equal(1, await Log.CommitAsync(await Log.AppendAsync(Write(1, 10), token), token));
    }

    private static BinaryLogEntry Write(long version, int valueBytes) =>
        new() { Term = 1, Content = new WriteHeader("key", version, valueBytes).CreateCommand(out _) };

    private sealed class EmptySnapshot(bool fails) : IRaftLogEntry
    {
        public long Term => 2;

        public bool IsSnapshot => true;

        public bool IsReusable => false;

        public long? Length => null;

        ValueTask IDataTransferObject.WriteToAsync<TWriter>(TWriter writer, CancellationToken token) =>
            fails ? throw new IOException("The leader is gone.") : writer.WriteAsync("{}"u8.ToArray(), null, token);
    }

    private sealed class EntryPrinter(MemoryTrace replication) : ILogEntryConsumer<IRaftLogEntry, List<string>>
    {
        public int ReadsWithAReportedCopy { get; private set; }

        public async ValueTask<List<string>> ReadAsync<TEntry, TList>(
            TList entries,
            long? snapshotIndex,
            CancellationToken token
        )
            where TEntry : IRaftLogEntry
            where TList : IReadOnlyList<TEntry>
        {
            if (replication.TotalBytes > 0)
                ReadsWithAReportedCopy++;
            List<string> lines = [];
            foreach (TEntry entry in entries)
                lines.Add(
                    $"{entry.Term} {entry.CommandId} {Convert.ToHexString(await entry.ToByteArrayAsync(token: token))}"
                );
            return lines;
        }
    }
}
