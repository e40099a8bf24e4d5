namespace MemTrace;

/// <summary>Repeats some work, and stops a few times to take a census or to read the counts. It runs once.</summary>
/// <remarks>
/// <para>
/// Of 128 runs, it takes a census after 12, 32, 64 and 128. Each of those is at least twice the one before, so an array that doubles
/// grows in every interval. The first is not 16, or a batch that is emptied after each 15 runs would seem to grow at one pace.
/// Without a number of runs, it goes on doubling them while there are suspects. The last interval is then a <see cref="Trial"/>.
/// </para>
/// <para>
/// A count can drift while its holder fills up. So counts are judged in the second half alone, where they are read more often.
/// A drift ends the measurement, because more lost releases could make the work wait for ever.
/// </para>
/// </remarks>
internal sealed class GrowthMeasurement
{
    /// <summary>With fewer, two stops would be the same.</summary>
    public const int MinRuns = 16;

    private const int FirstRuns = 128;

    private static readonly TimeSpan s_briefPause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan s_lastPause = TimeSpan.FromSeconds(1);

    private readonly MemoryTrace _node;
    private readonly int? _exactRuns;
    private readonly CensusTaker _censuses;
    private readonly bool _seesProcess;
    private readonly RowHistory _rows = new();
    private readonly RunBudget _budget = new();
    private Func<Task> _work = null!;
    private Func<TimeSpan, Task> _pause = null!;
    private CountHistory _counts = null!;
    private FilledLimit? _limit;
    private GrowthTurn? _turn;

    // As a local variable, its censuses would be in the rest of the heap.
    private Trial? _trial;
    private int _runs;

    /// <param name="node">The node whose counts are judged.</param>
    /// <param name="runs">Null to go on while something grows.</param>
    /// <param name="roots">Without any, the work is the root.</param>
    /// <param name="work">The user's delegate. Tests pass null, so that the measurement sees nothing of their process but the roots.</param>
    public GrowthMeasurement(MemoryTrace node, int? runs, object[] roots, Delegate? work)
    {
        (_node, _exactRuns) = (node, runs);
        _censuses = new CensusTaker(node, roots is [] ? [work!] : roots, work is null ? null : new(work, this));
        _seesProcess = work is not null;
    }

    public TimeProvider Time { get; init; } = TimeProvider.System;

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
        (_work, _pause) = (work, pause);
        using (_turn = _seesProcess ? await GrowthTurn.TakeAsync(pause).ConfigureAwait(true) : null)
        {
            int end = _exactRuns ?? FirstRuns;
            await RunFirstHalfAsync(end).ConfigureAwait(true);
            while (true)
            {
                if (await TryFinishAsync(end).ConfigureAwait(true) is { } result)
                    return result;
                end *= 2;
            }
        }
    }

    private static int[] Scale(int[] stops, int end) =>
        Array.ConvertAll(stops, stop => (int)((long)stop * end / FirstRuns));

    private static int[] CountStops(int end) => Scale([64, 74, 96, 110, 128], end);

    private async Task RunFirstHalfAsync(int end)
    {
        await RunUntilAsync(1).ConfigureAwait(true);
        _limit = FilledLimit.Begin(_node, _censuses);
        foreach (int stop in Scale([12, 32, 64], end))
        {
            await RunUntilAsync(stop).ConfigureAwait(true);
            _rows.Observe(_runs, _censuses.Take);
            (_counts ??= new CountHistory([_node, .. _censuses.Last.Hosts], _censuses.Last.OwnGauges)).Read(_runs);
        }
    }

    // Runs the next interval. Returns null if another must follow.
    private async Task<MemoryGrowth?> TryFinishAsync(int end)
    {
        Trial? trial = _trial =
            _rows.Suspects.Count > 0 && IsLast(end, _rows.FindGrowth) ? new(_runs, end, _rows.Last) : null;
        long start = Time.GetTimestamp();
        await RunIntervalAsync(end).ConfigureAwait(true);
        if (trial is null)
            _rows.Observe(_runs, _censuses.Take);

        // Only what may end in a failure is worth a long wait.
        if (trial is not null || FindDrift(_rows.Suspects).BytesPerRun != 0)
        {
            await _pause(s_lastPause).ConfigureAwait(true);
            _rows.Observe(_runs, _censuses.Take);
            _counts.Read(_runs);
        }

        TypeHistory[] growing = Array.FindAll(_rows.FindGrowth(), type => trial?.Confirms(type) ?? !type.Key.IsShared);
        IReadOnlySet<CensusKey> explaining = trial is null
            ? _rows.Suspects
            : growing.Select(type => type.Key).ToHashSet();
        if (FindDrift(explaining).BytesPerRun != 0)
        {
            await _pause(Time.GetElapsedTime(start)).ConfigureAwait(true);
            _counts.LeaveOutRestless(CountStops(end));
        }

        Drift drift = FindDrift(explaining);
        bool isDecided = trial is null
            ? _rows.Suspects.Count == 0 || _exactRuns is not null
            : growing is [] || IsLast(end, () => growing);
        return isDecided || drift.BytesPerRun != 0 ? Report(growing, drift) : null;
    }

    private bool IsLast(int end, Func<TypeHistory[]> findGrowth) =>
        _exactRuns is not null
        || (end > FirstRuns && _budget.IsUsedUpBy(end, findGrowth().Sum(type => type.LastPaceIn(1))));

    private async Task RunIntervalAsync(int end)
    {
        long partStart = Time.GetTimestamp();
        foreach (int stop in CountStops(end)[1..].Union(_trial?.Stops ?? []).Order())
        {
            await RunUntilAsync(stop).ConfigureAwait(true);
            _counts.Read(_runs);
            if (_trial?.Stops.Contains(stop) != true)
                continue;

            TimeSpan partTime = Time.GetElapsedTime(partStart);
            _trial.Add(_censuses.Take());
            await _pause(partTime).ConfigureAwait(true);
            _trial.Add(_censuses.Take());
            partStart = Time.GetTimestamp();
        }
    }

    private async Task RunUntilAsync(int stop)
    {
        for (; _runs < stop; _runs++)
        {
            long start = Time.GetTimestamp();
            await (_work() ?? throw new InvalidOperationException("The work has returned no task.")).ConfigureAwait(
                true
            );
            _budget.NoteRun(Time.GetElapsedTime(start));
            _turn?.NoteProgress();
        }

        await _pause(s_briefPause).ConfigureAwait(true);
    }

    private Drift FindDrift(IReadOnlySet<CensusKey> growing) =>
        Drift.Find(_counts, CountStops(_runs), _rows, growing) is var steady && steady.BytesPerRun != 0
            ? steady
            : _limit?.Find(_runs, _rows.Last) ?? steady;

    private MemoryGrowth Report(TypeHistory[] growing, Drift drift)
    {
        GrowingHolder[] holders = growing is []
            ? []
            : GrowingRows.Build(growing, _rows.Last, _censuses.FindTrails(growing.Select(type => type.Key)));
        return new MemoryGrowth(_runs, holders, drift, _censuses.Last.Gauges.Faults, _censuses.WorstWalk);
    }
}
