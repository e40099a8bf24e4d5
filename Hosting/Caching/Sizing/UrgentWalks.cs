namespace MemTrace.Hosting;

/// <summary>The entries whose long walk cannot wait for the timer. They take one thread of the pool. Thread-safe.</summary>
internal sealed class UrgentWalks
{
    private readonly Lock _lock = new();
    private readonly List<TracedEntry> _waiting = [];
    private bool _isScheduled;

    /// <summary>Queues an entry once. All calls must pass the same <paramref name="walk"/>, which must not throw.</summary>
    /// <returns>False if so many other entries wait already.</returns>
    public bool TryAdd(TracedEntry traced, long maxWaiting, Action<TracedEntry> walk)
    {
        lock (_lock)
        {
            if (_waiting.Contains(traced))
                return true;

            _waiting.RemoveAll(other => other.Entry is null);
            if (_waiting.Count >= maxWaiting)
                return false;

            _waiting.Add(traced);
            if (!_isScheduled)
                _isScheduled = ThreadPool.UnsafeQueueUserWorkItem(RunAll, walk, preferLocal: false);
            return true;
        }
    }

    private void RunAll(Action<TracedEntry> walk)
    {
        while (TakeNext() is { } traced)
            walk(traced);
    }

    private TracedEntry? TakeNext()
    {
        lock (_lock)
        {
            TracedEntry? next = _waiting.FirstOrDefault();
            _isScheduled = next is not null && _waiting.Remove(next);
            return next;
        }
    }
}
