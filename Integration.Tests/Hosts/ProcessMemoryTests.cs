using System.Text.Json.Nodes;
using MemTrace.Hosting;
using MemTrace.Hosting.Tests;

namespace MemTrace.Hosts.Tests;

/// <summary>The memory that no total has: the rest of the heap, and what is outside it.</summary>
/// <remarks>The host's timer is too slow to run, so each test calls the monitors.</remarks>
public sealed class ProcessMemoryTests : HostTest
{
    private const long MB = 1_000_000;

    private readonly List<byte[]> _outside = [];

    [Theory, LongTest, OwnProcess]
    [InlineData(true)]
    [InlineData(false)]
    public async Task HeapThatStaysUnseen_IsLoggedOnce_WhenASecondCollectionAgrees(bool mayCollect)
    {
        await StartAsync($"WatchesServices=true SampleInterval=01:00:00 RequestsCollections={mayCollect}");
        _outside.Add(new byte[64 * MB]);
        CollectAndLook();
        Look();
        Assert.Equal(mayCollect ? 1 : 0, Warnings("HeapUnseen").Length);

        _outside.Add(new byte[MB]);
        CollectAndLook();
        CollectAndLook();

        Assert.Matches(@"memtrace measure.*WatchAll\(typeof", Assert.Single(Warnings("HeapUnseen")));
    }

    [Fact, OwnProcess]
    public async Task BurstsThatCollectionsMeet_AreNotCalledUnseen()
    {
        var inbox = new Queue<byte[]>();
        Builder.Services.AddSingleton(inbox);
        await StartAsync("WatchesServices=true SampleInterval=01:00:00");
        App.Services.GetRequiredService<Queue<byte[]>>();

        await UntilAsync(() => IsBurstNoticeable());
        Look();
        await UntilAsync(() => IsBurstNoticeable());
        Look();

        Assert.Empty(Warnings("HeapUnseen"));

        // The timer's reading can meet a burst too.
        bool IsBurstNoticeable()
        {
            Root.Measure();
            inbox.Enqueue(new byte[40 * MB]);
            GC.Collect();
            inbox.Clear();
            Root.Measure();
            return UnseenHeapMonitor.IsNoticeable(
                Root.LastRecount!.OutsideBytes!.Value,
                Root.LastRecount.LiveHeapBytes!.Value
            );
        }
    }

    [Theory]
    [InlineData(32, 40, false)]
    [InlineData(33, 40, true)]
    [InlineData(100, 400, false)]
    [InlineData(101, 400, true)]
    public void UnseenHeap_IsNoticeable_AboveAQuarterAnd32MB(long outside, long live, bool isNoticeable) =>
        Assert.Equal(isNoticeable, UnseenHeapMonitor.IsNoticeable(outside * MB, live * MB));

    /// <summary>Each figure is the growth since the start, in megabytes, at one full collection.</summary>
    [Theory]
    [InlineData(new[] { 33, 66, 99, 132 }, 0, 1)]
    [InlineData(new[] { 10, 20, 30, 40, 50, 60, 70, 80 }, 0, 1)]
    [InlineData(new[] { 32, 64 }, 0, 0)]
    [InlineData(new[] { 100, 100, 100 }, 0, 0)]
    [InlineData(new[] { 40, 0, 80 }, 0, 0)]
    [InlineData(new[] { -45, -5, 30 }, 0, 0)]
    [InlineData(new[] { 40, 80, 120 }, 20, 0)]
    public async Task NativeMemory_IsLoggedOnce_AfterTwoStepsBesideASteadyHeap(int[] native, int heapStep, int warnings)
    {
        var process = new FakeProcess();
        NativeGrowthMonitor monitor = await StartWithAsync(process);

        for (int at = 1; at <= native.Length; at++)
        {
            process.Set(collection: at, liveMegabytes: at * heapStep, native[at - 1]);
            monitor.LogOnce();
        }

        Assert.Equal(warnings, Warnings("NativeMemoryGrowing").Length);
    }

