using System.Globalization;
using System.Text.RegularExpressions;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool;
using MemTrace.Tool.HeapDumps;
using MemTrace.Tool.HeapDumps.Dumps;
using MemTrace.Tool.HeapDumps.Reports;
using MemTrace.Tool.HeapDumps.Snapshots;
using MemTrace.Tool.Map;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.Diagnostics.NETCore.Client;

namespace MemTrace.Tool.Tests.HeapDumps;

/// <summary>Takes real dumps of programs that the tests start.</summary>
public sealed partial class DumpTests
{
    private const string Secret = "text that only the heap has";

    /// <summary>Each comment names the row that must have about a million bytes.</summary>
    private const string Shapes = $$"""
        using System.Collections.Concurrent;
        using System.Collections.Immutable;
        using System.Runtime.CompilerServices;
        using System.Threading.Channels;
        using MemTrace;
        using static Data;

        var store = new Store();
        var root = new MemoryTrace("{{Secret}}");
        root.Child("added").Add(1);
        root.Child("gauge").Gauge(store, _ => 20);
        using var reservation = await root.Child("reserved").ReserveAsync(300);
        using var entries = new EntryCache(root.Child("cache")); // EntryCache
        entries.Append([new LogEntry(1, 1, 0, new byte[1_000_000])]);
        root.Measure();
        System.Buffers.ArrayPool<byte>.Shared.Return(System.Buffers.ArrayPool<byte>.Shared.Rent(2_000_000));
        Console.WriteLine($"{GC.GetTotalMemory(forceFullCollection: true)} {root.TotalBytes}");
        Console.ReadLine();
        GC.KeepAlive(store);

        record Item(byte[] Bytes);
        record struct Pair(int Key, byte[] First, long Gap, byte[] Second);
        static class Data
        {
            public static readonly TaskCompletionSource Never = new();
            public static List<Item> Items() => [.. Enumerable.Range(0, 20).Select(_ => new Item(new byte[50_000]))];
        }
        class Cache
        {
            readonly List<Item> _items = []; // Cache._items
            [CountsMemory] long _bytes;
            public Cache() { foreach (var item in Items()) { _items.Add(item); _bytes += item.Bytes.Length; } }
            [LendsMemory(GrowingOnly = true)] public Item Get(int index) => _items[index];
        }
        class Parent { readonly List<Item> _inherited = Items(); } // Parent._inherited
        class Box<T>(T value) { public T Value => value; }
        class Store : Parent
        {
            static readonly List<Item> s_list = Items(); // Store.s_list
            static readonly ImmutableArray<Item> s_struct = [.. Items()]; // Store.s_struct
            [ThreadStatic] static List<Item>? t_list; // Store.t_list
            readonly Cache _cache = new();
            readonly Box<List<Item>> _box = new(Items()); // Store._box
            public ConcurrentQueue<Item> Queue { get; } = new(Items()); // Store.Queue
            readonly Channel<Item> _channel = Channel.CreateUnbounded<Item>(); // Store._channel
            readonly Pair[] _pairs = [.. Enumerable.Range(0, 5000).Select(key => new Pair(key, new byte[56], 0, new byte[64]))]; // Store._pairs
            readonly Item?[,] _grid = new Item?[2, 2]; // Store._grid
            readonly Memory<byte> _memory = new byte[1_000_000]; // Store._memory
            readonly string _text = string.Concat(Enumerable.Repeat("{{Secret}}", 500_000 / 27)); // Store._text
            readonly object _key = new(); // Store._key
            readonly ConditionalWeakTable<object, List<Item>> _attached = [];
            readonly WeakReference _weak = new(Items());
            public Store()
            {
                t_list = s_list.Count + s_struct.Length > 0 ? Items() : null;
                Items().ForEach(item => _channel.Writer.TryWrite(item));
                _grid[1, 1] = new(new byte[1_000_000]);
                _attached.Add(_key, Items());
                _ = Send();
                _ = SendAny(Items);
                Later();
                var started = new ManualResetEventSlim();
                new Thread(() => Block(started)) { IsBackground = true }.Start();
                started.Wait();
            }
            async Task Send() { var items = Items(); await Never.Task; GC.KeepAlive(items); } // await in Store.Send
            async ValueTask SendAny<T>(Func<T> make) { var value = make(); await Never.Task; GC.KeepAlive(value); } // await in Store.SendAny
            void Later() { var items = Items(); Task.Delay(int.MaxValue).ContinueWith(_ => items.Count); } // captured in Store.Later
            [MethodImpl(MethodImplOptions.NoInlining)]
            void Block(ManualResetEventSlim started) { var items = Items(); started.Set(); Thread.Sleep(-1); GC.KeepAlive(items); } // local of Store.Block
        }
        """;

