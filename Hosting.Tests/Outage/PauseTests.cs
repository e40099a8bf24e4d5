using static MemTrace.Hosting.Tests.RigHost;

namespace MemTrace.Hosting.Tests;

/// <summary>The heap is 91% full. The routes <c>keep</c> and <c>read</c> were called before that.</summary>
public sealed class PauseTests : IDisposable
{
    private const int Served = StatusCodes.Status200OK;
    private const int Refused = StatusCodes.Status503ServiceUnavailable;

    // The heap may grow by so much before anything is paused.
    private const long FreeBytes = 16 * StepBytes;

    private RigHost _host = Start();

    public void Dispose() => _host.Dispose();

    [Fact]
    public void Pause_DoublesUpToHalfAMinute_AndSparesOtherEndpoints()
    {
        List<long> pauses = [];
        for (int pause = 0; pause < 6; pause++)
        {
            Assert.Equal(Served, _host.Send("keep", keptBytes: 2 * StepBytes + (pause == 0 ? FreeBytes : 0)));
            long startedAt = _host.Now;
            for (; _host.Send("keep") == Refused; _host.Advance(1000))
                Assert.Equal(Served, _host.Send("read", garbageBytes: StepBytes));
            pauses.Add((_host.Now - startedAt) / 1000);
        }

        Assert.Equal([2, 4, 8, 16, 30, 30], pauses);
    }

    [Fact]
    public void AfterItsPause_AnEndpointReturnsOneRequestAtATime_ButNoLongOneKeepsItClosed()
    {
        Pause("keep");
        _host.Advance(30_000);

        Task<int> poll = _host.SendAsync("keep", () => _host.DelayAsync(60_000));
        Assert.Equal((false, Refused), (poll.IsCompleted, _host.Send("keep")));
        _host.Advance(1000);
        for (int request = 0; request < 15; request++)
            Assert.Equal(Served, _host.Send("keep"));

        Assert.All(SendSlowly("keep", "keep"), request => Assert.False(request.IsCompleted));
    }

    [Fact]
    public void Pause_EndsWhenThereIsRoom()
    {
        Pause("keep");

        _host.Send("read", freedBytes: LimitBytes / 2);
        _host.Advance(500);

        Assert.Equal(Served, _host.Send("keep"));
    }

    [Fact]
    public void GrowthUpToTheLastHigh_PausesNothing()
    {
        Pause("keep");
        _host.Send("read", freedBytes: FreeBytes);
        _host.Advance(30_000);

        for (int request = 0; request <= 16; request++)
            Assert.Equal(Served, _host.Send("keep", keptBytes: StepBytes));
    }

    [Fact]
    public void EndpointThatRunsOutOfMemory_IsPaused()
    {
        Assert.Equal(StatusCodes.Status500InternalServerError, _host.Send("keep", keptBytes: LimitBytes));

        Assert.Equal((Refused, Served), (_host.Send("keep"), _host.Send("read")));
    }

    [Fact]
    public void FailuresOfOneBurst_CauseOneShortPause()
    {
        for (int request = 0; request < 10; request++)
            _ = _host.SendAsync("keep", FailLaterAsync);
        _host.Advance(100);
        Assert.Equal(Refused, _host.Send("keep"));

        _host.Advance(1000);

        Assert.Equal(Served, _host.Send("keep"));

        async Task FailLaterAsync()
        {
            await _host.DelayAsync(100);
            _host.Allocate(keptBytes: LimitBytes);
        }
    }

    [Fact]
    public void RoutesThatWereNeverCalled_ShareOnePause()
    {
        Assert.All(SendSlowly("first", "second"), request => Assert.False(request.IsCompleted));

        Pause("third");

        Assert.Equal((Refused, Served, Served), (_host.Send("fourth"), _host.Send("first"), _host.Send("keep")));
        _host.Advance(30_000);
        Assert.Equal(Served, _host.Send("fourth"));
    }

    [Fact]
    public void AfterAPause_FirstCallsComeOneAtATime_ForHalfAMinute()
    {
        Pause("keep");
        _host.Advance(29_000);

        Assert.Equal([false, true], SendSlowly("first", "second").Select(request => request.IsCompleted));
        _host.Advance(1000);
        Assert.All(SendSlowly("third", "fourth"), request => Assert.False(request.IsCompleted));
    }

