namespace MemTrace.Tests.Watches;

public sealed class ReadingTimerTests : WatchTest
{
    private int _walks;

    private ManualTimers.ManualTimer Timer => Assert.Single(Timers.Running);

    [Fact]
    public void SlowWalks_GetLongerPauses_AndGaugesDoNot()
    {
        Root.Gauge(this, _ => 1);
        WatchWithWork(milliseconds: 900);

        Assert.Equal([1, 1], PausesAfterATick());
        Assert.Equal([1, 9.1], PausesAfterATick());
        Assert.Equal(89.1, SecondsUntilAWalk());
    }

    [Theory]
    [InlineData(100, 163, 89.1)]
    [InlineData(100, 164, 9.1)]
    [InlineData(400, 499, 89.1)]
    [InlineData(400, 500, 9.1)]
    public void HeapThatGrowsByAQuarterAnd64MB_EndsThePause_WithinATenthOfACore(int before, int after, double seconds)
    {
        Timers.Heap.Keep(before * 1_000_000L);
        WatchWithWork(milliseconds: 900);
        SecondsUntilAWalk();
        SecondsUntilAWalk();

        Timers.Heap.Keep((after - before) * 1_000_000L);

        Assert.Equal([seconds, 89.1], [SecondsUntilAWalk(), SecondsUntilAWalk()]);
    }

    [Fact]
    public void BurstLateInAPause_IsSeenWithinASecond()
    {
        WatchWithWork(milliseconds: 900);
        SecondsUntilAWalk();
        SecondsUntilAWalk();
        for (int tick = 0; tick < 30; tick++)
            WaitForATick();

        Timers.Heap.Keep(100_000_000);

        Assert.Equal(1, SecondsUntilAWalk());
    }

    [Fact]
    public void CostlyGauge_KeepsToItsShareOfACore()
    {
        Root.LimitBytes = long.MaxValue;
        Root.Gauge(this, _ => Timers.Work(250));

        PausesAfterATick();

        Assert.Equal([24.75], PausesAfterATick());
    }

    [Fact]
    public void FunctionThatWaits_LengthensNoPause()
    {
        Root.Gauge(this, _ => Timers.Milliseconds += 250);

        PausesAfterATick();

        Assert.Equal([1], PausesAfterATick());
    }

    [Fact]
    public void WatchedBytesUnderALimit_AreReadMoreOften_AtOnce()
    {
        (Root.LimitBytes, Root.LimitsWatchedBytes) = (long.MaxValue, false);
        WatchWithWork(milliseconds: 900);
        SecondsUntilAWalk();
        SecondsUntilAWalk();
        Timers.Milliseconds += 100;

        Root.LimitsWatchedBytes = true;

        Assert.Equal([9, 9.1], [SecondsUntilAWalk(), SecondsUntilAWalk()]);
    }

    [Fact]
    public void FunctionThatBlocks_MakesTheOthersIncomplete_UntilTheReadingEnds()
    {
        (TimeSpan overdueAfter, string[] incomplete, long bytes) = (default, [], 0);
        Root.Child("counter").Gauge(this, _ => 5);
        Root.Measure();
        Root.Child("locked").Gauge(this, Block);

        Timer.Fire();

        Assert.Equal((3, 5), (overdueAfter.TotalSeconds, bytes));
        Assert.Equal(["counter", "locked"], incomplete);
        Assert.Empty(Root.FindIncompleteNodes());

        long Block(ReadingTimerTests _)
        {
            overdueAfter = Timer.Pause;
            Timer.Fire();
            (incomplete, bytes) = ([.. Root.FindIncompleteNodes().Select(node => node.Name)], Root.TotalBytes);
            return 0;
        }
    }

    [Fact]
    public void TickThatRunsOutOfMemory_DoesNotEndTheReadings()
    {
        bool isFull = false;
        var root = new MemoryTrace("root");
        root.EnsureTree().ReadingClock = Timers.Clock with
        {
            ReadWork = () => isFull ? throw new InsufficientMemoryException() : TimeSpan.Zero,
        };
        root.Gauge(this, _ => 5);

        isFull = true;
        Assert.Throws<InsufficientMemoryException>(Timer.Fire);
        isFull = false;
        Timer.Fire();

        Assert.Equal(5, root.TotalBytes);
    }

    [Fact]
    public void SuspendedTimer_ReadsNothing_UntilItIsResumed()
    {
        Watch("a", Block());
        ReadingTimer timer = Root.EnsureTree().Samplers!.Watches.Timer;

        timer.Suspend();
        Assert.Equal([1], PausesAfterATick());
        Assert.Equal(0, Root.TotalBytes);

        timer.Resume();
        Timer.Fire();
        Assert.Equal(BlockBytes, Root.TotalBytes);
    }

    [Fact]
    public void TickAfterTheLastRegistrationHasEnded_DoesNothing()
    {
        Watch("a", Block()).Dispose();
        ManualTimers.ManualTimer timer = Timer;
        timer.Fire();

        timer.Fire();
        Root.LimitsWatchedBytes = true;

        Assert.Empty(Timers.Running);
    }

    [Fact]
    public void ThreadTime_IsTheThreadsOwn()
    {
        TimeSpan ofThisThread;
        while ((ofThisThread = ThreadTime.Read()) < TimeSpan.FromMilliseconds(50))
            Thread.SpinWait(1000);
        TimeSpan ofNewThread = TimeSpan.MaxValue;
        var thread = new Thread(() => ofNewThread = ThreadTime.Read());

        thread.Start();
        thread.Join();

        // A clock of the process or the system would give the later call the higher value.
        Assert.True(ofNewThread < ofThisThread);
    }

    private void WatchWithWork(int milliseconds) =>
        Root.Child("a").Watch(this, self => (self._walks++, Timers.Work(milliseconds)));

    // The timer of the watches is the last one.
    private long WaitForATick()
    {
        long pause = (long)Math.Round(Timers.Running[^1].Pause.TotalMilliseconds);
        Timers.Milliseconds += pause;
        Timers.Running[^1].Fire();
        return pause;
    }

    private double SecondsUntilAWalk()
    {
        long milliseconds = 0;
        for (int before = _walks; _walks == before; )
            milliseconds += WaitForATick();
        return milliseconds / 1000.0;
    }

    private double[] PausesAfterATick()
    {
        Timers.Running.ForEach(timer => timer.Fire());
        return [.. Timers.Running.Select(timer => timer.Pause.TotalSeconds)];
    }
}
