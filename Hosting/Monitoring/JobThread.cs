namespace MemTrace.Hosting;

/// <summary>Repeats jobs on a thread of its own, from its creation to its disposal.</summary>
/// <remarks>A timer would make the thread pool create a worker. If the heap is full then, that ends the process.</remarks>
internal sealed class JobThread : IDisposable
{
    private readonly GuardedLogger _logger;
    private readonly (Action Run, TimeSpan Interval)[] _jobs;
    private readonly long[] _dueAt;

    // It is not disposed, because the thread may still wait for it.
    private readonly ManualResetEvent _disposed = new(initialState: false);

    public JobThread(string name, GuardedLogger logger, params (Action Run, TimeSpan Interval)[] jobs)
    {
        (_logger, _jobs) = (logger, jobs);
        _dueAt = Array.ConvertAll(jobs, static job => TimeAfter(job.Interval));
        new Thread(Repeat) { IsBackground = true, Name = name }.UnsafeStart();
    }

    public void Dispose() => _disposed.Set();

    private static long TimeAfter(TimeSpan interval) => Environment.TickCount64 + (long)interval.TotalMilliseconds;

    private void Repeat()
    {
        while (true)
        {
            int next = 0;
            for (int job = 1; job < _dueAt.Length; job++)
                next = _dueAt[job] < _dueAt[next] ? job : next;
            try
            {
                if (_disposed.WaitOne((int)Math.Max(0, _dueAt[next] - Environment.TickCount64)))
                    return;

                _dueAt[next] = TimeAfter(_jobs[next].Interval);
                Run(_jobs[next].Run);
            }
            catch (Exception)
            {
                // Memory has run out. To log that could fail a static constructor of the logger, for the rest of the process.
            }
        }
    }

    private void Run(Action job)
    {
        try
        {
            job();
        }
        catch (Exception exception) when (!exception.IsOutOfMemory)
        {
            _logger.CheckFailed(exception);
        }
    }
}
