using System.Diagnostics;

namespace MemTrace.Benchmarks;

/// <summary>A thread that allocates garbage at a steady rate until it is disposed.</summary>
internal sealed class AllocatingThread : IDisposable
{
    private readonly Thread _thread;
    private volatile bool _isStopped;

    public AllocatingThread(long bytesPerSecond)
    {
        _thread = new Thread(() => Allocate(bytesPerSecond));
        _thread.Start();
    }

    // Storing the array keeps the compiler from removing the allocation.
    public byte[] Garbage { get; private set; } = [];

    public void Dispose()
    {
        _isStopped = true;
        _thread.Join();
    }

    private void Allocate(long bytesPerSecond)
    {
        var clock = Stopwatch.StartNew();
        for (long allocated = 0; !_isStopped; Thread.Sleep(1))
        {
            for (double due = clock.Elapsed.TotalSeconds * bytesPerSecond; allocated < due; allocated += Garbage.Length)
                Garbage = new byte[4000];
        }
    }
}
