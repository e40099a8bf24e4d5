namespace MemTrace.Hosting;

/// <summary>The entries that were read since they were last measured. Their readers may have filled them. Thread-safe.</summary>
/// <remarks>Only the timer measures them, with a fixed effort on average. So reads and writes pay for no walk.</remarks>
internal sealed class ReadValues(TypeShapeCache shapes)
{
    // A reader changes the value after its read. The next tick can come before that.
    private const int TicksToWait = 2;
    private const int StepsPerTick = 100_000;

    // What an entry costs beside the steps of its walk.
    private const int StepsPerEntry = 16;

    private readonly RemeasureQueue _queue = new(shapes);

    // Negative after the walk of a large value, which later ticks pay for.
    private long _steps;

    public void Add(TracedEntry traced)
    {
        try
        {
            traced.AwaitsWalkAfterRead = true;
            _queue.Add(new(traced, TicksToWait));
        }
        catch (OutOfMemoryException)
        {
            // The plain cache would have served the value. The next read tries again.
            traced.AwaitsWalkAfterRead = false;
        }
    }

    /// <summary>Only the timer may call it.</summary>
    /// <param name="remeasure">Measures an entry, and returns the steps that it has taken.</param>
    public void Tick(Func<TracedEntry, long> remeasure)
    {
        _queue.Advance(1);
        _steps = Math.Min(StepsPerTick, _steps + StepsPerTick);
        while (_steps > 0 && _queue.TakeReady() is { Traced: var traced })
        {
            traced.AwaitsWalkAfterRead = false;
            _steps -= StepsPerEntry + remeasure(traced);
        }
    }
}
