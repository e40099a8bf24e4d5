using MemTrace.Tool;
using MemTrace.Tool.HeapDumps;
using MemTrace.Tool.HeapDumps.Reports;
using MemTrace.Tool.HeapDumps.Snapshots;
using MemTrace.Tool.Map;

namespace MemTrace.Tool.Tests.HeapDumps;

/// <summary>An operator who goes from the memory page to <c>memtrace measure</c> meets the same rows.</summary>
public sealed class RecountAgreementTests
{
    /// <summary>It prints each large row of its recount, in whole megabytes.</summary>
    private const string Program = """
        using System.Threading.Channels;
        using MemTrace;
        using static Data;

        var server = new Server();
        var rows = new MemoryTrace("root").Recount(server).Holders.Where(row => row.Bytes > 1_000_000);
        Console.WriteLine(string.Join("; ", rows.Select(row => $"{row.Name} {row.Bytes / 1_000_000} {row.Types[0].Name}")));
        Console.ReadLine();
        GC.KeepAlive(server);

        static class Data
        {
            public static List<byte[]> Megabytes(int count) => [.. Enumerable.Range(0, 20 * count).Select(_ => new byte[50_000])];
        }
        class Cache
        {
            readonly List<byte[]> _pages = Megabytes(7);
            readonly Queue<int> _order = [];
            [LendsMemory(GrowingOnly = true)] public byte[] Get(int index) => _pages[index];
        }
        class Shard { readonly List<byte[]> _log = Megabytes(2); readonly Dictionary<int, int> _index = []; }
        class Bag { readonly object _lock = new(); readonly IReadOnlyList<byte[]> _items = Megabytes(8); }
        class Worker { public Queue<byte[]> Inbox { get; } = new(); public Scheduler? Scheduler; }
        class Scheduler(Worker worker) { public Worker Worker => worker; }
        class Server
        {
            readonly Cache _cache = new();
            readonly List<byte[]> _pinned = Megabytes(3);
            readonly Bag _unsent = new();
            readonly Shard[] _shards = [new(), new(), new()];
            readonly List<Worker> _workers = [.. Enumerable.Range(0, 40).Select(_ => new Worker())];
            readonly Channel<string> _names = Channel.CreateUnbounded<string>();
            readonly TaskCompletionSource _peer = new();
            public Server()
            {
                _pinned.AddRange(Enumerable.Range(0, 40).Select(_cache.Get));
                Megabytes(5).ForEach(_workers[30].Inbox.Enqueue);
                _workers[30].Scheduler = new(_workers[30]);
                _names.Writer.TryWrite(new string('x', 2_000_000));
                _ = Send();
            }
            async Task Send() { var frames = Megabytes(2); await _peer.Task; GC.KeepAlive(frames); }
        }
        """;

    [Theory]
    [InlineData("off")]
    [InlineData("on")]
    public async Task LargeRows_HaveTheSameNamesSizesAndTypes(string runtimeAsync)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Dumps are tested only on Linux.");
        using var program = new TestProgram(Program, runtimeAsync: runtimeAsync);
        var silent = new Terminal(TextWriter.Null, TextWriter.Null);
        (_, string recounted) = await program.StartAsync();

        using var snapshot = StableDump.Take(await RunningProgram.WithNameAsync(program.Name), silent);
        MemoryMap map = MapBuilder.Build(new([program.Project], [], IsComplete: true), "Shop", "/", out var found);
        HeapReport report = DumpAnalysis.Of(snapshot, map, found, silent);

        Assert.Equal(
            "Server._unsent 8 Byte[]; Cache._pages 7 Byte[]; Shard._log 6 Byte[]; Server._workers 5 Byte[]; Server._names 4 String; Server._pinned 3 Byte[]; await in Server.Send 2 Byte[]",
            recounted
        );

        // An object is in one row of a recount. The report has a joint row for what two fields share.
        Assert.Equal(
            recounted.Split("; "),
            report
                .Rows.Where(row => row.Bytes > 1_500_000)
                .Select(row => $"{row.Name.Split(" + ")[0]} {row.Bytes / 1_000_000} {row.Types[0].Name.Split('.')[^1]}")
        );
    }
}
