namespace MemTrace.Tests.Graphs;

/// <summary>Collects garbage again and again, until it is disposed.</summary>
internal sealed class CollectingThread : IDisposable
{
    private readonly Thread _thread;
    private volatile bool _isStopped;

    public CollectingThread(Action collect, int pauseMilliseconds)
    {
        _thread = new Thread(() =>
        {
            for (Thread.Sleep(pauseMilliseconds); !_isStopped; Thread.Sleep(pauseMilliseconds))
                collect();
        });
        _thread.Start();
    }

    public void Dispose()
    {
        _isStopped = true;
        _thread.Join();
    }
}
