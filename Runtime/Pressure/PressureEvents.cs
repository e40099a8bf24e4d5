using System.Runtime.ExceptionServices;

namespace MemTrace;

/// <summary>Counts the evictions of a <see cref="MemoryPressure"/>, and calls its callbacks. Thread-safe.</summary>
/// <remarks>
/// Callbacks run one at a time and in order, but under no lock: a thread that finds one running leaves its own to that thread.
/// </remarks>
internal sealed class PressureEvents(MemoryPressureOptions options)
{
    private readonly Lock _lock = new();
    private readonly Queue<Action> _pending = [];
    private bool _isCalling;
    private Exception? _failure;
    private long _evictedBytes;
    private long _evictions;

    public long EvictedBytes => Volatile.Read(ref _evictedBytes);

    public long Evictions => Volatile.Read(ref _evictions);

    public void CountEviction(long bytes)
    {
        Interlocked.Add(ref _evictedBytes, bytes);
        Interlocked.Increment(ref _evictions);
    }

    public void RaiseEvicted(EntryCache cache, long bytes)
    {
        if (options.Evicted is { } callback)
            Call(() => callback(cache, bytes));
    }

    public void RaiseLevelChanged(MemoryPressureLevel level, MemoryMeasure measure)
    {
        if (options.LevelChanged is { } callback)
            Call(() => callback(level, new MemoryUsage(measure.UsedBytes, measure.LimitBytes)));
    }

    /// <summary>Keeps the first exception of user code for a check. A request could do nothing about it.</summary>
    public void NoteFailure(Exception exception) => Interlocked.CompareExchange(ref _failure, exception, null);

    public void ThrowIfFailed()
    {
        if (Interlocked.Exchange(ref _failure, null) is { } failure)
            ExceptionDispatchInfo.Throw(failure);
    }

    private void Call(Action callback)
    {
        using (_lock.EnterUninterrupted())
        {
            _pending.Enqueue(callback);
            if (_isCalling)
                return;
            _isCalling = true;
        }

        while (TakePending() is { } next)
        {
            try
            {
                next();
            }
            catch (Exception exception)
            {
                NoteFailure(exception);
            }
        }
    }

    private Action? TakePending()
    {
        using (_lock.EnterUninterrupted())
        {
            _isCalling = _pending.TryDequeue(out Action? next);
            return next;
        }
    }
}
