namespace MemTrace;

/// <summary>Reads a sampler each second, or as much less often as its share of a core demands. Thread-safe.</summary>
/// <remarks>During a reading, the same timer goes on firing, and tells the sampler that the reading is overdue.</remarks>
internal sealed class ReadingTimer(ITimedSampler sampler, ReadingClock clock)
{
    private static readonly TimeSpan s_minPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_overdueAfter = TimeSpan.FromSeconds(3);

    // It is taken before the lock of the sampler's registrations.
    private readonly Lock _lock = new();

    // Invariant: there is a timer while there are registrations.
    private ITimer? _timer;
    private volatile bool _isReading;
    private int _suspensions;
    private long _pausedAt;

    // One costly reading says little: it may have met the compiler or a collection. So the lower of these two counts.
    private TimeSpan _lastWork;
    private TimeSpan _earlierWork;

    public bool IsReading => _isReading;

    /// <summary>Called after each registration.</summary>
    public void EnsureRunning()
    {
        lock (_lock)
            _timer ??= Start();
    }

    /// <summary>Applies a new share of a core to the present pause.</summary>
    public void Reschedule()
    {
        lock (_lock)
        {
            if (_timer is not null && !_isReading)
                FireAfter(ChoosePause() - clock.Timers.GetElapsedTime(_pausedAt));
        }
    }

    /// <summary>Starts no reading until <see cref="Resume"/>. One that has begun goes on.</summary>
    public void Suspend()
    {
        lock (_lock)
            _suspensions++;
    }

    public void Resume()
    {
        lock (_lock)
            _suspensions--;
    }

    // The timer keeps neither the tree alive nor the caller's async locals. Either could lead to an owner.
    private ITimer Start()
    {
        (_pausedAt, _lastWork, _earlierWork) = (clock.Timers.GetTimestamp(), default, default);
        using (ExecutionContext.SuppressFlow())
        {
            return clock.Timers.CreateTimer(
                static state => (((WeakReference)state!).Target as ReadingTimer)?.Tick(),
                new WeakReference(this),
                s_minPause,
                Timeout.InfiniteTimeSpan
            );
        }
    }

    private void Tick()
    {
        if (!TryBeginReading())
        {
            sampler.NoteOverdue();
            return;
        }

        TimeSpan start = clock.ReadWork();
        sampler.ReadOnTimer();
        EndReading(clock.ReadWork() - start);
    }

    private bool TryBeginReading()
    {
        lock (_lock)
        {
            // A tick can arrive after the timer was disposed.
            if (_timer is null || _isReading)
                return false;

            _isReading = _suspensions == 0;
            if (_isReading)
                _timer.Change(s_overdueAfter, s_overdueAfter);
            else
                FireAfter(s_minPause);
            return _isReading;
        }
    }

    private void EndReading(TimeSpan work)
    {
        lock (_lock)
        {
            (_isReading, _pausedAt) = (false, clock.Timers.GetTimestamp());
            (_earlierWork, _lastWork) = (_lastWork, work);
            if (sampler.HasRegistrations)
            {
                FireAfter(ChoosePause());
                return;
            }

            _timer!.Dispose();
            _timer = null;
        }
    }

    private TimeSpan ChoosePause()
    {
        int percent = sampler.CorePercent;
        long work = Math.Min(_lastWork.Ticks, _earlierWork.Ticks);
        return new TimeSpan(Math.Max(s_minPause.Ticks, work * (100 - percent) / percent));
    }

    private void FireAfter(TimeSpan pause) =>
        _timer!.Change(pause > TimeSpan.Zero ? pause : TimeSpan.Zero, Timeout.InfiniteTimeSpan);
}
