namespace MemTrace;

/// <summary>Repeats some work, and stops a few times to recount or to read the counts. It runs once.</summary>
/// <remarks>
/// <para>
/// Of 128 runs, it recounts after 12, 32, 64 and 128. Each of those is at least twice the one before, so an array that doubles
/// grows in every interval. The first is not 16, or a batch that is emptied after each 15 runs would seem to grow at one pace.
/// </para>
/// <para>
/// A count can drift while its holder fills up. So counts are judged in the second half alone, where they are read more often.
/// </para>
/// </remarks>
internal sealed class GrowthMeasurement
{
    public const int DefaultRuns = 128;

    /// <summary>With fewer, two stops would be the same.</summary>
    public const int MinRuns = 16;

    private static readonly TimeSpan s_briefPause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan s_lastPause = TimeSpan.FromSeconds(1);

    private readonly MemoryTrace _node;
    private readonly int _runs;
    private readonly object[] _roots;
    private readonly RowHistory _rows;
    private readonly int[] _countStops;
    private CountHistory? _counts;

    public GrowthMeasurement(MemoryTrace node, int runs, object[] roots)
    {
        (_node, _runs, _roots) = (node, runs, roots);
        _rows = new RowHistory(Scale([12, 32, 64, 128]));
        _countStops = Scale([64, 74, 96, 110, 128]);
    }

    public Action Collect { get; init; } = GC.Collect;

    /// <inheritdoc cref="RunAsync"/>
    public MemoryGrowth Run(Action work, Action<TimeSpan> pause)
    {
        // Each task is complete when it is returned, so all of this happens on the caller's thread.
        return RunAsync(() => Complete(work), time => Complete(() => pause(time))).GetAwaiter().GetResult();

        static Task Complete(Action action)
        {
            action();
            return Task.CompletedTask;
        }
    }

    /// <param name="work">One run. Each starts in the caller's synchronization context.</param>
    /// <param name="pause">Waits, so that what the work has left behind for a moment can end.</param>
    public async Task<MemoryGrowth> RunAsync(Func<Task> work, Func<TimeSpan, Task> pause)
    {
        int done = 0;
        foreach (int stop in _rows.Runs.Union(_countStops).Order())
        {
            for (; done < stop; done++)
            {
                Task run = work() ?? throw new InvalidOperationException("The work has returned no task.");
                await run.ConfigureAwait(true);
            }

            // Only the last stop can end in a failure, so only that is worth a long wait.
            bool mayFail = done == _runs && MayFail();
            await pause(mayFail ? s_lastPause : s_briefPause).ConfigureAwait(true);

            // A weak table has the values of dead keys until a collection.
            if (mayFail)
                Collect();
            Observe(done);
        }

        GrowingHolder[] holders = _rows.FindGrowth();
        var drift = Drift.Find(_counts!, _countStops, _rows, holders);
        return new MemoryGrowth(_runs, holders, drift, _rows.Last.Gauges.Faults, _rows.WorstWalk);
    }

    private int[] Scale(int[] stops) => Array.ConvertAll(stops, stop => (int)((long)stop * _runs / DefaultRuns));

    private bool MayFail() => _rows.MayGrow() || _counts!.FindMoving(_countStops[..^1]).Length > 0;

    private void Observe(int runs)
    {
        if (_rows.Runs.Contains(runs))
            _rows.Add(ExactRecount.Take(_node, _roots, takesCensus: true));
        (_counts ??= new CountHistory([_node, .. _rows.Last.Hosts], _rows.Last.OwnGauges)).Read(runs);
    }
}
