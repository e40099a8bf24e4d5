using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>Starts a pressure check between two ticks of the timer, if writes have raised usage to the high mark. Thread-safe.</summary>
internal sealed class EarlyChecks(PressureMonitor monitor, IOptions<MemTraceOptions> options)
{
    private const int BytesBetweenReadings = 1 << 20;

    // A check may wait for a collection. Writers must not fill the rest of the memory meanwhile, nor wait as long.
    private static readonly TimeSpan s_maxWait = TimeSpan.FromMilliseconds(50);

    private static readonly GarbageCollectorMemoryUsage s_heap = new();

    private long _nextReadingAt = BytesBetweenReadings;

    /// <param name="grownBytes">The sum of all growth so far.</param>
    public void NoteGrowth(long grownBytes)
    {
        long dueAt = Volatile.Read(ref _nextReadingAt);
        bool isDue = grownBytes - dueAt >= 0;
        long nextAt = grownBytes + BytesBetweenReadings;
        if (!isDue || Interlocked.CompareExchange(ref _nextReadingAt, nextAt, dueAt) != dueAt)
            return;

        try
        {
            if (monitor.Pressure.Measures.Any(HasRisenToHighMark))
                monitor.CheckInBackground(s_maxWait);
        }
        catch (Exception)
        {
            // The write has succeeded. The timer's check reports a source that fails.
        }
    }

    private bool HasRisenToHighMark(MemoryMeasure last)
    {
        // Each write keeps the trace's limit by itself.
        if (last.Kind == MemoryMeasureKind.Trace || last.LimitBytes == long.MaxValue)
            return false;

        long used = (last.Kind == MemoryMeasureKind.Heap ? s_heap : monitor.Source).Read().UsedBytes;
        return used > last.UsedBytes && used >= options.Value.HighMark * last.LimitBytes;
    }
}
