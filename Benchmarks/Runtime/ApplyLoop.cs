using System.Diagnostics;

namespace MemTrace.Benchmarks;

/// <summary>Runs batches of fresh payload through a log that keeps a window of entries.</summary>
internal sealed class ApplyLoop(ILog log, int window)
{
    public const int Batch = 64;
    public const int PayloadBytes = 256;

    private readonly LogEntry[] _batch = new LogEntry[Batch];
    private long _next = 1;

    /// <summary>Fills the window, warms up, and times the whole loop, with its allocations and collections.</summary>
    public (double NanosecondsPerEntry, double SlowestBatchMilliseconds) Measure(TimeSpan duration)
    {
        while (_next <= window)
            Step();
        Run(duration / 3);
        return Run(duration);
    }

    private (double NanosecondsPerEntry, double SlowestBatchMilliseconds) Run(TimeSpan duration)
    {
        long first = _next;
        var clock = Stopwatch.StartNew();
        (TimeSpan elapsed, TimeSpan slowest) = (default, default);
        while (elapsed < duration)
        {
            Step();
            TimeSpan took = clock.Elapsed - elapsed;
            (elapsed, slowest) = (elapsed + took, took > slowest ? took : slowest);
        }

        return (elapsed.TotalNanoseconds / (_next - first), slowest.TotalMilliseconds);
    }

    private void Step()
    {
        long first = _next;
        for (int at = 0; at < Batch; at++)
            _batch[at] = new LogEntry(_next++, term: 1, type: 0, new byte[PayloadBytes]);

        log.Append(_batch);
        log.Apply(first, _next);
        log.CompactTo(_next - window);
    }
}