    private static readonly Terminal s_silent = new(TextWriter.Null, TextWriter.Null);

    public DumpTests() => Assert.SkipUnless(OperatingSystem.IsLinux(), "Dumps are tested only on Linux.");

    [Fact]
    public Task EachShape_GetsItsRow_AndTheRowsAddUpToTheLiveHeap() =>
        AssertShapesAsync(OptimizationLevel.Release, usesServerGc: "0");

    [Fact, LongTest]
    public Task EachShape_GetsItsRow_InADebugBuildWithTheServerCollector() =>
        AssertShapesAsync(OptimizationLevel.Debug, usesServerGc: "1");

    private static async Task AssertShapesAsync(OptimizationLevel optimization, string usesServerGc)
    {
        using var program = new TestProgram(Shapes, optimization);
        var (_, line) = await program.StartAsync(("DOTNET_gcServer", usesServerGc));
        var (live, trace) = (Number(line.Split(' ')[0]), Number(line.Split(' ')[1]));

        using var snapshot = StableDump.Take(await RunningProgram.WithNameAsync(program.Name), s_silent);
        var report = Measure(snapshot, program.Project);

        Assert.Equal(
            ExpectedRow().Matches(Shapes).Select(comment => comment.Groups[1].Value).Order(),
            report.Rows.Where(row => row.Bytes is > 950_000 and < 1_050_000).Select(row => row.Name).Order()
        );
        Assert.InRange(report.LiveBytes, live * 0.97, live * 1.03);
        Assert.Equal(trace, Assert.Single(report.Traces).Bytes);
        Assert.Equal(1_000_000, report.Rows.SelectMany(row => row.Counters).Single().Bytes);
        Assert.Null(report.Doubt);
        Assert.DoesNotContain(Secret, JsonHeapReport.Render(report) + new HtmlHeapReport(report).Render());
    }

    [Fact]
    public async Task HeadlineOfAHost_NamesItsTrace_AndTheHtmlHasTheProcessAndTheTime()
    {
        // A test of the hosting package ties these names to its classes.
        const string Host = """
            var (root, reader) = (new MemTrace.Hosting.RootTrace(), new MemTrace.Hosting.HolderReader());
            root.Trace.Add(2_000_000);
            MemTrace.MemoryTrace.Default.Add(1_000_000);
            Console.WriteLine("ready");
            Console.ReadLine();
            GC.KeepAlive((root, reader));

            namespace MemTrace.Hosting
            {
                class RootTrace { public MemoryTrace Trace { get; } = new("app"); }
                class HolderReader { public MemoryTrace _own = new("holders"); }
                interface IPages { [LendsMemory] byte[] Get(); }
            }
            """;
        using var program = new TestProgram(Host);
        var (process, _) = await program.StartAsync();

        using var snapshot = StableDump.Take(await RunningProgram.WithIdAsync(process.Id), s_silent);
        var report = DumpAnalysis.WithoutSource(snapshot, s_silent);

        Assert.Equal("live, of which MemoryTrace.Default has 1.0, and the host's trace has 2.0", report.TraceSummary);
        Assert.Matches(
            $@"Process {process.Id} \({(OperatingSystem.IsLinux() ? program.Name : "dotnet")}\), \d{{4}}-\d\d-\d\d [\d:]+ UTC\.",
            new HtmlHeapReport(report).Render()
        );
    }

