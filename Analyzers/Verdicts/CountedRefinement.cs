using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Verdicts;

/// <summary>The retries where some copy is no rented buffer. Nothing else checks such a copy, so every retry is worth its steps.</summary>
internal sealed class CountedRefinement(Inquiry inquiry, Outcome first, int budget) : Refinement(inquiry, first, budget)
{
    /// <summary>The budget of each way to deal with a member that has too many paths.</summary>
    private const int FallbackSteps = 20_000;
    private const int MaxSeparateSources = 12;

    private bool IsIncomplete => Effort.RanOutOfBudget || Gaps.Unfinished(Outcome.Runs[0]) is not null;

    public Outcome Refine()
    {
        if (Options.IsScreening)
            Outcome = Inquiry.Explore("To compute numbers", Options = Options with { IsScreening = false });

        // Exact values can keep a function from paths that only merged ones allow.
        Undo(Shortcuts.OutOfBudget, "To rule out paths by their values", Unmerged with { IsSliced = false });
        if (Effort.HasGoneFar && IsIncomplete)
        {
            Budget = FallbackSteps;
            Undo(Shortcuts.None, "To leave out large callees", Options with { Reach = Reach.Near });
        }

        var answer = Effort.RanOutOfBudget ? OneSourceAtATime() : WithoutShortcuts();
        var mayFindProof = Options.Focus?.Kind != AcquisitionKind.Call && answer.Verdicts.Exists(IsForLackOfSteps);
        return mayFindProof ? ProofSearch.AddTo(answer, Inquiry, Options with { Steps = FallbackSteps }) : answer;
    }

    private Outcome WithoutShortcuts()
    {
        // A rough merge forgets the type of an object, and that a trace is null. That can hide a missing report.
        if (Effort.Took(Shortcuts.Widened))
            Retry("To keep paths apart", Unmerged);
        UndoSummariesAndSlices();
        return Conclude();
    }

    private bool IsForLackOfSteps(Verdict verdict)
    {
        var isWorthProof =
            Inquiry.IsWanted(verdict)
            && verdict is { IsSuggestion: false } or { Kind: FindingKind.NotReleasedOnException };
        var isOfShortcut = verdict.Doubt is { IsShortcut: true } or { Kind: DoubtKind.OutOfBudget };
        var hasSkippedCode = Options.Reach == Reach.Near || Effort.Took(Shortcuts.Sliced);
        return isWorthProof && (isOfShortcut || (hasSkippedCode && verdict is { Doubt: not null, Example: not null }));
    }

    /// <summary>Independent copies multiply the states. Following one source at a time only adds them up.</summary>
    private Outcome OneSourceAtATime()
    {
        var (sources, verdicts, runs) = (
            Outcome.Runs[0].Copies.Sources.ToList(),
            new List<Verdict>(),
            Outcome.Runs.ToList()
        );
        if (sources.Count <= 1 || Options.Focus is not null)
            return Outcome;

        for (var i = 0; i < sources.Count; i++)
        {
            if (sources.Count > MaxSeparateSources || Alone(sources[i]) is not { RanOutOfBudget: false } one)
                return new([.. verdicts, .. Outcome.Verdicts], runs);
            verdicts.AddRange(one.Verdicts);
            runs.AddRange(one.Runs);
            sources.AddRange([.. one.Runs[0].Copies.Sources.Except(sources)]);
        }

        return new(verdicts, runs);
    }

    private Outcome Alone(Acquisition source)
    {
        var focused = Options with { Focus = source, Steps = FallbackSteps };
        var outcome = Explore(Inquiry.Entry, Inquiry.Member, focused, Inquiry.IsWanted);
        Inquiry.Attempts.AddRange(
            outcome.Attempts.Select(one => one with { Purpose = $"{one.Purpose}, for '{source.Name}' alone" })
        );
        return outcome;
    }
}
