using DotNext.IO;
using DotNext.IO.Log;
using DotNext.Net.Cluster.Consensus.Raft;
using MemTrace;

namespace RaftStore.Tests;

/// <summary>One node's log and state machine, while the network fails at each entry that arrives or leaves.</summary>
public sealed class SweepTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("raft-sweep-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact, LongTest]
    public async Task AppendingReplicatingAndApplying_ReleaseEveryCount()
    {
        FaultSweep sweep = await FaultSweep.RunAsync(
            ServeAsync,
            cancellationToken: TestContext.Current.CancellationToken
        );

        sweep.ThrowIfLeaked();

        // Two entries arrive and leave, and each of those calls has at least six faults.
        Assert.InRange(sweep.Runs, 1 + 4 * 6, int.MaxValue);
    }

    private async Task ServeAsync(MemTrace.FaultRun run)
    {
        string folder = _folder.CreateSubdirectory(Path.GetRandomFileName()).FullName;
        await using WebApplication app = NodeHost
            .CreateBuilder(new("node", folder, 0, 0, [], MemoryBudget.MinBytes))
            .Build();
        IPersistentState log = app.Services.GetRequiredService<IPersistentState>();
        ILogEntryConsumer<IRaftLogEntry, int> follower = run.Wrap<ILogEntryConsumer<IRaftLogEntry, int>>(
            new Follower()
        );
        for (int version = 1; version <= 2; version++)
        {
            var write = new ArrivingEntry(new WriteHeader("key", version, 1000).CreateCommand(out _));
            long index = await log.AppendAsync(run.Wrap<IRaftLogEntry>(write), run.Token);
            await log.ReadAsync(follower, index, index, run.Token);

            // The second entry is applied from the disk.
            if (version == 2)
                app.Services.GetRequiredService<EntryCache>().Evict(EvictionScope.All);
            await log.CommitAsync(index, run.Token);
            await log.WaitForApplyAsync(index, run.Token);
        }
    }

    private sealed class ArrivingEntry(byte[] command) : IRaftLogEntry
    {
        public long Term => 1;

        public bool IsSnapshot => false;

        public bool IsReusable => false;

        public long? Length => command.Length;

        ValueTask IDataTransferObject.WriteToAsync<TWriter>(TWriter writer, CancellationToken token) =>
            writer.WriteAsync(command, null, token);
    }

    private sealed class Follower : ILogEntryConsumer<IRaftLogEntry, int>
    {
        public async ValueTask<int> ReadAsync<TEntry, TList>(
            TList entries,
            long? snapshotIndex,
            CancellationToken token
        )
            where TEntry : IRaftLogEntry
            where TList : IReadOnlyList<TEntry> => (await entries[0].ToByteArrayAsync(token: token)).Length;
    }
}
