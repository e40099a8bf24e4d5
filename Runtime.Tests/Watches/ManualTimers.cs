using MemTrace.Tests.Support;

namespace MemTrace.Tests.Watches;

/// <summary>A clock, timers and a heap that only the test moves.</summary>
internal sealed class ManualTimers : TimeProvider
{
    private long _workMilliseconds;

    public List<ManualTimer> Running { get; } = [];

    public long Milliseconds { get; set; }

    public SimulatedHeap Heap { get; init; } = new();

    public ReadingClock Clock => new(this, () => TimeSpan.FromMilliseconds(_workMilliseconds), Heap);

    public override long TimestampFrequency => 1000;

    public MemoryTrace NewRoot(string name = "root")
    {
        var root = new MemoryTrace(name);
        root.EnsureTree().ReadingClock = Clock;
        return root;
    }

    /// <summary>Lets time pass in which the thread does not wait. Returns the time.</summary>
    public long Work(long milliseconds)
    {
        _workMilliseconds += milliseconds;
        return Milliseconds += milliseconds;
    }

    public override long GetTimestamp() => Milliseconds;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        Running.Add(new ManualTimer(Running, callback, state) { Pause = dueTime });
        return Running[^1];
    }

    public sealed class ManualTimer(List<ManualTimer> running, TimerCallback callback, object? state) : ITimer
    {
        public TimeSpan Pause { get; set; }

        public void Fire() => callback(state);

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            Pause = dueTime;
            return true;
        }

        public void Dispose() => running.Remove(this);

        public ValueTask DisposeAsync() => throw new NotSupportedException();
    }
}
