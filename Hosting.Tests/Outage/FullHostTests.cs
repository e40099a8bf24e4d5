using System.IO.Pipelines;
using System.Net;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace MemTrace.Hosting.Tests;

public sealed class FullHostTests : SimulatedHostTest
{
    [Fact]
    public async Task EndpointThatKeepsNothing_IsServed_AndOneThatKeepsIsRefused()
    {
        await StartGuardedAsync();
        Fill(percent: 80);
        Assert.Equal(HttpStatusCode.OK, await StatusAsync("/keep"));
        Fill(percent: 91);

        for (int request = 0; request < 50; request++)
            Assert.Equal(
                (HttpStatusCode.OK, HttpStatusCode.ServiceUnavailable),
                (await StatusAsync("/read"), await StatusAsync("/keep"))
            );

        Assert.Equal(50, Pressure.Rejections);
    }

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
        Fill(percent: 80);
        for (int request = 0; request < 2; request++)
            await SendAsync(producerMethod, producerBytes, keeps: true);
        Fill(percent: 91);

        for (int request = 0; request < 50; request++)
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

    [Theory]
    [InlineData(100, HttpStatusCode.OK)]
    [InlineData(100_000, HttpStatusCode.ServiceUnavailable)]
    public async Task BodyWithoutALength_IsServedWhole_IfItIsShort(int length, HttpStatusCode status)
    {
        await StartGuardedAsync(app =>
            app.MapPost("/echo", context => context.Request.Body.CopyToAsync(context.Response.Body))
        );
        Fill(percent: 91);
        string text = new('x', length);

        using HttpResponseMessage response = await Http.PostAsJsonAsync("/echo", text, Token);

        string expected = status == HttpStatusCode.OK ? $"\"{text}\"" : "";
        Assert.Equal((status, expected), (response.StatusCode, await response.Content.ReadAsStringAsync(Token)));
    }

    [Fact]
    public async Task SlowBody_HasNoSize()
    {
        var context = new DefaultHttpContext { Request = { Body = new Pipe().Reader.AsStream() } };
        Task<long?> bytes = RequestInput.MeasureShortBodyAsync(context, Time);

        Time.Advance(seconds: 1);

        Assert.Null(await bytes);
    }

    [Fact]
    public async Task Health_FailsAfterHalfAMinuteOfRefusals_UntilThereIsRoom()
    {
        await StartGuardedAsync();
        Fill(percent: 95);

        Assert.Equal(HealthStatus.Degraded, await HealthAfterAsync(seconds: 29, "/read"));
        Assert.Equal(HealthStatus.Unhealthy, await HealthAfterAsync(seconds: 2, "/read"));
        Assert.Equal(HealthStatus.Unhealthy, await HealthAfterAsync(seconds: 600));
        Fill(percent: 50);
        Assert.Equal(HealthStatus.Healthy, await HealthAfterAsync(seconds: 1));
    }

    [Fact]
    public async Task Health_PassesWhileMostRequestsAreServed_HoweverManyWereServedBefore()
    {
        await StartGuardedAsync();
        Fill(percent: 80);
        await StatusAsync("/keep");
        Fill(percent: 91);

        Assert.Equal(HealthStatus.Degraded, await HealthAfterAsync(seconds: 90, "/read", "/read", "/keep"));
        Assert.Equal(HealthStatus.Unhealthy, await HealthAfterAsync(seconds: 30, "/keep"));
    }

    [Fact, LongTest, OwnProcess]
    public async Task FailedAllocation_DegradesHealthForAWhile_AndBarsItsEndpoint()
    {
        await StartGuardedAsync(app => app.MapGet("/double", () => new long[int.MaxValue].Length));
        Fill(percent: 80);

        Assert.Equal(HttpStatusCode.InternalServerError, await StatusAsync("/double"));

        Assert.Equal(HealthStatus.Degraded, await HealthAfterAsync(seconds: 29));
        Assert.Equal(HealthStatus.Healthy, await HealthAfterAsync(seconds: 1));
        Fill(percent: 91);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await StatusAsync("/double"));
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

    [Theory, LongTest, OwnProcess]
    [InlineData(false, "HoldersUnknown LargestHolders")]
    [InlineData(true, "LargestHolders")]
    public async Task ReadingForTheLog_GivesUpBeforeItCausesRefusals_AndIsRepeatedInAFullHeap(
        bool isRefusing,
        string logged
    )
    {
        Builder.Services.AddSingleton(Enumerable.Range(0, 200_000).Select(_ => new object()).ToList());
        await StartGuardedAsync();
        App.Services.GetRequiredService<List<object>>();
        Fill(percent: 80);
        Heap.Keep(Pressure.Admission.ReadSpareBytes() - 1000);
        Heap.CollectByItself(isFull: true);
        HolderLog log = App.Services.GetRequiredService<HolderLog>();

        log.Request(isRefusing);
        for (int check = 0; check < 10; check++)
            log.LogIfRequested();
        Fill(percent: 91);
        for (int check = 0; check < 10; check++)
            log.LogIfRequested();

        IEnumerable<string?> events = App.Services.GetFakeLogCollector().GetSnapshot().Select(line => line.Id.Name);
        Assert.Equal(logged.Split(' '), events.Where(name => name is "HoldersUnknown" or "LargestHolders"));
    }

    [Fact]
    public async Task Meter_CountsOnEveryThreadOfItsRequest_AndNoOtherWork()
    {
        const int Bytes = 1_000_000;
        var meter = AllocationMeter.Start(ManagedHeap.Instance);
        GC.KeepAlive(new byte[Bytes]);
        await Task.Run(() => GC.KeepAlive(new byte[Bytes]), Token);
        Task other;
        using (ExecutionContext.SuppressFlow())
            other = Task.Run(() => GC.KeepAlive(new byte[10 * Bytes]), Token);
        await other;
        GC.KeepAlive(new byte[Bytes]);

        // The thread that has ended a task may not have left its context yet.
        await UntilAsync(() => meter.Stop().AllocatedBytes >= 3 * Bytes);
        Assert.InRange(meter.Stop().AllocatedBytes, 3 * Bytes, 4 * Bytes);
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
}