    [Fact]
    public async Task NativeMemoryThatNoSecondCollectionHasSeen_IsNotLogged()
    {
        var process = new FakeProcess();
        NativeGrowthMonitor monitor = await StartWithAsync(process);

        foreach (int native in (int[])[40, 80, 120])
        {
            process.Set(collection: 1, liveMegabytes: 0, native);
            monitor.LogOnce();
        }

        Assert.Empty(Warnings("NativeMemoryGrowing"));
    }

    [Fact, OwnProcess]
    public async Task Report_DividesTheWholeProcess()
    {
        Builder.Services.AddSingleton<Outbox>();
        await StartAsync("WatchesServices=true SampleInterval=01:00:00");
        App.Services.GetRequiredService<Outbox>().Add(10_000_000);
        _outside.Add(new byte[20 * MB]);
        CollectAndLook();

        JsonNode report = await ReportAsync();

        JsonNode process = report["process"]!;
        Assert.Equal((long)report["recount"]!["heldBytes"]!, (long)process["heldBytes"]!);
        Assert.InRange((long)process["otherLiveBytes"]!, 20 * MB, OwnHeap.GetTotalMemory(false) - 10 * MB);
        Assert.All(process.AsObject(), part => Assert.True((long)part.Value! >= 0));
    }

    [Theory]
    [InlineData(0, null, 100)]
    [InlineData(1, 60L, 40)]
    public void WithoutHolders_TheLiveHeapIsKnownFromAFullCollection(long collection, long? live, long garbage) =>
        Assert.Equal(
            new ProcessShares(HeldBytes: null, live, garbage, FreeBytes: 30, NativeBytes: 50),
            ProcessShares.Of(new(collection, LiveBytes: 60, HeapBytes: 100, ManagedBytes: 130, NativeBytes: 50), null)
        );

    /// <summary>The heap had 100 bytes, beside 30 native ones.</summary>
    [Theory]
    [InlineData(20, 110, 30)]
    [InlineData(20, 50, 30)]
    [InlineData(20, 130, 50)]
    [InlineData(20, 25, 25)]
    [InlineData(120, 70, 70)]
    public void FreedBytesThatTheCollectorHasNotReturned_AreNotNative(long managed, long rest, long native)
    {
        ProcessFigures before = default(ProcessFigures) with { ManagedBytes = 100, NativeBytes = 30 };
        ProcessFigures read = before with { ManagedBytes = managed, NativeBytes = rest };

        ProcessFigures shown = read.After(read.After(before));

        Assert.Equal((managed + rest - native, native), (shown.ManagedBytes, shown.NativeBytes));
    }

    private async Task<NativeGrowthMonitor> StartWithAsync(ProcessProbe process)
    {
        Builder.Services.AddMemTrace().AddSingleton(process);
        await StartAsync("SampleInterval=01:00:00");
        return App.Services.GetRequiredService<NativeGrowthMonitor>();
    }

    private void CollectAndLook()
    {
        GC.Collect();
        Root.Measure();
        Look();
    }

    private void Look() => App.Services.GetRequiredService<UnseenHeapMonitor>().LogOnce();

    private string[] Warnings(string name) =>
        [
            .. App
                .Services.GetFakeLogCollector()
                .GetSnapshot()
                .Where(line => line.Id.Name == name)
                .Select(line => line.Message),
        ];

    private sealed class FakeProcess : ProcessProbe
    {
        private ProcessFigures _figures;

        public FakeProcess() => Set(collection: 0, liveMegabytes: 0, nativeMegabytes: 0);

        public void Set(long collection, long liveMegabytes, long nativeMegabytes) =>
            _figures = new(collection, liveMegabytes * MB, 0, 0, (50 + nativeMegabytes) * MB);

        public override ProcessFigures Read() => _figures;
    }
}
