using MemTrace.Analyzers.Paths.Execution;

namespace MemTrace.Analyzers.Paths.Verdicts;

/// <summary>The retries where some copy is no rented buffer. Nothing else checks such a copy, so every retry is worth its steps.</summary>
internal sealed class CountedRefinement(Inquiry inquiry, Outcome first, int budget) : Refinement(inquiry, first, budget)
{
    public Outcome Refine()
    {
        if (Options.IsScreening)
            Outcome = Inquiry.Explore("To compute numbers", Options = Options with { IsScreening = false });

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
