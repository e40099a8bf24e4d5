namespace MemTrace;

/// <summary>A reading right after a full collection. It finds dead owners, and the live bytes outside of a tree. Thread-safe.</summary>
/// <remarks>It has a thread of its own, because it calls user code, which may block.</remarks>
/// <param name="clock">The time in milliseconds.</param>
internal sealed class PairedReading(Func<long> clock)
{
    private const int MaxWaitMilliseconds = 2000;
    private const int PollMilliseconds = 50;

    // A function that blocks must not keep the caches from being evicted for ever.
    private const int MaxRunMilliseconds = 10_000;

    // Like the timer's readings, these take at most a tenth of the time.
    private const int PauseToWorkRatio = 9;

    private long _startedAt;

    // The largest number while one runs.
    private long _dueAt = long.MinValue;

    /// <summary>Whether a reading runs whose end is still worth waiting for.</summary>
    public bool IsRunning =>
        Volatile.Read(ref _dueAt) == long.MaxValue && clock() - Volatile.Read(ref _startedAt) < MaxRunMilliseconds;

    /// <summary>Starts one if it is due, and waits a while for its end.</summary>
    /// <param name="trees">The trees to read.</param>
    /// <param name="tryCollect">Runs the collection, unless it may not.</param>
    public bool TryRun(TreeSamplers[] trees, Func<bool> tryCollect)
    {
        (long now, long dueAt) = (clock(), Volatile.Read(ref _dueAt));
        if (now < dueAt || Interlocked.CompareExchange(ref _dueAt, long.MaxValue, dueAt) != dueAt)
            return false;

        Volatile.Write(ref _startedAt, now);
        Thread thread;
        try
        {
            thread = new Thread(() => Run(trees, tryCollect, now)) { IsBackground = true, Name = "MemTrace reading" };
            thread.UnsafeStart();
        }
        catch (OutOfMemoryException)
        {
            // The caller must still evict, most of all without memory or threads.
            Volatile.Write(ref _dueAt, dueAt);
            return false;
        }

        while (!thread.Join(PollMilliseconds) && clock() - now < MaxWaitMilliseconds) { }
        return true;
    }

    // A reading of watched fields keeps all their owners alive, so none may run beside the collection.
    private static bool TryCollectBetweenReadings(ReadingTimer[] timers, Func<bool> tryCollect)
    {
        Array.ForEach(timers, static timer => timer.Suspend());
        try
        {
            SpinWait.SpinUntil(() => !Array.Exists(timers, static timer => timer.IsReading), MaxRunMilliseconds);
            return tryCollect();
        }
        finally
        {
            Array.ForEach(timers, static timer => timer.Resume());
        }
    }

    private void Run(TreeSamplers[] trees, Func<bool> tryCollect, long startedAt)
    {
        try
        {
            if (TryCollectBetweenReadings(Array.ConvertAll(trees, static tree => tree.Watches.Timer), tryCollect))
                Array.ForEach(trees, static tree => tree.Measure(followsFullCollection: true));
        }
        catch (OutOfMemoryException)
        {
            // The last figures stay. On this thread, the exception would end the process.
        }
        finally
        {
            long now = clock();
            Volatile.Write(ref _dueAt, now + PauseToWorkRatio * (now - startedAt));
        }
    }
}
