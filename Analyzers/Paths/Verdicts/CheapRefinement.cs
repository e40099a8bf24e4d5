using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;

namespace MemTrace.Analyzers.Paths.Verdicts;

/// <summary>The retries for rented buffers and borrows. The sanitizer and the holder analysis check those too, so only cheap retries are made.</summary>
internal sealed class CheapRefinement(Inquiry inquiry, Outcome first) : Refinement(inquiry, first, budget: 12_000)
{
    /// <summary>An exploration this short may be repeated even if only a doubt is at stake.</summary>
    public const int ShortSteps = 500;

    protected override IEnumerable<Verdict> Curable => base.Curable.Where(IsWorthRetry);

    /// <summary>A retry that finishes at all seldom takes more than a few times as long as the exploration before it.</summary>
    protected override int StepsForRetry => Math.Min(Budget, CheapSteps + 3 * Effort.Steps);

    protected override bool MayGainFromMoreStates => Effort.Steps < CheapSteps / 2 && base.MayGainFromMoreStates;

    public Outcome Refine()
    {
        if (Options.IsScreening && !Effort.RanOutOfBudget && Outcome.Verdicts.Any(Inquiry.IsWanted))
            ComputeNumbers();
        if (Options.IsScreening || Effort.RanOutOfBudget)
            return Outcome;

        // A long exploration can afford all values or more states, but seldom both.
        if (Effort.Steps < CheapSteps)
        {
            // The next retries keep the paths apart too.
            if (Effort.Steps < ShortSteps || !Effort.Took(Shortcuts.Summarized | Shortcuts.Sliced))
                Undo(Shortcuts.Widened, "To keep paths apart", Unmerged);
            UndoSummariesAndSlices();
        }
        else if (Curable.Any(MayChangeWithAllValues))
        {
            Undo(Shortcuts.Sliced, "To compute all values", Options with { IsRough = false, IsSliced = false });
        }

        return Conclude();
    }

    /// <summary>More values bring more merges, so they do not cure a doubt that comes from one.</summary>
    private static bool MayChangeWithAllValues(Verdict verdict) =>
        verdict
            is { Doubt: null or { Kind: DoubtKind.Sliced } }
                or { Example: not null, Doubt.Kind: not DoubtKind.Merged };

    /// <summary>A buffer that was lost from sight stays undecided, unless a retry is cheap and may avoid that place.</summary>
    private bool IsWorthRetry(Verdict verdict) =>
        verdict is { Example: not null, Doubt.Kind: not DoubtKind.Exposed } or { Doubt: null or { IsShortcut: true } }
        || (Effort.Steps < ShortSteps && verdict.Doubt.Keeper is null);

    /// <summary>Replaces the screening, which proves no fault. A short member can afford to keep its paths apart at once.</summary>
    private void ComputeNumbers()
    {
        const string Purpose = "To compute numbers";
        if (Effort.Steps < ShortSteps && Curable.Any() && Retry(Purpose, Unmerged with { IsScreening = false }))
            return;

        var merged = Options with { IsScreening = false };
        if (Inquiry.Explore(Purpose, merged) is { RanOutOfBudget: false } finished)
            (Outcome, Options) = (finished, merged);
        else if (Curable.Any(verdict => verdict.Example is not null))
            ProveWithoutLoops();
    }

    /// <summary>Each call in a loop that may swap the buffer multiplies the states. A missing release needs no iteration.</summary>
    private void ProveWithoutLoops()
    {
        var options = Unmerged with
        {
            IsScreening = false,
            IsSliced = false,
            MergesBuffers = true,
            MaxIterations = 0,
            Steps = Budget,
        };
        if (
            Inquiry.Explore("To prove a fault without the loops", options) is
            { RanOutOfBudget: false, Faults: > 0 } proof
        )
            Outcome = proof;
    }
}
