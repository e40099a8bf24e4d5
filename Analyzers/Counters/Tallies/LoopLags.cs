using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>Judges the iterations that leave a counter behind its collection.</summary>
internal sealed class LoopLags(TallyKeeper tallies, PathJudge judge, List<Mismatch> found)
{
    /// <summary>How many iterations may leave the counter behind. The path may add up their sizes, and apply them later.</summary>
    private const int MaxOpenSteps = 2;

    private static readonly Reason s_notMadeUpFor = Remedy.ChangeBoth.For(
        "an iteration subtracts a wrong amount, and the code after it may make up for that"
    );
    private static readonly Reason s_countedInBatch = Remedy.ChangeBoth.For(
        "a later iteration may update it for this element"
    );

    /// <summary>The mismatches at the ends of iterations. Later code may yet make up for them.</summary>
    private readonly List<Mismatch> _lags = [];

    /// <summary>The counter has lagged behind a loop that has a way out.</summary>
    private bool _mayLeaveLoop;

    public void EndIteration(PathRun path)
    {
        var wasBookedBefore = path.State.Tally.Earlier is { Changes: [] };
        tallies.EndStep(path);

        // A loop that adds up sizes for later changes only one side. Other loops have shown their fault after one iteration.
        var tally = path.State.Tally;
        var isOneSided = tally.Update is null || tally.Changes.All(change => change.Kind == ChangeKind.Refused);

        // In '_bytes = 0; foreach (var row in _rows) _bytes += row.Length;', the reset is judged after the loop.
        var mayRecount = tally.Reset is not null && path.State.Frame.Function.CanReturn;
        var lag = tally.Drifts.IsEmpty || mayRecount ? null : judge.MismatchOf(path, isInLoop: true);
        if (lag is not null)
        {
            // The bounds end a loop long before its batch is full, so no path shows what it does then.
            var mayFillBatch = !path.State.Frame.Function.CanReturn && WholeCollections.IsStillHeld(path, tally.Drifts);
            if (mayFillBatch && lag.Kind == MismatchKind.Fault)
                lag = lag.Undecided(s_countedInBatch);
            judge.AddUnlessSwitchedOff(_lags, lag, PathTests.OfSettings(path));
            _mayLeaveLoop |= path.State.Frame.Function.CanReturn;
        }

        if (tally.OpenSteps > (isOneSided || wasBookedBefore ? MaxOpenSteps : 1))
            path.Cut();
    }

    /// <summary>
    /// If no path makes up for an iteration, its fault is there at its end, whichever way the path goes on.
    /// That also judges a loop that never ends.
    /// </summary>
    public void Conclude(Exploration exploration)
    {
        if (tallies.HasCaughtUp || exploration.Effort.RanOutOfBudget)
            return;
        found.AddRange(
            _lags.FindAll(lag => !_mayLeaveLoop || found.Exists(one => (one.Kind, one.Site) == (lag.Kind, lag.Site)))
        );

        // An iteration that puts an element back needs more iterations, so the bounds may cut off every path behind its lag.
        var isNeverJudged =
            exploration.Effort.Took(Shortcuts.Cut) && found.TrueForAll(one => one.Kind == MismatchKind.OnException);
        if (isNeverJudged && _lags.Find(IsWrongSubtraction) is { } open)
            found.Add(open.Undecided(s_notMadeUpFor) with { HasUpdate = true, DependsOnCallers = false });

        // Other lags are usual in correct code, which may change the elements in one loop and count them in another.
        static bool IsWrongSubtraction(Mismatch lag) =>
            lag.Kind == MismatchKind.Fault && lag is { Sign: < 0 } or { HasUpdate: true, Change: ChangeKind.Removed };
    }
}
