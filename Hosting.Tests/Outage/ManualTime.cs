namespace MemTrace.Hosting.Tests;

/// <summary>A clock that only a test advances. Its timers fire once. Thread-safe.</summary>
internal sealed class ManualTime : TimeProvider
{
    private readonly List<Timer> _timers = [];
    private long _ticks;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public bool HasTimer
    {
        get
        {
            lock (_timers)
                return _timers.Count > 0;
        }
    }

    /// <summary>The time that passes with each look at the clock, to make work seem slow.</summary>
    public TimeSpan Step { get; set; }

    public override long GetTimestamp() => Interlocked.Add(ref _ticks, Step.Ticks);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Timer(this, GetTimestamp() + dueTime.Ticks, () => callback(state));
        lock (_timers)
            _timers.Add(timer);
        return timer;
    }

    public void Advance(double seconds)
    {
        long now = Interlocked.Add(ref _ticks, TimeSpan.FromSeconds(seconds).Ticks);
        List<Timer> due;
        lock (_timers)
        {
            due = _timers.FindAll(timer => timer.DueAt <= now);
            _timers.RemoveAll(due.Contains);
        }

        due.ForEach(timer => timer.Fire());
    }

    private sealed record Timer(ManualTime Time, long DueAt, Action Fire) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) => throw new NotSupportedException();

        public void Dispose()
        {
            lock (Time._timers)
                Time._timers.Remove(this);
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
