using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Verdicts;

namespace MemTrace.Tool.Explain;

/// <summary>Says why one verdict was given: its path, what proves it or keeps it from proof, and the rules that have changed it.</summary>
internal sealed class VerdictReasons(ExplainedMember member)
{
    public IEnumerable<string> Of(Verdict verdict) =>
        PathsOf(verdict).Concat(verdict.Doubt is { } doubt ? WhyUndecided(verdict, doubt) : [WhyCertain(verdict)]);

    public static string Fault(Verdict verdict, Violation fault) =>
        $"{SeenCopy.NameOf(fault.Copy.Origin, verdict.Variable)} {EventWords.Fault(fault)}"
        + (fault is { Reason: { } reason, StaysInOwner: false } ? $": {reason}" : "");

    public IEnumerable<string> PathsOf(Verdict verdict)
    {
        var evidence = verdict.Evidence is { } end ? new PathListing(member, end).Lines() : [];
        if (verdict.Evidence is { } last && member.Journal.DriftAt(last) is { } drift)
            evidence.Add(
                $"=> the counter minus the sizes of its elements changes by {AmountWords.Of(drift)}, which must be 0"
            );
        if (verdict.Example is not { } fault)
            return Outline.Under("Path:", evidence);

        // A loss is shown where the copy was made or removed, and happens where the path ends.
        var isLoss = fault.Kind is ViolationKind.Unreported or ViolationKind.Unreleased or ViolationKind.NotDisposed;
        var outcome = $"=> {(isLoss ? "in the end" : "at " + member.LineOf(fault.Site))}, {Fault(verdict, fault)}";
        return
        [
            .. Outline.Under("Path:", [.. new PathListing(member, fault.Node, fault).Lines(), outcome]),
            .. Outline.Under("Calls on a new object that lead there:", evidence),
        ];
    }

    private string WhyCertain(Verdict verdict)
    {
        if (verdict.Report is { } report)
            return $"Why: {member.LineOf(report)} counts the parameter, and no attribute tells the callers so.";
        if ((verdict.Evidence ?? verdict.Example?.Node) is not { } end)
            return "Why: that holds for the code as a whole, whichever path it takes.";
        if (verdict.Kind == FindingKind.NotReleasedOnException)
            return "Why: it takes an exception from a call or an 'await'. That may never come, so this is only a suggestion.";
        if (verdict is { Evidence: not null, Example: not null })
            return "Why it is certain: any user of the type can make these calls.";
        return new PathListing(member, end).Doubts is []
            ? "Why it is certain: this path is possible. Arguments, fields and the results of other code may have any value that earlier tests allow."
            : "Why it is certain: such a path is possible. The analysis cannot evaluate some tests on it, but each of their outcomes can lead to the fault.";
    }

    private List<string> WhyUndecided(Verdict verdict, Doubt doubt)
    {
        var site = doubt.Site ?? verdict.Site;
        List<string> lines = [$"At {member.LineOf(site)}, {EventWords.Quote(site)}: {doubt.Reason}."];
        if (verdict is { NeedsHistory: true, Example: { Copy.IsContent: true } fault })
            lines.AddRange(StateOfOwner(fault), WhyNoLifeProves(verdict));
        else if (verdict.ChangedBy is [.., var rule])
            lines.Add($"The path above would be a fault. What keeps it from proof: {rule}.");
        else if (verdict is { Evidence: not null, Reason: { } suspicion })
            lines.Add($"That may rule the path out, or make up for it. Otherwise it is a fault: {suspicion}.");
        else if (verdict.Evidence is not null)
            lines.Add(
                "The analysis has not seen the amounts and the sizes cancel. They still may, through values or changes that it does not follow."
            );
        else if (verdict.Origin is { } origin)
            lines.Add(
                $"So what becomes of {EventWords.Quote(origin.Site)} ({member.LineOf(origin.Site)}) is proved neither right nor wrong on the paths that get there."
            );
        else
            lines.Add("So some paths are not checked. Any warning in this method is proved all the same.");
        if (doubt is { IsShortcut: true } or { Kind: DoubtKind.OutOfBudget })
            lines.Add(
                "The analyzer has a limit on steps. Paths multiply with the branches, loops and live copies of a method and of the callees that are followed."
            );
        return Outline.Under("Why it is undecided:", lines);
    }

    private string StateOfOwner(Violation fault)
    {
        var assumed = new PathListing(member, fault.Node, fault).AssumedFields.ToList();
        var tested = assumed
            .Where(field => field.Member is not null && field.Owned is null)
            .Select(field => field.Words)
            .ToList();
        return $"The path presumes that '{fault.Copy.Origin.Source.Name}' still has a copy from an earlier call"
            + (tested is [] ? "" : $", while {string.Join(" and ", tested)} has the value that the path tests")
            + (
                assumed.Contains(PathRun.IdleWorker)
                    ? ", and that no background work, such as a task that it awaits, has taken it."
                    : "."
            );
    }

    private string WhyNoLifeProves(Verdict verdict) =>
        verdict.Evidence is { } end && new PathListing(member, end).Doubts.FirstOrDefault() is { } doubt
            ? $"The calls above may lead there, but at {member.LineOf(doubt.Site ?? verdict.Site)}, {doubt.Reason}."
            : "Only a constructor and up to three calls can prove that. The analysis has found no such calls within its limits, and cannot rule out others.";
}
