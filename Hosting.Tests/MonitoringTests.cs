using System.Diagnostics.Metrics;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Diagnostics.Metrics.Testing;
using Microsoft.Extensions.Logging.Testing;

namespace MemTrace.Hosting.Tests;

public sealed class MonitoringTests : HostTest
{
    private FakeLogRecord[] Events => EventsIn(App.Services.GetFakeLogCollector());

    [Fact]
    public async Task RegisteredCache_IsEvictedWhenTheLimitFalls()
    {
        await StartAsync("LimitBytes=1000000");
        using EntryCache cache = CacheWithOneEntry(Root);
        App.Services.GetRequiredService<MemoryPressure>().Register(cache);

        Root.LimitBytes = 5000;
        await UntilAsync(() => cache.Count == 0);

        Assert.InRange(Root.TotalBytes, 0, 5000);
    }

    [Theory]
    [InlineData(85, LogLevel.Information, HealthStatus.Healthy)]
    [InlineData(100, LogLevel.Warning, HealthStatus.Degraded)]
    [InlineData(101, LogLevel.Warning, HealthStatus.Unhealthy)]
    public async Task LevelChange_ShowsInTheLogAndTheHealthCheck(int bytes, LogLevel level, HealthStatus health)
    {
        await StartAsync("LimitBytes=100");

        Root.Add(bytes);
        await UntilAsync(() => Events.Length > 0);

        Assert.Equal((level, health), (Assert.Single(Events).Level, await HealthAsync()));
        Assert.Contains($"{bytes} of 100 bytes", Events[0].Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task TraceOverItsOwnLimit_IsUnhealthy_WhileTheProcessHasRoom()
    {
        await StartAsync("TraceLimit=100B ProcessLimit=1TB CheckInterval=00:00:00.01");

        Root.Add(101);
        await UntilAsync(() => Events.Length > 0);

        Assert.Equal(HealthStatus.Unhealthy, await HealthAsync());
        Assert.Contains("101 of 100 bytes", Events[0].Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RegisteredCache_IsEvictedForARequestThatWaits()
    {
        await StartAsync("LimitBytes=100000 CheckInterval=00:00:00.01");
        using EntryCache cache = CacheWithOneEntry(Root.Child("log"), bytes: 50_000);
        App.Services.GetRequiredService<MemoryPressure>().Register(cache);

        using MemoryReservation room = await Root.ReserveAsync(60_000, Token)
            .AsTask()
            .WaitAsync(TimeSpan.FromMinutes(1), Token);

        Assert.Equal(0, cache.Count);
    }

    [Fact]
    public async Task WaitThatLasts_IsDegradedAndLoggedOnce_UntilItEnds()
    {
        await StartAsync("StallAge=00:00:00.02 CheckInterval=00:00:00.01");
        MemoryTrace group = Root.Child("group");
        group.LimitBytes = 100;
        MemoryReservation held = await group.ReserveAsync(70, Token);

        Task request = group.ReserveAsync(50, Token, "Write.cs", 7).AsTask();
        await UntilAsync(() => Events.Length > 0);
        Assert.Equal(HealthStatus.Degraded, await HealthAsync());

        held.Dispose();
        await request;
        await UntilAsync(() => Events.Length > 1);

        Assert.Equal(HealthStatus.Healthy, await HealthAsync());
        Assert.Equal([(6, LogLevel.Warning), (7, LogLevel.Information)], Events.Select(one => (one.Id.Id, one.Level)));
        Assert.EndsWith(
            "from Write.cs:7, waits for the limit of 'app/group', where 70 of 100 bytes are in use.",
            Events[0].Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task FailingSource_IsLoggedOnce_AndIsUnhealthyUntilItRecovers()
    {
        var source = new BrokenSource();
        Builder.Services.AddSingleton<IMemoryUsageSource>(source);
        await StartAsync("CheckInterval=00:00:00.01");
        await UntilAsync(() => source.Reads > 3);
        Assert.Equal(HealthStatus.Unhealthy, await HealthAsync());
        Assert.False(App.Services.GetRequiredService<MemoryPressure>().MustReject(1));

        source.IsFixed = true;
        await UntilAsync(async () => await HealthAsync() == HealthStatus.Healthy);

        Assert.IsType<IOException>(Assert.Single(Events).Exception);
    }

    [Fact]
    public async Task OldCopies_AreLoggedOnceForEachPlace()
    {
        await StartAsync("LeakAge=00:00:00.02");
        using EntryCache cache = CacheWithOneEntry(Root);

        using CachedEntries first = cache.CopyRange(1, 2, filePath: "First.cs");
        await UntilAsync(() => Events.Length >= 1);
        using CachedEntries second = cache.CopyRange(1, 2, filePath: "Second.cs");
        await UntilAsync(() => Events.Length >= 2);

        Assert.Equal(["First.cs", "Second.cs"], Events.Select(one => one.GetStructuredStateValue("FilePath")));
    }

    [Fact]
    public async Task Shutdown_LogsOnlyWhatNoServiceReleased()
    {
        Builder.Services.AddSingleton(_ => CacheWithOneEntry(Root).CopyRange(1, 2, filePath: "Released.cs"));
        await StartAsync();
        FakeLogCollector log = App.Services.GetFakeLogCollector();
        Root.Report(App.Services.GetRequiredService<CachedEntries>());
        Root.Report(CacheWithOneEntry(Root).CopyRange(1, 2, filePath: "Leaked.cs", lineNumber: 7));
        await Root.ReserveAsync(30, Token);
        using (EntryCache disposed = CacheWithOneEntry(Root, bytes: 1))
            disposed.CopyRange(1, 2, filePath: "Unreported.cs", lineNumber: 8);
        new TracedMemoryPool<byte>(Root).Rent(64, "Rented.cs", 9);

        await App.StopAsync(Token);
        await App.DisposeAsync();

        Assert.Equal(
            [
                "Copies taken at Leaked.cs:7 were never released. Count: 1.",
                "Copies taken at Unreported.cs:8 were never released. Count: 1.",
                "Reservations of 30 bytes were never released.",
                "Buffers of 64 bytes rented at Rented.cs:9 were never returned. Count: 1.",
            ],
            EventsIn(log).Select(one => one.Message)
        );
    }

    [Fact]
    public async Task Metrics_ComeFromTheHostsMeterFactory()
    {
        await StartAsync("MetricsDepth=2");
        Root.Child("groups").Child("7").Add(42);
        using var usage = new MetricCollector<long>(
            App.Services.GetRequiredService<IMeterFactory>(),
            "MemTrace",
            "memtrace.usage"
        );

        usage.RecordObservableInstruments();

        Assert.Equal(
            "app/groups/7",
            Assert.Single(usage.GetMeasurementSnapshot(), one => one.Value == 42).Tags["trace"]
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task RequestsThatKeepFailing_ShowInHealthLogMetricsAndPage(bool areCanceled)
    {
        await StartAsync("StallAge=00:00:00.05 CheckInterval=00:00:00.01");
        MemoryTrace group = Root.Child("group");
        group.LimitBytes = 100;
        group.Add(100);

        await UntilAsync(() =>
        {
            using var client = new CancellationTokenSource();
            Assert.False(
                areCanceled ? group.ReserveAsync(1, client.Token).AsTask().IsCompleted : group.TryReserve(1, out _)
            );
            client.Cancel();
            return Events.Length > 0;
        });

        Assert.Equal(
            (HealthStatus.Degraded, "app/group"),
            (await HealthAsync(), Events[0].GetStructuredStateValue("Node"))
        );
        Assert.Equal(
            "app/group",
            Assert.Single(Measure<double>("reservations.longest_stall"), one => one.Value > 0).Tags["trace"]
        );
        Assert.Equal("group", (string?)(await ReportAsync())["stalls"]?[0]?["path"]?[0]);
        group.Subtract(1);
        Assert.Equal(HealthStatus.Healthy, await HealthAsync());
    }

    [Fact]
    public async Task RootLimitThatIsSetLater_Decides_AndIsNamedEverywhere()
    {
        await StartAsync("Source=GarbageCollector CheckInterval=00:00:00.01");

        Root.Add(95);
        Root.LimitBytes = 100;
        await UntilAsync(() => Events.Length > 0);

        const string Expected = "Memory pressure is High: 95 of 100 bytes are in use. Measure: Trace.";
        Assert.Equal((Expected, Expected), (Events[0].Message, (await HealthEntryAsync()).Description));
        Assert.Equal("trace", Assert.Single(Measure<long>("measure.deciding"), one => one.Value == 1).Tags["measure"]);
        JsonNode deciding = (await ReportAsync())["measures"]![0]!;
        Assert.Equal("""{"kind":"Trace","usedBytes":95,"limitBytes":100}""", deciding.ToJsonString());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Health_IsNeverWorseThanItsFailureStatus(bool isSourceBroken)
    {
        Builder.Services.AddSingleton<IMemoryUsageSource>(new BrokenSource { IsFixed = !isSourceBroken });
        Builder.Services.PostConfigure<HealthCheckServiceOptions>(options =>
            options.Registrations.Single().FailureStatus = HealthStatus.Degraded
        );

        await StartAsync("TraceLimit=100B", map: _ => Root.Add(200));

        Assert.Equal(HealthStatus.Degraded, await HealthAsync());
    }

    [Fact]
    public async Task Checks_RunWhileAnEarlierServiceStartsAndStops_ThoughEveryLogCallThrows()
    {
        Builder.Logging.AddFakeLogging(log =>
            log.OutputSink = line =>
            {
                if (line.Contains("pressure", StringComparison.Ordinal))
                    throw new IOException("The disk is full.");
            }
        );
        Builder.Services.AddHostedService<OverfillingService>();

        await StartAsync("TraceLimit=100B CheckInterval=00:00:00.01");
        await App.StopAsync(Token);
        await UntilAsync(() => Events.Length >= 4);

        Assert.Equal([1, 1, 1, 1], Events.Select(one => one.Id.Id));
        Assert.Equal(HealthStatus.Healthy, await HealthAsync());
    }

    [Fact]
    public async Task OldReservationsAndBuffers_AreLoggedWhileTheHostRuns()
    {
        await StartAsync("LeakAge=00:00:00.02");
        using MemoryReservation room = await Root.ReserveAsync(30, Token, "Held.cs");
        List<object> buffers = [];
        await Task.Run(() => buffers.Add(new TracedMemoryPool<byte>(Root).Rent(64, "Rented.cs")), Token);
        await UntilAsync(() => Events.Length >= 2);

        buffers.Clear();
        await UntilAsync(() =>
        {
            GC.Collect();
            return Events.Length >= 3;
        });

        Assert.Equal(
            [(10, "Held.cs"), (11, "Rented.cs"), (12, "Rented.cs")],
            Events.Select(one => (one.Id.Id, one.GetStructuredStateValue("FilePath")))
        );
    }

    // Other tests can make the native memory of this process grow.
    private static FakeLogRecord[] EventsIn(FakeLogCollector log) =>
        [.. log.GetSnapshot().Where(one => one.Category == "MemTrace" && one.Id.Name != "NativeMemoryGrowing")];

    private IReadOnlyList<CollectedMeasurement<T>> Measure<T>(string name)
        where T : struct
    {
        using var collector = new MetricCollector<T>(
            App.Services.GetRequiredService<IMeterFactory>(),
            "MemTrace",
            $"memtrace.{name}"
        );
        collector.RecordObservableInstruments();
        return collector.GetMeasurementSnapshot();
    }

    private async Task<HealthStatus> HealthAsync() => (await HealthEntryAsync()).Status;

    private async Task<HealthReportEntry> HealthEntryAsync() =>
        (await App.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Token)).Entries["memtrace"];

    /// <summary>It starts and stops only if checks run meanwhile.</summary>
    private sealed class OverfillingService(MemoryTrace root, MemoryPressure pressure) : IHostedService
    {
        public async Task StartAsync(CancellationToken cancellationToken)
        {
            root.Add(200);
            await UntilAsync(() => pressure.Level == MemoryPressureLevel.High);
            root.Subtract(200);
            await UntilAsync(() => pressure.Level == MemoryPressureLevel.Normal);
        }

        public Task StopAsync(CancellationToken cancellationToken) => StartAsync(cancellationToken);
    }

    private sealed class BrokenSource : IMemoryUsageSource
    {
        public bool IsFixed { get; set; }

        public int Reads { get; private set; }

        public bool ShowsFreedBytesAtOnce => true;

        public MemoryUsage Read()
        {
            Reads++;
            return IsFixed ? new MemoryUsage(0) : throw new IOException("The usage cannot be read.");
        }
    }
}
