using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Rules.Holding;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Map;

/// <summary>Describes a holder for the map. Its state also reflects suppressions, and the findings of the rules about paths.</summary>
internal sealed class HolderMapper(LinkedProjects linked, IReadOnlyList<LoadedProject> projects)
{
    public MapHolder Describe(Holder holder, IEnumerable<Store> stores) =>
        new(
            NameOf(holder),
            SourceRange.Of(holder.Location),
            [.. stores.Select(store => Describe(holder, store)).OrderBy(store => store.State.Rank)]
        );

    private static string NameOf(Holder holder) =>
        holder.Kind switch
        {
            HolderKind.Field => "",
            HolderKind.Task => "task of ",
            HolderKind.Await => "await in ",
            HolderKind.Reply => "reply of ",
            _ => "code behind ",
        } + MemberWords.Of(holder.Symbol);

    private MapStore Describe(Holder holder, Store store)
    {
        var verdict = store.Verdict.State == HolderState.LeftToPaths ? VerdictOfPaths(store) : store.Verdict;
        var state = verdict.State switch
        {
            >= HolderState.Undecided when IsAccepted(holder, store) => MapState.Accepted,
            HolderState.Uncounted => MapState.Uncounted,
            HolderState.Undecided => MapState.Undecided,
            HolderState.LeftToPaths => MapState.Tracked,
            HolderState.Counted => MapState.Counted,
            HolderState.Cache => MapState.Cache,
            _ => MapState.Minor,
        };
        var steps =
            from step in store.Steps
            let place = SourceRange.Of(step.Syntax.GetLocation())
            where place is not null
            select new Checking.Step(place, step.Text);
        return new(
            state,
            $"{(store.IsCopy ? "Copied bytes" : "Bytes")} from '{MemberWords.Of(store.Source)}': {HolderDiagnostic.ReasonOf(verdict)}.",
            verdict.Counter is { } counter ? MemberWords.Of(counter) : null,
            [.. steps]
        );
    }

    private bool IsAccepted(Holder holder, Store store) =>
        IsSuppressed(Descriptors.MT1010UncountedHolder, holder.Location) || IsBorrowAccepted(store);

    /// <summary>Where no field keeps the bytes, a baseline may name the member with MT1007. The paths are slow, so they run last.</summary>
    private bool IsBorrowAccepted(Store store)
    {
        return store.Steps.Any(step => HidesWarning(step.Syntax.GetLocation()))
            && FindingsAbout(store)
                .Any(finding => finding.Kind == FindingKind.BorrowKept && HidesWarning(finding.Location));

        bool HidesWarning(Location place) => IsSuppressed(Descriptors.MT1007BorrowKept, place);
    }

    private bool IsSuppressed(DiagnosticDescriptor rule, Location place) =>
        linked.IsSuppressed(Diagnostic.Create(rule, place));

    private StoreVerdict VerdictOfPaths(Store store)
    {
        // A doubt of the paths matches only a store that is undecided itself.
        var found = FindingsAbout(store with { Verdict = store.Verdict with { State = HolderState.Undecided } })
            .ToList();
        if (found.Exists(finding => finding.Kind != FindingKind.Undecided))
            return new(HolderState.Uncounted, "'memtrace check' finds their count missing or wrong");
        return found.Count > 0
            ? new(HolderState.Undecided, "'memtrace check --undecided' says why they are not followed")
            : store.Verdict;
    }

    private IEnumerable<Analyzers.Rules.Finding> FindingsAbout(Store store) =>
        from file in store.Files
        from project in projects.Where(project => project.Compilation.ContainsSyntaxTree(file))
        from finding in project.PathFindings(file, default)
        where StoreMatch.IsAbout(finding, store)
        select finding;
}
