using MemTrace.Tests.Support;
using Microsoft.AspNetCore.Routing.Patterns;

namespace MemTrace.Hosting.Tests;

/// <summary>A host's pipeline, with or without the guard, on a simulated heap and a manual clock. One thread uses it.</summary>
internal sealed class RigHost : IDisposable
{
    public const long LimitBytes = 1024 * StepBytes;

    /// <summary>The least growth that the guard notices.</summary>
    public const long StepBytes = 125_000;

    // The heap lacks room from about 88%, and allocations fail from here.
    private const long UsableBytes = LimitBytes * 97 / 100;
    private const int CheckMilliseconds = 500;

    private readonly ServiceProvider _services;
    private readonly RequestDelegate _pipeline;
    private readonly ManualTime _time = new();
    private readonly Dictionary<string, RouteEndpoint> _routes = [];
    private readonly PriorityQueue<TaskCompletionSource, long> _delays = new();

    public RigHost(bool isGuarded = true, Action<MemTraceOptions>? configure = null)
    {
        IsGuarded = isGuarded;
        _services = new ServiceCollection()
            .AddSingleton(new HostPlatform(Heap, _time))
            .AddSingleton(new CgroupMemoryUsage(Path.Combine(AppContext.BaseDirectory, "no-container")))
            .AddMemTrace(configure)
            .BuildServiceProvider();
        IApplicationBuilder app = new ApplicationBuilder(_services);
        (isGuarded ? app.UseMemTrace() : app).Run(context => context.Features.Get<Func<Task>>()!());
        _pipeline = app.Build();
    }

    public bool IsGuarded { get; }

    public SimulatedHeap Heap { get; } = new(LimitBytes);

    public MemoryPressure Pressure => _services.GetRequiredService<MemoryPressure>();

    public MemoryTrace Root => _services.GetRequiredService<MemoryTrace>();

    /// <summary>The time in milliseconds.</summary>
    public long Now { get; private set; }

    public void Dispose() => _services.Dispose();

    /// <summary>Brings the live heap up to this share of its limit.</summary>
    public void Fill(int percent)
    {
        Heap.Keep(LimitBytes * percent / 100 - Heap.LiveBytes);
        Heap.CollectByItself(isFull: true);
        Check();
    }

    /// <exception cref="OutOfMemoryException">The bytes do not fit.</exception>
    public void Allocate(long garbageBytes = 0, long keptBytes = 0)
    {
        if (Heap.LiveBytes + garbageBytes + keptBytes > UsableBytes)
            throw new InsufficientMemoryException();

        Heap.AddGarbage(garbageBytes);
        Heap.Keep(keptBytes);
        Heap.AllocatedByThread += garbageBytes + keptBytes;
    }

    /// <summary>Its continuation runs inside <see cref="Advance"/>.</summary>
    public Task DelayAsync(int milliseconds)
    {
        var delay = new TaskCompletionSource();
        _delays.Enqueue(delay, Now + milliseconds);
        return delay.Task;
    }

    /// <summary>Only moves the clock.</summary>
    public void Pass(int milliseconds)
    {
        Now += milliseconds;
        _time.Advance(milliseconds / 1000.0);
    }

    /// <summary>Moves the clock, ends the delays that are over, and runs a check if one is due.</summary>
    public void Advance(int milliseconds)
    {
        bool isCheckDue = (Now + milliseconds) / CheckMilliseconds > Now / CheckMilliseconds;
        Pass(milliseconds);
        while (_delays.TryPeek(out _, out long endsAt) && endsAt <= Now)
            _delays.Dequeue().SetResult();
        if (isCheckDue)
            Check();
    }

    /// <returns>The status. The task is complete unless the request is delayed.</returns>
    public async Task<int> SendAsync(string route, Func<Task> handle)
    {
        var context = new DefaultHttpContext();
        _routes.TryAdd(route, new(_pipeline, RoutePatternFactory.Parse(""), order: 0, metadata: null, route));
        context.SetEndpoint(_routes[route]);
        context.Features.Set(handle);
        try
        {
            await _pipeline(context);
            return context.Response.StatusCode;
        }
        catch (OutOfMemoryException)
        {
            return StatusCodes.Status500InternalServerError;
        }
    }

    /// <summary>Sends a request that ends at once.</summary>
    public int Send(string route, long garbageBytes = 0, long keptBytes = 0, long freedBytes = 0) =>
        SendAsync(route, () =>
        {
            Allocate(garbageBytes, keptBytes);
            Heap.Drop(freedBytes);
            return Task.CompletedTask;
        }).Result;

    private void Check()
    {
        if (IsGuarded)
            Pressure.Check();
    }
}
