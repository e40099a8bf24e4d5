namespace MemTrace.Hosting.Tests;

public enum Workload
{
    /// <summary>Nothing grows, beside a large catalog.</summary>
    SteadyCatalog,

    /// <summary>Requests fill a queue faster than its consumer drains it.</summary>
    Queue,

    /// <summary>A few endpoints keep memory until a purge, which was never called before.</summary>
    Leaks,

    /// <summary>As <see cref="Leaks"/>, with many endpoints that were never called.</summary>
    NewRoutes,

    /// <summary>Requests hold memory for many seconds.</summary>
    SlowReaders,

    /// <summary>Other work than requests fills a queue, a little faster than its consumer drains it.</summary>
    BackgroundProducer,
}

/// <summary>Runs a workload on a <see cref="RigHost"/>. A seed gives the same requests with and without the guard.</summary>
/// <remarks>A failed allocation fails its request. Outside of a request, it ends the host.</remarks>
internal sealed class FloodRun
{
    private const int TickMilliseconds = 50;
    private const int FloodTicks = 40_000 / TickMilliseconds;
    private const int RecoveryTicks = 35_000 / TickMilliseconds;

    private readonly RigHost _host;
    private readonly Workload _workload;
    private readonly Random _random;
    private readonly long _itemBytes;
    private readonly long[] _readBytes;
    private readonly int _floodedRoutes;
    private readonly List<Task<int>> _answers = [];
    private long _storedBytes;

    private FloodRun(RigHost host, Workload workload, int seed)
    {
        (_host, _workload, _random) = (host, workload, new Random(seed));
        _itemBytes = _random.Next(30_000, 300_000);
        _readBytes = [.. Enumerable.Range(0, _random.Next(1, 4)).Select(_ => 1L << _random.Next(8, 20))];
        _floodedRoutes = workload == Workload.NewRoutes ? 1000 : _random.Next(1, 4);
    }

    public bool HasDied { get; private set; }

    /// <summary>The statuses of one request to each kind of endpoint, 35 seconds after the flood.</summary>
    public int[] LastStatuses { get; private set; } = [];

    public static FloodRun Of(Workload workload, int seed, bool isGuarded)
    {
        using var host = new RigHost(isGuarded);
        var run = new FloodRun(host, workload, seed);
        try
        {
            run.Run();
        }
        catch (OutOfMemoryException)
        {
            run.HasDied = true;
        }

        return run;
    }

    /// <summary>How many requests have got this status.</summary>
    public int Count(int status) => _answers.Count(answer => answer.Result == status);

    private void Run()
    {
        SendEachOrdinaryRequest();
        for (int route = 0; route < _floodedRoutes && _workload != Workload.NewRoutes; route++)
            _host.Send($"flood{route}");
        _host.Fill(
            percent: _workload == Workload.SteadyCatalog ? 91
            : _workload == Workload.BackgroundProducer ? 88
            : 84
        );

        for (int tick = 0; tick < FloodTicks + RecoveryTicks; tick++, _host.Advance(TickMilliseconds))
        {
            if (tick < FloodTicks)
                Flood();
            else if (_storedBytes > 0 && _workload is Workload.Leaks or Workload.NewRoutes)
                _answers.Add(Take("purge", _storedBytes, garbageBytes: 0));
            _answers.Add(Read(_random.Next(_readBytes.Length)));
            if (_workload is Workload.Queue or Workload.BackgroundProducer)
                _answers.Add(Consume());
        }

        LastStatuses = [.. SendEachOrdinaryRequest(), _host.Send("flood0", keptBytes: _itemBytes)];
    }

    private int[] SendEachOrdinaryRequest() =>
        [.. Enumerable.Range(0, _readBytes.Length).Select(route => Read(route).Result), Consume().Result];

    private void Flood()
    {
        if (_workload == Workload.BackgroundProducer)
        {
            // The consumer falls behind by a twentieth of the limit.
            Store(_itemBytes + RigHost.LimitBytes / 20 / FloodTicks);
            return;
        }

        for (int request = _random.Next(1, 5); request > 0; request--)
        {
            int delay = _workload == Workload.SlowReaders ? _random.Next(5000, 20_000) : _random.Next(3) * 40;
            _answers.Add(_host.SendAsync($"flood{_random.Next(_floodedRoutes)}", () => HandleFloodAsync(delay)));
        }
    }

    private async Task HandleFloodAsync(int delay)
    {
        if (_workload == Workload.SlowReaders)
        {
            _host.Allocate(keptBytes: _itemBytes);
            await _host.DelayAsync(delay);
            _host.Heap.Drop(_itemBytes);
            return;
        }

        if (delay > 0)
            await _host.DelayAsync(delay);
        _host.Allocate(garbageBytes: _itemBytes);
        if (_workload != Workload.SteadyCatalog)
            Store(_itemBytes);
    }

    private void Store(long bytes)
    {
        _host.Allocate(keptBytes: bytes);
        _storedBytes += bytes;
    }

    private Task<int> Read(int route) => Task.FromResult(_host.Send($"read{route}", garbageBytes: _readBytes[route]));

    private Task<int> Consume() => Take("take", _itemBytes, garbageBytes: _itemBytes);

    // The items are gone before the answer is built, so a consumer can end a full heap.
    private Task<int> Take(string route, long bytes, long garbageBytes) => _host.SendAsync(route, () =>
        {
            long taken = Math.Min(bytes, _storedBytes);
            _storedBytes -= taken;
            _host.Heap.Drop(taken);
            _host.Allocate(garbageBytes);
            return Task.CompletedTask;
        });
}
