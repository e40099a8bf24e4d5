namespace MemTrace;

/// <summary>Timers that run on threads of their own, which live while a timer is set. Thread-safe.</summary>
/// <remarks>
/// A system timer makes the thread pool create a worker. If the heap is full then, that ends the process.
/// Callbacks run one at a time, without the caller's async locals. Another thread joins in only beside slow ones.
/// </remarks>
/// <param name="name">The name of the threads.</param>
/// <param name="keptThreads">So many start with the first timer.</param>
/// <param name="maxThreads">Further ones start if callbacks hold up all others, and memory allows it.</param>
internal sealed class TimerThreads(string name, int keptThreads = 1, int maxThreads = 1) : TimeProvider
{
    private static readonly TimeSpan s_slowAfter = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_retryAfter = TimeSpan.FromSeconds(1);

    // The timers that are set, the earliest first. Its monitor guards all fields, also those of the timers.
    private readonly LinkedList<Entry> _queue = [];
    private int _threads;
    private int _busyThreads;
    private TimeSpan _lastBegunAt;

    public int ThreadCount => Volatile.Read(ref _threads);

    private TimeSpan Now => GetElapsedTime(startingTimestamp: 0);

    /// <remarks>A callback that throws is called again, because it may have failed to set its timer. To change the timer allocates nothing.</remarks>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Entry(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    private bool Set(Entry timer, TimeSpan dueTime, TimeSpan period)
    {
        lock (_queue)
        {
            bool wasFirst = _queue.First == timer.Place;
            timer.Place.List?.Remove(timer.Place);
            if (dueTime != Timeout.InfiniteTimeSpan && !timer.IsDisposed)
            {
                StartThreads(keptThreads);
                (timer.DueAt, timer.Period) = (Now + dueTime, period);
                Enqueue(timer);
            }

            if (wasFirst || _queue.First == timer.Place)
                Monitor.PulseAll(_queue);
            return !timer.IsDisposed;
        }
    }

    // Most timers have the same pause, so the place is near the end.
    private void Enqueue(Entry timer)
    {
        LinkedListNode<Entry>? earlier = _queue.Last;
        while (earlier?.Value.DueAt > timer.DueAt)
            earlier = earlier.Previous;
        if (earlier is null)
            _queue.AddFirst(timer.Place);
        else
            _queue.AddAfter(earlier, timer.Place);
    }

    private void StartThreads(int count)
    {
        try
        {
            for (; _threads < count; _threads++)
                new Thread(Work) { IsBackground = true, Name = name }.UnsafeStart();
        }
        catch (OutOfMemoryException) when (_threads > 0)
        {
            // The timers then wait for a thread that exists.
        }
    }

    private void Work()
    {
        while (true)
        {
            try
            {
                if (!TryRunNext())
                    return;
            }
            catch (Exception)
            {
                // Even a wait can need memory, and an exception from here would end the process.
            }
        }
    }

    private bool TryRunNext()
    {
        if (WaitForNext() is not { } timer)
            return false;

        try
        {
            timer.Fire();
        }
        catch (Exception)
        {
            // Memory has run out. To log that could fail a static constructor of the logger, for the rest of the process.
            RetryUnlessSet(timer);
        }
        finally
        {
            Interlocked.Decrement(ref _busyThreads);
        }

        return true;
    }

    private void RetryUnlessSet(Entry timer)
    {
        lock (_queue)
        {
            if (timer.Place.List is null)
                Set(timer, s_retryAfter, timer.Period);
        }
    }

    /// <returns>Null if this thread must end.</returns>
    private Entry? WaitForNext()
    {
        lock (_queue)
        {
            // A callback that is running may set its timer again.
            while ((_queue.Count > 0 || _busyThreads > 0) && _threads - _busyThreads <= keptThreads)
            {
                TimeSpan wait = TimeUntilNext();
                if (wait <= TimeSpan.Zero)
                    return Begin(_queue.First!.Value);

                Monitor.Wait(_queue, (int)Math.Min(Math.Ceiling(wait.TotalMilliseconds), int.MaxValue));
            }

            _threads--;
            Monitor.PulseAll(_queue);
            return null;
        }
    }

    private TimeSpan TimeUntilNext()
    {
        if (_queue.First?.Value is not { } next)
            return TimeSpan.MaxValue;

        TimeSpan joinsAt = _lastBegunAt + s_slowAfter;
        return (_busyThreads > 0 && joinsAt > next.DueAt ? joinsAt : next.DueAt) - Now;
    }

    private Entry Begin(Entry timer)
    {
        StartThreads(Math.Min(_busyThreads + 2, maxThreads));
        Set(timer, timer.Period > TimeSpan.Zero ? timer.Period : Timeout.InfiniteTimeSpan, timer.Period);
        _lastBegunAt = Now;
        Interlocked.Increment(ref _busyThreads);
        return timer;
    }

    private sealed class Entry : ITimer
    {
        private readonly TimerThreads _owner;
        private readonly TimerCallback _callback;
        private readonly object? _state;

        public Entry(TimerThreads owner, TimerCallback callback, object? state) =>
            (_owner, _callback, _state, Place) = (owner, callback, state, new(this));

        public LinkedListNode<Entry> Place { get; }

        public TimeSpan DueAt { get; set; }

        public TimeSpan Period { get; set; }

        public bool IsDisposed { get; private set; }

        public void Fire() => _callback(_state);

        public bool Change(TimeSpan dueTime, TimeSpan period) => _owner.Set(this, dueTime, period);

        public void Dispose()
        {
            IsDisposed = true;
            Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