    [Theory]
    [InlineData("0")]
    [InlineData("1")]
    public async Task MemoryThatGarbageHasLeft_BelongsToTheManagedHeap(string usesServerGc)
    {
        const string Churning = """
            var kept = Enumerable.Range(0, 4000).Select(_ => Enumerable.Repeat((byte)1, 50_000).ToArray()).ToArray();
            Array.Clear(kept, 400, 3600);
            GC.Collect(2, GCCollectionMode.Forced, blocking: true, compacting: true);
            Console.WriteLine(GC.GetGCMemoryInfo().TotalCommittedBytes);
            Console.ReadLine();
            GC.KeepAlive(kept);
            """;
        using var program = new TestProgram(Churning);
        var (process, line) = await program.StartAsync(
            ("DOTNET_gcServer", usesServerGc),
            ("DOTNET_GCRetainVM", "1"),
            ("DOTNET_GCgen0size", "10000000")
        );

        using var snapshot = StableDump.Take(await RunningProgram.WithIdAsync(process.Id), s_silent);
        var content = DumpContent.Read(snapshot.Dump, new HashSet<string>(), _ => false, s_silent);

        Assert.InRange(content.Graph.LiveBytes, 20_000_000, Number(line) / 4);
        Assert.InRange(content.CommittedBytes, Number(line) * 0.9, Number(line) * 1.1);
        Assert.Empty(HeapRemarks.About(content with { ProcessBytes = snapshot.ProcessBytes }));
    }

    [Fact]
    public async Task EmptyFolder_GetsThePilesOfAProcess_AndTheirGrowth()
    {
        const string Leaking = """
            _ = Task.Run(() => { _ = new Blocker(); });
            while (!Blocker.Started.Wait(10))
                GC.Collect();
            do
            {
                for (var index = 0; index < 100; index++)
                {
                    AppDomain.CurrentDomain.ProcessExit += new Listener().OnExit;
                    _ = new Upload();
                }

                GC.Collect();
                Console.WriteLine("ready");
            } while (Console.ReadLine() is not null);
            Blocker.Ended.Set();

            class Blocker { public static readonly ManualResetEventSlim Started = new(), Ended = new(); ~Blocker() { Started.Set(); Ended.Wait(); } }
            class Upload { readonly byte[] _data = new byte[40_000]; ~Upload() => _data[0]++; }
            class Listener { readonly byte[] _data = new byte[20_000]; public void OnExit(object? sender, EventArgs e) => _data[0]++; }
            """;
        using var program = new TestProgram(Leaking);
        var (process, _) = await program.StartAsync();
        var (folder, file) = (program.PathOf(""), program.PathOf("heap.json"));

        await RunAsync("--output", file);
        await process.StandardInput.WriteLineAsync();

        // The runtime's dump writer prints to the same stream.
        string? line;
        while ((line = await process.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken)) != "ready")
            Assert.NotNull(line);
        var text = await RunAsync("--since", file, "--output", file);

        var report = JsonHeapReport.Read(file);
        Assert.Equal(
            [("finalizer queue", "finalizer queue", "Upload", 4), ("ProcessExit", "static", "Listener", 2)],
            report
                .Rows.Take(2)
                .Select(row =>
                    (
                        row.Holders[0].Split('.')[^1],
                        row.Path!.Root,
                        row.Types!.Single(type => type!.Name is "Upload" or "Listener")!.Name,
                        (int)Math.Round(row.GrowthBytes!.Value / 1e6)
                    )
                )
        );
        Assert.All(report.Rows, row => Assert.Null(row.State));
        Assert.True(report.ProcessBytes > report.LiveBytes);
        Assert.Contains("The finalizer of Blocker is running.", text);
        Assert.Contains("This report uses no source.", text);

