using MemTrace.Analyzers.Paths.Execution;

namespace MemTrace.Analyzers.Paths.Verdicts;

/// <summary>The retries for copies that have to be reported. Nothing else checks those, so every retry is worth its steps.</summary>
internal sealed class FullRefinement(Inquiry inquiry, Outcome first, int budget) : Refinement(inquiry, first, budget)
{
    public Outcome Refine()
    {
        // Exact values can keep a function from paths that only merged ones allow.
        Undo(Shortcuts.OutOfBudget, "To rule out paths by their values", Unmerged with { IsSliced = false });
        if (Effort.RanOutOfBudget)
            return Outcome;

        // A rough merge forgets the type of an object, and that a trace is null. That can hide a missing report.
        if (Effort.Took(Shortcuts.Widened))
            Retry("To keep paths apart", Unmerged);
        UndoSummariesAndSlices();
        return Conclude();
    }
}
