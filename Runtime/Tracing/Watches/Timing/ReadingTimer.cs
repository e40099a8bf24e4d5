namespace MemTrace;

/// <summary>Reads a sampler each second, or as much less often as its share of a core demands. Thread-safe.</summary>
/// <remarks>
/// Once a pause is as long as a burst would need, the timer looks at the heap each second, and ends the pause if that has grown
/// much. During a reading, the same timer goes on firing, and tells the sampler that the reading is overdue.
/// </remarks>
internal sealed class ReadingTimer(ITimedSampler sampler, ReadingClock clock)
{
    private const long SmallestBurstBytes = 64_000_000;
    private const int BurstShareOfHeap = 4;

    private static readonly TimeSpan s_minPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_overdueAfter = TimeSpan.FromSeconds(3);

    // It is taken before the lock of the sampler's registrations.
    private readonly Lock _lock = new();

    // Invariant: there is a timer while there are registrations, if the clock is timed.
    private ITimer? _timer;
    private volatile bool _isReading;
    private int _suspensions;
    private long _pausedAt;

    // Whether the next tick comes before the end of the pause, and the size of the heap when the last reading began.
    private bool _looksForBurst;
    private long _heapBytes;

    // One costly reading says little: it may have met the compiler or a collection. So the lower of these two counts.
    private TimeSpan _lastWork;
    private TimeSpan _earlierWork;

    public bool IsReading => _isReading;

    /// <summary>Called after each registration.</summary>
    public void EnsureRunning()
    {
        if (!clock.IsTimed)
            return;

        lock (_lock)
            _timer ??= Start();
    }

    /// <summary>Applies a new share of a core to the present pause.</summary>
    public void Reschedule()
    {
        lock (_lock)
        {
            if (_timer is not null && !_isReading)
                ContinuePause(shortest: TimeSpan.Zero);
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
        // The first call runs a static constructor, which would fail for good if the first tick met a full heap.
        _ = clock.ReadWork();
        (_pausedAt, _lastWork, _earlierWork) = (clock.Timers.GetTimestamp(), default, default);
        _looksForBurst = false;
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

        TimeSpan work = TimeSpan.Zero;
        try
        {
            TimeSpan start = clock.ReadWork();
            sampler.ReadOnTimer();
            work = clock.ReadWork() - start;
        }
        finally
        {
            EndReading(work);
        }
    }

    private bool TryBeginReading()
    {
        lock (_lock)
        {
            // A tick can arrive after the timer was disposed.
            if (_timer is null || _isReading)
                return false;

            long heapBytes = ReadHeapBytes();
            bool isBurst = heapBytes - _heapBytes >= Math.Max(SmallestBurstBytes, _heapBytes / BurstShareOfHeap);
            if (_suspensions > 0 || (_looksForBurst && !isBurst))
            {
                ContinuePause(shortest: s_minPause);
                return false;
            }

            (_isReading, _heapBytes) = (true, heapBytes);
            _timer.Change(s_overdueAfter, s_overdueAfter);
            return true;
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
                ContinuePause(shortest: TimeSpan.Zero);
                return;
            }

            _timer!.Dispose();
            _timer = null;
        }
    }

    // Asking allocates, so it can fail on a full heap.
    private long ReadHeapBytes()
    {
        try
        {
            return clock.Heap.Read().Bytes;
        }
        catch (OutOfMemoryException)
        {
            return _heapBytes;
        }
    }

    private void ContinuePause(TimeSpan shortest)
    {
        TimeSpan paused = clock.Timers.GetElapsedTime(_pausedAt);
        TimeSpan untilBurst = PauseFor(sampler.CorePercentInABurst) - paused;
        TimeSpan next = untilBurst > shortest ? untilBurst : shortest;
        _looksForBurst = paused + next < PauseFor(sampler.CorePercent);
        _timer!.Change(next, Timeout.InfiniteTimeSpan);
    }

    private TimeSpan PauseFor(int corePercent)
    {
        long work = Math.Min(_lastWork.Ticks, _earlierWork.Ticks);
        return new TimeSpan(Math.Max(s_minPause.Ticks, work * (100 - corePercent) / corePercent));
    }
}
