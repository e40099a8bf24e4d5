namespace MemTrace;

/// <summary>Lets one thread make room while the others wait for the result. Thread-safe.</summary>
/// <remarks>That thread runs user code, which may wait for the others. So it holds them up only for a while.</remarks>
/// <param name="clock">The time in milliseconds.</param>
internal sealed class BoundedLock(Func<long> clock)
{
    private const int MaxMilliseconds = 5000;
    private const int PollMilliseconds = 100;

    private readonly object _monitor = new();

    // The largest number while it is unknown.
    private long _enteredAt = long.MaxValue;

    /// <summary>Returns false if this thread is already inside, or another has been for too long.</summary>
    public bool TryEnter()
    {
        if (Monitor.IsEntered(_monitor))
            return false;

        while (!Monitor.TryEnter(_monitor, PollMilliseconds))
        {
            if (clock() - Volatile.Read(ref _enteredAt) >= MaxMilliseconds)
                return false;
        }

        Volatile.Write(ref _enteredAt, clock());
        return true;
    }

    public void Exit()
    {
        Volatile.Write(ref _enteredAt, long.MaxValue);
        Monitor.Exit(_monitor);
    }
}
