namespace MemTrace.Tests.Measuring;

public sealed class ReadingTimerTests : MeasuringTest
{
    private ManualTimers.ManualTimer Timer => Assert.Single(Timers.Running);

    [Fact]
    public void SlowWalks_GetLongerPauses_AndGaugesDoNot()
    {
        Root.Gauge(this, _ => 1);
        Root.Watch(this, _ => Timers.Work(1000));

        Assert.Equal([1, 1], PausesAfterATick());
        Assert.Equal([1, 99], PausesAfterATick());
    }

    [Fact]
    public void CostlyGauge_KeepsToItsShareOfACore()
    {
        Root.LimitsWatchedBytes = true;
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
        Root.Child("a").Watch(this, _ => Timers.Work(900));
        PausesAfterATick();
        Assert.Equal([89.1], PausesAfterATick());
        Timers.Milliseconds += 100;

        Root.LimitsWatchedBytes = true;

        Assert.Equal(9, Timer.Pause.TotalSeconds);
        Assert.Equal([9.1], PausesAfterATick());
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

    private double[] PausesAfterATick()
    {
        Timers.Running.ForEach(timer => timer.Fire());
        return [.. Timers.Running.Select(timer => timer.Pause.TotalSeconds)];
    }
}
