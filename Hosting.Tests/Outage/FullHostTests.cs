using System.Net;
using MemTrace.Tests.Support;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace MemTrace.Hosting.Tests;

public sealed class FullHostTests : SimulatedHostTest
{
    [Theory]
    [InlineData("POST", 30_000, "POST", 100)]
    [InlineData("POST", 1000, "POST", 100)]
    [InlineData("POST", 30_000, "POST", 1000)]
    [InlineData("POST", 0, "GET", 0)]
    [InlineData("PUT", 100, "DELETE", 100)]
    public async Task RouteOfProducersAndConsumers_ServesTheConsumers_IfTheirMethodOrBodyDiffers(
        string producerMethod,
        int producerBytes,
        string consumerMethod,
        int consumerBytes
    )
    {
        await StartGuardedAsync(app => app.Map("/queue", (bool keeps) => Allocate(keeps)));
        await SendAsync(consumerMethod, consumerBytes, keeps: false);
        Fill(percent: 91);
        await SendAsync(producerMethod, producerBytes, keeps: true);

        for (int request = 0; request < 5; request++)
            Assert.Equal(
                (HttpStatusCode.OK, HttpStatusCode.ServiceUnavailable),
                (
                    await SendAsync(consumerMethod, consumerBytes, keeps: false),
                    await SendAsync(producerMethod, producerBytes, keeps: true)
                )
            );

        async Task<HttpStatusCode> SendAsync(string method, int bytes, bool keeps)
        {
            using var request = new HttpRequestMessage(new(method), $"/queue?keeps={keeps}");
            request.Content = new ByteArrayContent(new byte[bytes]);
            using HttpResponseMessage response = await Http.SendAsync(request, Token);
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task BodyWithoutALength_IsLeftToItsEndpoint()
    {
        await StartGuardedAsync(app => app.MapPost("/echo", context =>
            {
                context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = 200_000;
                return context.Request.Body.CopyToAsync(context.Response.Body);
            }));
        Fill(percent: 91);
        string text = new('x', 20_000);

        using HttpResponseMessage response = await Http.PostAsJsonAsync("/echo", text, Token);

        Assert.Equal($"\"{text}\"", await response.Content.ReadAsStringAsync(Token));
    }

    [Theory]
    [InlineData("/keep")]
    [InlineData("/keep", "/missing", "/missing")]
    public async Task Health_FailsAfterHalfAMinuteOfRefusals_AndRecoversWithThem(params string[] paths)
    {
        await StartAsync("CheckInterval=01:00:00", app =>
        {
            app.UseStatusCodePagesWithReExecute("/status").UseRouting().UseMemTrace();
            app.MapGet("/status", () => "Sorry");
            app.MapGet("/keep", () => Allocate(keeps: true));
        });
        await StatusAsync("/keep");
        await StatusAsync("/status");
        await StatusAsync("/missing");
        Fill(percent: 91);
        await FloodAsync();

        Assert.Equal(HealthStatus.Degraded, await HealthAfterAsync(seconds: 29, paths));
        Assert.Equal(HealthStatus.Unhealthy, await HealthAfterAsync(seconds: 2, paths));
        Assert.Equal(HealthStatus.Degraded, await HealthAfterAsync(seconds: 5));
        Fill(percent: 50);
        Assert.Equal(HealthStatus.Healthy, await HealthAfterAsync(seconds: 1));
    }

    [Fact]
    public async Task Health_PassesWhileMostRequestsAreServed_HoweverManyWereServedBefore()
    {
        await StartGuardedAsync();
        await StatusAsync("/keep");
        await StatusAsync("/read");
        Fill(percent: 91);

        Assert.Equal(HealthStatus.Degraded, await HealthAfterAsync(seconds: 40, "/read", "/read", "/keep"));
        Assert.Equal(HealthStatus.Unhealthy, await HealthAfterAsync(seconds: 30, "/keep"));
    }

    [Theory]
    [InlineData("/at-once")]
    [InlineData("/later")]
    public async Task FailedAllocationBesideRoom_DegradesHealthForAWhile_AndRefusesNothing(string path)
    {
        await StartGuardedAsync(app =>
        {
            app.MapGet("/at-once", () => new long[int.MaxValue].Length);
            app.MapGet("/later", () => Task.Run(() => new long[int.MaxValue].Length));
        });

        for (int request = 0; request < 2; request++)
            Assert.Equal(HttpStatusCode.InternalServerError, await StatusAsync(path));

        Assert.Equal(HealthStatus.Degraded, await HealthAfterAsync(seconds: 29));
        Assert.Equal(HealthStatus.Healthy, await HealthAfterAsync(seconds: 1));
    }

    [Fact]
    public async Task FailedAllocationThatALaterHandlerCatches_PausesItsEndpoint()
    {
        await StartGuardedAsync(app =>
        {
            app.UseExceptionHandler(handler => handler.Run(context => context.Response.WriteAsync("Sorry")));
            app.MapGet("/double", () => new long[int.MaxValue].Length);
        });
        Fill(percent: 91);

        Assert.Equal(
            (HttpStatusCode.InternalServerError, HttpStatusCode.ServiceUnavailable),
            (await StatusAsync("/double"), await StatusAsync("/double"))
        );
    }

    [Fact]
    public async Task CheckThatRunsOutOfMemory_IsNoFailure_AndIsNotLogged()
    {
        var source = new ExhaustingSource(Heap);
        Builder.Services.AddSingleton<IMemoryUsageSource>(source);
        await StartAsync("CheckInterval=00:00:00.001");

        source.ExhaustsHeap = true;
        await UntilAsync(() => source.FailedChecks > 2);

        Assert.Null(App.Services.GetRequiredService<PressureMonitor>().Failure);
        Assert.DoesNotContain(App.Services.GetFakeLogCollector().GetSnapshot(), line => line.Category == "MemTrace");
    }

    [Fact]
    public async Task PausedEndpoint_ShowsOnThePage_OnlyWhileItIsRefused()
    {
        await StartGuardedAsync();
        Fill(percent: 91);
        await FloodAsync();

        // The heap now lacks the room for a reading of the holders.
        Heap.WorkingBytes = LimitBytes;
        Assert.True((bool)(await ReportAsync())["refusals"]!["isCurrent"]!);

        Time.Advance(seconds: 5);

        Assert.False((bool)(await ReportAsync())["refusals"]!["isCurrent"]!);
    }

    [Theory]
    [InlineData("/login?ReturnUrl=%2Fdebug%2Fmemory", true)]
    [InlineData("/login?ReturnUrl=%2Fread&empty", false)]
    [InlineData("/login", false)]
    public async Task RefusedLoginForThePage_SaysWhatItNeeds(string path, bool hasAdvice)
    {
        await StartGuardedAsync(app => app.MapGet("/login", () => "form"), "TraceLimit=1KB");
        Root.Add(2000);
        Pressure.Check();

        using HttpResponseMessage response = await Http.GetAsync(path, Token);

        string text = await response.Content.ReadAsStringAsync(Token);
        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, hasAdvice),
            (response.StatusCode, text.Contains("DisableRateLimiting()", StringComparison.Ordinal))
        );
    }

