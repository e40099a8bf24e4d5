using System.Collections.Concurrent;

namespace MemTrace.Tests.Watches;

public sealed class TimerThreadsTests
{
    private static readonly TimeSpan s_deadline = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_never = Timeout.InfiniteTimeSpan;
    private static readonly TimeSpan s_soon = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan s_late = TimeSpan.FromHours(1);

    private readonly TimerThreads _single = new("test");

    [Fact]
    public void GaugesAndWatches_AreReadOutsideOfTheThreadPool()
    {
        ConcurrentDictionary<string, bool> usesPool = [];
        var root = new MemoryTrace("root");

        using IDisposable gauge = root.Gauge(usesPool, static seen => Note(seen, "gauge"));
        using IDisposable watch = root.Watch(usesPool, static seen => Note(seen, "watch"));
        WaitUntil(() => usesPool.Count == 2);

        Assert.Equal([false, false], usesPool.Values);

        static long Note(ConcurrentDictionary<string, bool> seen, string kind) =>
            seen.TryAdd(kind, Thread.CurrentThread.IsThreadPoolThread) ? 1 : 0;
    }

    [Fact]
    public void Timers_ShareTheThreads_WhichEndWithTheLastOne()
    {
        var timers = new TimerThreads("test", keptThreads: 3, maxThreads: int.MaxValue);
        Assert.Equal(0, timers.ThreadCount);

        for (int repeat = 0; repeat < 2; repeat++)
        {
            List<ITimer> all = [.. Enumerable.Range(0, 1000).Select(_ => Start(timers, s_late, s_never, () => { }))];
            Assert.Equal(3, timers.ThreadCount);

            all.ForEach(timer => timer.Dispose());
            WaitUntil(() => timers.ThreadCount == 0);
        }
    }

    [Fact]
    public void TimerThatIsNotSetAgain_KeepsNoThread()
    {
        int calls = 0;

        using ITimer timer = Start(_single, s_soon, s_never, () => calls++);
        WaitUntil(() => _single.ThreadCount == 0);

        Assert.Equal(1, calls);
    }

    [Fact]
    public void EarlierTimer_RunsBeforeThoseThatWereSetFirst()
    {
        ConcurrentQueue<string> calls = [];
        using ITimer late = Start(_single, s_late, s_never, () => calls.Enqueue("late"));
        using ITimer changed = Start(_single, s_late, s_never, () => calls.Enqueue("changed"));

        changed.Change(TimeSpan.Zero, s_never);
        WaitUntil(() => !calls.IsEmpty);

        Assert.Equal(["changed"], calls);
    }

    [Fact]
    public void BlockedCallbacks_HoldUpNoOther_AndTheirThreadsEndAfterwards()
    {
        var timers = new TimerThreads("test", keptThreads: 2, maxThreads: int.MaxValue);
        int begun = 0;
        using ITimer idle = Start(timers, s_late, s_never, () => { });

        for (int timer = 0; timer < 5; timer++)
            Start(timers, s_soon, s_never, WaitForTheOthers);

        WaitUntil(() => Volatile.Read(ref begun) == 5 && timers.ThreadCount == 2);

        void WaitForTheOthers()
        {
            Interlocked.Increment(ref begun);
            WaitUntil(() => Volatile.Read(ref begun) == 5);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void CallbackThatRunsOutOfMemory_IsRepeated(bool isPeriodic)
    {
        int calls = 0;

        using ITimer timer = Start(_single, s_soon, isPeriodic ? s_soon : s_never, Fail);

        WaitUntil(() => Volatile.Read(ref calls) > 1);

        void Fail()
        {
            Interlocked.Increment(ref calls);
            throw new InsufficientMemoryException();
        }
    }

    [Fact]
    public async Task DisposedTimer_CannotBeSet()
    {
        ITimer timer = Start(_single, s_never, s_never, () => { });

        await timer.DisposeAsync();

        Assert.Equal((false, 0), (timer.Change(s_late, s_never), _single.ThreadCount));
    }

    private static ITimer Start(TimerThreads timers, TimeSpan dueTime, TimeSpan period, Action callback) =>
        timers.CreateTimer(_ => callback(), state: null, dueTime, period);

    private static void WaitUntil(Func<bool> condition) => Assert.True(SpinWait.SpinUntil(condition, s_deadline));
}
