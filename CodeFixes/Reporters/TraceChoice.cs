using MemTrace.CodeFixes.Editing;

namespace MemTrace.CodeFixes.Reporters;

/// <summary>Decides which trace a new report goes to. Where the class prefers none of several, only the user can decide.</summary>
/// <param name="chosen">The trace that the user chose, or null.</param>
internal sealed class TraceChoice(TraceName? chosen = null)
{
    // The traces at the first place that had any.
    private IReadOnlyList<TraceName> _found = [];

    /// <summary>One proposal for each trace that the edits can report to.</summary>
    /// <param name="fault">The finding.</param>
    /// <param name="key">The equivalence key, without a trace.</param>
    /// <param name="suffix">The end of the title.</param>
    /// <param name="edits">Returns the edits for the trace that its argument chooses.</param>
    public static IEnumerable<FixProposal> Proposals(
        Fault fault,
        string key,
        string suffix,
        Func<Fault, IEnumerable<SourceEdit>> edits
    )
    {
        // Building the first edit shows which traces are in scope where the report would go.
        var probe = new TraceChoice();
        _ = edits(fault.With(probe)).FirstOrDefault();
        if (probe._found.Count == 0)
            yield return new FixProposal($"Count {fault.CopyName}{suffix}", key, edits(fault));
        var preferred = probe._found.Count == 0 ? null : TracePreference.Among(fault, probe._found);
        foreach (var trace in probe._found.OrderByDescending(trace => trace == preferred))
        {
            var title =
                $"Count {fault.CopyName}{(trace.Text.Length == 0 ? "" : $" in '{trace.TextWithCategory}'")}{suffix}";
            var proposal = new FixProposal(title, key, edits(fault.With(new TraceChoice(trace))));
            yield return trace == preferred ? proposal : proposal.ForTrace(trace.TextWithCategory);
        }
    }

    /// <summary>Returns the chosen trace, or the only one. Returns null if that is not one of these.</summary>
    public TraceName? Choose(IReadOnlyList<TraceName> traces)
    {
        if (_found.Count == 0)
            _found = traces;
        if (chosen is not null)
            return traces.Contains(chosen) ? chosen : null;
        return traces is [var only] ? only : null;
    }
}