    [Fact, LongTest, OwnProcess]
    public async Task LiveHeapAboveTwoThirds_LogsItsHoldersOnce_WithoutARequest()
    {
        Builder.Services.AddSingleton<Outbox>();
        await StartGuardedAsync();
        App.Services.GetRequiredService<Outbox>().Add(20_000_000);
        Fill(percent: 70);
        Heap.Drop(LimitBytes / 2);
        Heap.CollectByItself(isFull: false);
        Assert.Empty(Tick());

        Fill(percent: 70);

        Assert.Equal(["HeapFilling", "LargestHolders"], Tick());
        Assert.Equal(["HeapFilling", "LargestHolders"], Tick());
        Assert.Contains(
            "Outbox._unsent",
            App.Services.GetFakeLogCollector().LatestRecord.Message,
            StringComparison.Ordinal
        );

        IEnumerable<string?> Tick()
        {
            App.Services.GetRequiredService<FillingHeapMonitor>().LogOnce();
            App.Services.GetRequiredService<HolderLog>().LogIfRequested();
            return App
                .Services.GetFakeLogCollector()
                .GetSnapshot()
                .Where(line => line.Category == "MemTrace")
                .Select(line => line.Id.Name);
        }
    }

    [Fact]
    public async Task Meter_CountsOnEveryThreadOfItsRequest_AndNoOtherWork()
    {
        const int Bytes = 1_000_000;
        var endpoint = new EndpointState();
        var meter = new AllocationMeter(ManagedHeap.Instance) { Endpoint = endpoint };
        meter.Start();
        GC.KeepAlive(new byte[Bytes]);
        await Task.Run(() => GC.KeepAlive(new byte[Bytes]), Token);
        Task other;
        using (ExecutionContext.SuppressFlow())
            other = Task.Run(() => GC.KeepAlive(new byte[10 * Bytes]), Token);
        await other;
        GC.KeepAlive(new byte[Bytes]);
        meter.Flush();

        // The thread that has ended a task may not have left its context yet.
        await UntilAsync(() => endpoint.AllocatedBytes >= 3 * Bytes);
        Assert.InRange(endpoint.AllocatedBytes, 3 * Bytes, 4 * Bytes);
    }

    // Each second has the requests, a check and a probe.
    private async Task<HealthStatus> HealthAfterAsync(int seconds, params string[] paths)
    {
        HealthCheckService health = App.Services.GetRequiredService<HealthCheckService>();
        HealthStatus status = (await health.CheckHealthAsync(Token)).Status;
        for (; seconds > 0; seconds--)
        {
            foreach (string path in paths)
                await StatusAsync(path);
            Time.Advance(seconds: 1);
            Pressure.Check();
            status = (await health.CheckHealthAsync(Token)).Status;
        }

        return status;
    }

    /// <summary>Each check reads this before it reads the heap.</summary>
    private sealed class ExhaustingSource(SimulatedHeap heap) : IMemoryUsageSource
    {
        private int _failedChecks;

        public bool ExhaustsHeap { get; set; }

        public int FailedChecks => Volatile.Read(ref _failedChecks);

        public bool ShowsFreedBytesAtOnce => true;

        public MemoryUsage Read()
        {
            if (ExhaustsHeap)
            {
                heap.ReadFailure = new InsufficientMemoryException();
                Interlocked.Increment(ref _failedChecks);
            }

            return new(0);
        }
    }
}
