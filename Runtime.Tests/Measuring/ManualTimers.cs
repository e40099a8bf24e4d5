namespace MemTrace.Tests.Measuring;

/// <summary>A clock and timers that only the test moves.</summary>
internal sealed class ManualTimers : TimeProvider
{
    public List<ManualTimer> Running { get; } = [];

    public long Milliseconds { get; set; }

    public override long TimestampFrequency => 1000;

    public MemoryTrace NewRoot(string name = "root")
    {
        var root = new MemoryTrace(name);
        root.EnsureTree().Timers = this;
        return root;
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
