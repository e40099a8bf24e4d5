using System.Diagnostics;

namespace MemTrace.Benchmarks;

/// <summary>Runs batches of fresh payload through a log that keeps a window of entries, and times only the log's calls.</summary>
internal sealed class ApplyLoop(ILog log, int window)
{
    public const int Batch = 64;
    public const int PayloadBytes = 256;

    private readonly LogEntry[] _batch = new LogEntry[Batch];
    private long _next = 1;
    private long _totalTicks;
    private long _slowestTicks;

    /// <summary>Fills the window, warms up, and then measures for the given time.</summary>
    public (double NanosecondsPerEntry, double SlowestMilliseconds) Measure(TimeSpan duration)
    {
        while (_next <= window)
            Step();
        Run(duration / 2);
        (_totalTicks, _slowestTicks) = (0, 0);
        long first = _next;
        Run(duration);
        return (1e9 * _totalTicks / Stopwatch.Frequency / (_next - first), 1e3 * _slowestTicks / Stopwatch.Frequency);
    }

    private void Run(TimeSpan duration)
    {
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < duration; )
            Step();
    }

    private void Step()
    {
        long first = _next;
        for (int at = 0; at < Batch; at++)
            _batch[at] = new LogEntry(_next++, term: 1, type: 0, new byte[PayloadBytes]);

        long time = Stopwatch.GetTimestamp();
        log.Append(_batch);
        Record(ref time);
        log.Apply(first, _next);
        Record(ref time);
        log.CompactTo(_next - window);
        Record(ref time);
    }

    private void Record(ref long start)
    {
        long now = Stopwatch.GetTimestamp();
        _totalTicks += now - start;
        _slowestTicks = Math.Max(_slowestTicks, now - start);
        start = now;
    }
}