        async Task<string> RunAsync(params string[] options)
        {
            using StringWriter output = new(),
                error = new();
            string[] args = ["measure", folder, "--process-id", $"{process.Id}", .. options];
            Assert.True(await Tool.Program.RunAsync(args, new(output, error)) == 0, $"{error}");
            return $"{output}";
        }
    }

    [Fact, LongTest]
    public async Task ListOfARunningThread_IsInEachSnapshot()
    {
        const string Busy = """
            new Thread(() =>
            {
                var pages = Enumerable.Range(0, 400).Select(_ => new byte[50_000]).ToList();
                Console.WriteLine("ready");
                for (var index = 0; ; index = (index + 1) % pages.Count)
                    pages[index][index]++;
            }) { IsBackground = true }.Start();
            Console.ReadLine();
            """;
        using var program = new TestProgram(Busy);
        var running = await RunningProgram.WithIdAsync((await program.StartAsync()).Process.Id);

        for (var count = 0; count < 5; count++)
        {
            using var snapshot = StableDump.Take(running, s_silent);
            Assert.InRange(Measure(snapshot, program.Project).LiveBytes, 20_000_000, 21_000_000);
        }
    }

    /// <summary>The process crashes if the native reader is gone when the thread ends.</summary>
    [Fact, LongTest]
    public async Task ThreadThatHasReadADump_CanEnd()
    {
        using var program = new TestProgram(TestProgram.Idle);
        var running = await RunningProgram.WithIdAsync((await program.StartAsync()).Process.Id);

        var liveBytes = await Task.Factory.StartNew(
            () =>
            {
                using var snapshot = StableDump.Take(running, s_silent);
                return Measure(snapshot, program.Project).LiveBytes;
            },
            TestContext.Current.CancellationToken,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

        GC.Collect();
        GC.WaitForPendingFinalizers();
        Assert.True(liveBytes > 0);
        Assert.Contains("libmscordaccore", File.ReadAllText("/proc/self/maps"));
    }

    [Fact, LongTest]
    public async Task TakenDump_IsDeletedAtOnce_AndIsMeasuredWithoutAnotherSolution()
    {
        using var program = new TestProgram(TestProgram.Idle);
        var (process, _) = await program.StartAsync();

        using var snapshot = StableDump.Take(await RunningProgram.WithIdAsync(process.Id), s_silent);
        var path = snapshot.Dump.Runtime.DataTarget.DataReader.DisplayName;
        Assert.EndsWith(".dmp", path);
        Assert.False(Directory.Exists(Path.GetDirectoryName(path)));
        var report = Measure(snapshot, CacheSources.Load("class Other;"));
        Assert.False(report.HasSource);
        Assert.Contains("has no assembly of 'Shop'", Assert.Single(report.Map.Notes));
        Assert.False(process.HasExited);
    }

    [Fact, LongTest]
    public async Task GivenDump_IsOnlyRead_AndIsRefusedWithoutItsWholeHeap()
    {
        using var program = new TestProgram($"var data = new byte[5_000_000]; {TestProgram.Idle} GC.KeepAlive(data);");
        var client = new DiagnosticsClient((await program.StartAsync()).Process.Id);
        var (whole, small) = (program.PathOf("whole.dmp"), program.PathOf("small.dmp"));
        client.WriteDump(DumpType.WithHeap, whole);
        client.WriteDump(DumpType.Normal, small);
        var written = File.GetLastWriteTimeUtc(whole);

        Assert.Equal("local of Program", MeasureFile(whole).Rows[0].Name);
        Assert.Equal(written, File.GetLastWriteTimeUtc(whole));
        Assert.Contains("has no heap", Assert.Throws<BadInputException>(() => MeasureFile(small)).Message);
        using (var file = File.OpenWrite(whole))
            file.SetLength(file.Length - 10_000);
        Assert.Contains("is cut off", Assert.Throws<BadInputException>(() => MeasureFile(whole)).Message);

        HeapReport MeasureFile(string path)
        {
            using var snapshot = StableDump.OfFile(path);
            return Measure(snapshot, program.Project);
        }
    }

    private static HeapReport Measure(StableDump snapshot, LoadedProject project)
    {
        var map = MapBuilder.Build(new([project], [], IsComplete: true), "Shop", "/", out var found);
        return DumpAnalysis.Of(snapshot, map, found, s_silent);
    }

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"// (.*\S)")]
    private static partial Regex ExpectedRow();
}
