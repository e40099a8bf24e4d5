namespace MemTrace;

/// <summary>Decides when, and on which thread, the caches of one tree are evicted for requests. Thread-safe.</summary>
/// <remarks>
/// A limit is due when it holds up a request and something under it has changed. A thread that reserves or checks handles the
/// due limits itself. A thread that releases memory may be inside a user's cache, so it leaves them to the thread pool.
/// Several threads may evict at once, and none waits for another.
/// </remarks>
internal sealed class Reclaimer : IThreadPoolWorkItem
{
    // Serving one request makes the next one due. The thread pool takes over before that can hold a caller for long.
    private const int MaxPasses = 32;

    // User code that an eviction calls must not start another one inside it.
    [ThreadStatic]
    private static bool t_isEvicting;

    // The gate guards these three. Invariant: while a limit is due, a scope is open or the work item is queued.
    private readonly LinkedList<Quota> _due = [];
    private int _openScopes;
    private bool _isQueued;
    private Gate _gate;

    /// <summary>Runs a work item later. It is called under locks.</summary>
    public Action<IThreadPoolWorkItem> Schedule { get; set; } =
        static work => ThreadPool.UnsafeQueueUserWorkItem(work, preferLocal: false);

    /// <inheritdoc cref="RequestEviction.ForRetry"/>
    public static bool TryMakeRoom(Quota[] route, long bytes)
    {
        // The outermost limit has every cache that the others have.
        if (route is not [.., { Caches: not null }] || t_isEvicting)
            return false;

        t_isEvicting = true;
        try
        {
            return RequestEviction.ForRetry(route, bytes);
        }
        finally
        {
            t_isEvicting = false;
        }
    }

    /// <summary>Makes a limit due if it holds up a request. It may be called under any lock.</summary>
    public void NoteBlocked(Quota quota)
    {
        if (quota is not { Caches: not null, DuePlace: var place, OldestRequest: not null })
            return;

        _gate.Enter();
        if (place.List is null)
            _due.AddLast(place);
        ExitAndSchedule();
    }

    /// <summary>Like <see cref="NoteBlocked"/>, except during an eviction, which would otherwise repeat itself for ever.</summary>
    public void NoteChangedBytes(Quota quota)
    {
        if (quota.Caches is not null && !t_isEvicting)
            NoteBlocked(quota);
    }

    /// <summary>Keeps the limits that become due for the caller. It must hold no lock at the end of the scope.</summary>
    public Scope EvictAtEndOfScope()
    {
        _gate.Enter();
        _openScopes++;
        _gate.Exit();
        return new Scope(this);
    }

    void IThreadPoolWorkItem.Execute()
    {
        using Scope scope = EvictAtEndOfScope();
        Volatile.Write(ref _isQueued, false);
    }

    private void EndScope()
    {
        bool wasEvicting = t_isEvicting;
        t_isEvicting = true;
        try
        {
            for (int pass = 0; !wasEvicting && pass < MaxPasses && _due.Count != 0; pass++)
            {
                for (int left = _due.Count; left > 0 && TakeDue() is { } quota; left--)
                    RequestEviction.ForOldestWaiter(quota);
            }
        }
        catch (OutOfMemoryException)
        {
            // The caller's request is already in the queue, so it must get its task. The next check tries again.
        }
        finally
        {
            t_isEvicting = wasEvicting;
            _gate.Enter();
            _openScopes--;
            ExitAndSchedule();
        }
    }

    private Quota? TakeDue()
    {
        _gate.Enter();
        Quota? quota = _due.First?.Value;
        if (quota is not null)
            _due.RemoveFirst();
        _gate.Exit();
        return quota;
    }

    private void ExitAndSchedule()
    {
        bool isUnattended = _due.Count != 0 && _openScopes == 0 && !_isQueued;
        if (isUnattended)
            _isQueued = true;
        _gate.Exit();
        try
        {
            if (isUnattended)
                Schedule(this);
        }
        catch (Exception exception) when (exception is OutOfMemoryException or ThreadInterruptedException)
        {
            // The caller is in the middle of a change. The next request or check finds the due limits.
            Volatile.Write(ref _isQueued, false);
            if (exception is ThreadInterruptedException)
                Thread.CurrentThread.Interrupt();
        }
    }

    public readonly ref struct Scope(Reclaimer reclaimer)
    {
        public void Dispose() => reclaimer.EndScope();
    }
}
