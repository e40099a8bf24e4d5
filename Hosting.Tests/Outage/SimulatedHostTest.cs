using System.Net;
using MemTrace.Tests.Support;

namespace MemTrace.Hosting.Tests;

/// <summary>Gives each test a real host on a simulated heap of 2 GB, with a manual clock and without periodic checks.</summary>
public abstract class SimulatedHostTest : HostTest
{
    protected const long LimitBytes = 2_000_000_000;

    protected SimulatedHostTest() => Builder.Services.AddSingleton(new HostPlatform(Heap, Time));

    protected MemoryPressure Pressure => App.Services.GetRequiredService<MemoryPressure>();

    private protected SimulatedHeap Heap { get; } = new(LimitBytes);

    private protected ManualTime Time { get; } = new();

    /// <summary>Starts a guarded host with the page, <c>/read</c>, which only allocates, and <c>/keep</c>.</summary>
    protected Task StartGuardedAsync(Action<WebApplication>? map = null, string settings = "") =>
        StartAsync($"CheckInterval=01:00:00 SampleInterval=01:00:00 {settings}", app =>
        {
            app.UseMemTrace();
            map?.Invoke(app);
            app.MapMemTrace();
            app.MapGet("/read", () => Allocate(keeps: false));
            app.MapGet("/keep", () => Allocate(keeps: true));
        });

    /// <summary>Brings the live heap to this share of its limit, and checks.</summary>
    protected void Fill(int percent)
    {
        long missing = LimitBytes * percent / 100 - Heap.LiveBytes;
        Heap.Keep(Math.Max(0, missing));
        Heap.Drop(Math.Max(0, -missing));
        Heap.CollectByItself(isFull: true);
        Pressure.Check();
    }

    protected async Task<HttpStatusCode> StatusAsync(string path)
    {
        using HttpResponseMessage response = await Http.GetAsync(path, Token);
        return response.StatusCode;
    }

    /// <summary>Calls an endpoint that keeps memory, until it is paused.</summary>
    protected async Task FloodAsync(string path = "/keep")
    {
        for (int request = 0; await StatusAsync(path) == HttpStatusCode.OK; request++)
            Assert.InRange(request, 0, 2);
    }

    /// <summary>Does the work of a request, which keeps 40 MB or drops 10 kB.</summary>
    protected void Allocate(bool keeps)
    {
        long bytes = keeps ? 40_000_000 : 10_000;
        if (keeps)
            Heap.Keep(bytes);
        else
            Heap.AddGarbage(bytes);
        Heap.AllocatedByThread += bytes;
    }
}
