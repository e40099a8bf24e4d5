using System.Net;
using MemTrace.Hosting;
using MemTrace.Hosting.Tests;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging.Testing;

namespace MemTrace.Hosts.Tests;

public sealed class AdmissionTests : HostTest
{
    private MemoryPressure Pressure => App.Services.GetRequiredService<MemoryPressure>();

    [Fact]
    public async Task WithoutRoom_ARequestGets503_UntilThereIsRoomAgain()
    {
        await StartAsync("TraceLimit=100B", Map);
        Assert.Equal(HttpStatusCode.OK, await StatusAsync("/work"));

        await OverfillAsync();
        using HttpResponseMessage refused = await Http.GetAsync("/work", Token);

        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, TimeSpan.FromSeconds(1), 1),
            (refused.StatusCode, refused.Headers.RetryAfter?.Delta, Pressure.Rejections)
        );
        Root.Subtract(101);
        await UntilAsync(async () => await StatusAsync("/work") == HttpStatusCode.OK);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task PageHealthChecksAndExemptEndpoints_AreServed_AndAreNoRejections(bool precedesRouting)
    {
        await StartAsync("TraceLimit=100B", app =>
        {
            Map(app);
            if (precedesRouting)
                app.UseRouting();
        });
        await OverfillAsync();

        foreach (string path in (string[])["/debug/memory", "/debug/memory/json", "/health", "/renamed", "/drain/7"])
            Assert.Equal((path, HttpStatusCode.OK), (path, await StatusAsync(path)));

        Assert.Equal(0, Pressure.Rejections);
        using HttpResponseMessage otherMethod = await Http.DeleteAsync("/drain/7", Token);
        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, HttpStatusCode.ServiceUnavailable),
            (await StatusAsync("/work"), otherMethod.StatusCode)
        );
    }

    [Fact, OwnProcess]
    public async Task AdmittedRequest_AllocatesNothing()
    {
        await StartAsync("TraceLimit=1GB CheckInterval=01:00:00");
        IApplicationBuilder pipeline = new ApplicationBuilder(App.Services).UseMemTrace();
        int served = 0;
        pipeline.Run(_ =>
        {
            served++;
            return Task.CompletedTask;
        });
        (RequestDelegate invoke, DefaultHttpContext context) = (pipeline.Build(), new());
        await invoke(context);

        long before = GC.GetAllocatedBytesForCurrentThread();
        for (int request = 0; request < 1000; request++)
            _ = invoke(context);

        Assert.Equal((0, 1001), (GC.GetAllocatedBytesForCurrentThread() - before, served));
    }

    [Fact]
    public void WithoutAddMemTrace_TheErrorNamesIt()
    {
        var app = new ApplicationBuilder(new ServiceCollection().BuildServiceProvider());

        Assert.Contains(
            "AddMemTrace",
            Assert.Throws<InvalidOperationException>(app.UseMemTrace).Message,
            StringComparison.Ordinal
        );
    }

    [Theory, LongTest, OwnProcess]
    [InlineData("Source=GarbageCollector LimitBytes=1000000000 RequestsCollections=false", true)]
    [InlineData("Source=GarbageCollector LimitBytes=1000 RequestsCollections=false", false)]
    [InlineData("TraceLimit=200MB", false)]
    public async Task SmallHeapWithRoom_IsRead_BeforeTheHostServes(string settings, bool isRead)
    {
        await StartAsync($"{settings} CheckInterval=01:00:00", Map);

        Assert.Equal(isRead, App.Services.GetRequiredService<HolderReader>().Recent is not null);
    }

    [Theory, LongTest, OwnProcess]
    [InlineData(true)]
    [InlineData(false)]
    public async Task FirstRefusal_LogsTheLargestHolders_AndTheRecoveryIsLoggedToo(bool watchesServices)
    {
        var source = new Source();
        Builder.Services.AddSingleton<Outbox>().AddSingleton<IMemoryUsageSource>(source);
        await StartAsync($"WatchesServices={watchesServices} CheckInterval=01:00:00 StallAge=00:00:00.001", Map);
        App.Services.GetRequiredService<Outbox>().Add(20_000_000);
        RefusalMonitor monitor = App.Services.GetRequiredService<RefusalMonitor>();

        source.UsedBytes = 101;
        Pressure.Check();
        for (int tick = 0; tick < 4; tick++)
        {
            await StatusAsync("/work");
            monitor.LogChanges();
            App.Services.GetRequiredService<HolderLog>().LogIfRequested();
        }

        source.UsedBytes = 0;
        Pressure.Check();
        await UntilAsync(() =>
        {
            monitor.LogChanges();
            return Refusals().Length >= 3;
        });

        Assert.Equal(["RefusalsBegan", "LargestHolders", "RefusalsEnded"], Refusals().Select(line => line.Id.Name));
        Assert.Matches(@"^The largest holders are Outbox\._unsent: 20,000,\d+ bytes \(Byte\[\]", Refusals()[1].Message);
        Assert.EndsWith("Refusals: 4.", Refusals()[2].Message, StringComparison.Ordinal);
        Assert.Equal(watchesServices, Root.TotalBytes > 0);

        FakeLogRecord[] Refusals() =>
            [
                .. App
                    .Services.GetFakeLogCollector()
                    .GetSnapshot()
                    .Where(line => line is { Category: "MemTrace", Id.Id: >= 23 }),
            ];
    }

    [Fact]
    public async Task FullContainer_ShowsInHealthAndOnThePage_AndRefuses_WithNoOption()
    {
        DirectoryInfo group = Directory.CreateTempSubdirectory("cgroup-");
        try
        {
            await File.WriteAllTextAsync(Path.Combine(group.FullName, "memory.max"), "1000", Token);
            await File.WriteAllTextAsync(Path.Combine(group.FullName, "memory.current"), "980", Token);
            Builder.Services.AddSingleton(new CgroupMemoryUsage(group.FullName));
            await StartAsync("RequestsCollections=false", Map);

            HealthReport health = await App.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Token);

            Assert.Equal(
                (HealthStatus.Degraded, HttpStatusCode.ServiceUnavailable),
                (health.Status, await StatusAsync("/work"))
            );
            Assert.Equal(
                ["Container", "Heap", "Trace"],
                (await ReportAsync())["measures"]!.AsArray().Select(measure => (string?)measure!["kind"])
            );
        }
        finally
        {
            group.Delete(recursive: true);
        }
    }

    private static void Map(WebApplication app)
    {
        app.UseMemTrace();
        app.MapMemTrace();
        app.MapHealthChecks("/health", new() { Predicate = _ => false });
        app.MapHealthChecks("/renamed", new() { Predicate = _ => false }).WithDisplayName("Liveness");
        app.MapGet("/work", () => "done");
        app.MapGet("/drain/{id:int}", () => "drained").DisableRateLimiting();
    }

    private async Task OverfillAsync()
    {
        Root.Add(101);
        await UntilAsync(() => Pressure.Check() == MemoryPressureLevel.High);
    }

    private async Task<HttpStatusCode> StatusAsync(string path)
    {
        using HttpResponseMessage response = await Http.GetAsync(path, Token);
        return response.StatusCode;
    }

    private sealed class Source : IMemoryUsageSource
    {
        public long UsedBytes { get; set; }

        public bool ShowsFreedBytesAtOnce => true;

        public MemoryUsage Read() => new(UsedBytes, LimitBytes: 100);
    }
}