    [Fact]
    public void WrongGuess_IsCorrectedByTheNextGrowth()
    {
        for (int round = 0; round < 100; round++, _host.Advance(100))
        {
            _host.Send("read", garbageBytes: 4 * StepBytes);
            _host.Send("keep", keptBytes: StepBytes / 2);
        }

        _host.Advance(30_000);
        _host.Send("read", garbageBytes: 4 * StepBytes);
        _host.Send("keep", keptBytes: 2 * StepBytes);

        Assert.Equal((Refused, Served), (_host.Send("keep"), _host.Send("read")));
    }

    [Fact]
    public async Task RequestThatIsCollectedWhileItRuns_IsPausedWhenItEnds()
    {
        int status = await _host.SendAsync("keep", () =>
        {
            // Another thread's request comes between the allocation and its count.
            _host.Heap.Keep(2 * FreeBytes);
            _host.Send("read");
            _host.Heap.AllocatedByThread += 2 * FreeBytes;
            return Task.CompletedTask;
        });

        Assert.Equal((Served, Refused, Served), (status, _host.Send("keep"), _host.Send("read")));
    }

    [Fact]
    public void GrowthOutsideOfRequests_PausesNothing()
    {
        _host.Send("read", garbageBytes: 1000);
        _host.Allocate(keptBytes: 2 * FreeBytes);

        Assert.Equal((Served, Served), (_host.Send("read"), _host.Send("purge")));
    }

    [Fact]
    public void TablesOfAReading_AreNoGrowth()
    {
        _host.Send("read", garbageBytes: FreeBytes);
        _host.Allocate(keptBytes: 3 * FreeBytes);
        (_host.Heap.ReadingBytes, _host.Heap.DescriptionBytes) = (FreeBytes, FreeBytes);

        Assert.Equal(Served, _host.Send("read"));
    }

    [Fact]
    public void EndpointThatReplacesOldData_IsServed_WithFewFullCollections()
    {
        _host.Heap.Requested.Clear();

        for (int request = 0; request < 320; request++)
            Assert.Equal(Served, _host.Send("keep", keptBytes: StepBytes, freedBytes: StepBytes));

        Assert.InRange(_host.Heap.Requested.Count(kind => kind > CollectionKind.Generation1), 1, 20);
    }

    [Fact]
    public void SlowFullCollection_IsNotRepeatedAtOnce_AndAReturningEndpointWaitsForIt()
    {
        _host.Send("keep", keptBytes: FreeBytes + 4 * StepBytes);
        _host.Heap.Collected = kind => _host.Pass(kind == CollectionKind.Blocking ? 10_000 : 0);
        _host.Send("read");
        _host.Heap.Collected = null;
        _host.Pass(30_000);

        _host.Send("keep", keptBytes: 2 * StepBytes, freedBytes: 2 * StepBytes);

        Assert.Equal((Refused, Served), (_host.Send("keep"), _host.Send("read")));
        _host.Pass(10_000);
        Assert.Equal(Served, _host.Send("keep"));
    }

    [Fact]
    public void WithoutCollections_OnlyAFullOneOfTheCollectorPausesAnEndpoint()
    {
        _host.Dispose();
        _host = Start(options => options.RequestsCollections = false);
        _host.Send("keep", keptBytes: 2 * FreeBytes);
        _host.Heap.CollectByItself(isFull: false);
        Assert.Equal(Served, _host.Send("keep", garbageBytes: FreeBytes));

        _host.Heap.CollectByItself(isFull: true);

        Assert.Equal((Refused, Served), (_host.Send("keep"), _host.Send("read")));
        Assert.Empty(_host.Heap.Requested);
    }

    [Fact]
    public void LimitThatTheUserHasSet_RefusesEverything_AlsoInAFullHeap()
    {
        _host.Root.LimitBytes = 100;
        _host.Root.Add(101);
        _host.Advance(500);

        Assert.Equal(Refused, _host.Send("read"));
    }

    [Fact]
    public void WithoutMemoryToDecide_ARequestGetsAnAnswer()
    {
        _host.Heap.ReadFailure = new InsufficientMemoryException();

        Assert.Equal(Refused, _host.Send("read"));
    }

    private static RigHost Start(Action<MemTraceOptions>? configure = null)
    {
        var host = new RigHost(configure: configure);
        host.Send("keep");
        host.Send("read");
        host.Fill(percent: 91);
        return host;
    }

    private void Pause(string route) =>
        Assert.Equal((Served, Refused), (_host.Send(route, keptBytes: FreeBytes + 4 * StepBytes), _host.Send(route)));

    // A request that is refused is complete at once.
    private Task<int>[] SendSlowly(params string[] routes) =>
        [.. routes.Select(route => _host.SendAsync(route, () => _host.DelayAsync(100)))];
}
