using System.Collections.Immutable;
using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>Tells whether a finding of the path engine is about a store. The two analyses share only source locations. Thread-safe.</summary>
internal sealed class StoreMatch(ImmutableArray<Holder> holders)
{
    private readonly ILookup<SyntaxNode?, (Holder Holder, HolderStore Store)> _byStatement = (
        from holder in holders
        from store in holder.Stores
        from statement in store.Statements
        select (Statement: statement, Place: (holder, store))
    ).ToLookup(SyntaxNode? (use) => use.Statement, use => use.Place);

    public bool IsAbout(Finding finding, HolderStore store) =>
        finding.Kind switch
        {
            // The paths show a local buffer that is returned or kept where it is filled.
            FindingKind.BorrowKept when store.IsInLocalBuffer => IsAboutBytesIn(store.StatementsOfCopy, finding),
            FindingKind.BorrowKept => StoresOf(finding).Exists(match => ReferenceEquals(match.Store, store)),

            // The count of these bytes is missing or wrong, and its correction counts the store. It does not count a further copy.
            FindingKind.NeverReported
            or FindingKind.NotReportedOnEveryPath
            or FindingKind.PartlyReported
            or FindingKind.WrongAmount
            or FindingKind.CounterMismatch
            or FindingKind.UsedAfterRelease => IsAboutBytesIn(store.StatementsOfCopy, finding),
            FindingKind.HeldAcrossSuspension => store.Verdict.IsLate && IsAboutBytesIn(store.Statements, finding),
            FindingKind.Undecided => store.Verdict.State != HolderState.Uncounted
                && IsAboutBytesIn(store.Statements, finding),
            _ => false,
        };

    /// <summary>The stores that an MT1007 is about. One call can lead to several holders, and the finding names only one.</summary>
    public List<(Holder Holder, HolderStore Store)> StoresOf(Finding kept)
    {
        var ofSameKind = StoresThrough(kept)
            .Where(match => IsOfKind(kept.Kept!.Kind, match.Holder, match.Store))
            .ToList();
        var ofSameField = ofSameKind.FindAll(match =>
            kept.Kept!.Field?.Locations.Any(match.Store.Fields.Contains) == true
        );

        // The analyses can name different fields for one store, as for a property with a body.
        var stores = ofSameField is [] ? ofSameKind : ofSameField;

        // Two objects of a generic class have the same inner field, and are two holders. The finding stands for one of them.
        var worst = stores
            .OrderByDescending(match => match.Store.Verdict.State)
            .Select(match => match.Holder)
            .FirstOrDefault(holder => holder.Kind == HolderKind.Field);
        return stores.FindAll(match => match.Holder.Kind != HolderKind.Field || ReferenceEquals(match.Holder, worst));
    }

    /// <summary>The stores of the copy that is acquired at a finding.</summary>
    public IEnumerable<(Holder Holder, HolderStore Store)> StoresOfCopy(Finding finding) =>
        _byStatement[StatementAt(finding.Location)]
            .Where(match => match.Store.Verdict.State != HolderState.Minor && IsAbout(finding, match.Store));

    /// <summary>All stores whose bytes pass the statement at which an MT1007 says that they are kept.</summary>
    public IEnumerable<(Holder Holder, HolderStore Store)> StoresThrough(Finding kept) =>
        StoresAt(kept.Kept?.Location).Where(match => !match.Store.IsInLocalBuffer);

    /// <summary>All stores whose bytes pass a statement.</summary>
    public IEnumerable<(Holder Holder, HolderStore Store)> StoresAt(Location? place) =>
        _byStatement[StatementAt(place)];

    /// <summary>A task that is stored has that field as its holder. One that is awaited later has that <c>await</c>.</summary>
    private static bool IsOfKind(HolderKind kept, Holder holder, HolderStore store) =>
        holder.Kind == HolderKind.Field
            ? kept == HolderKind.Field || (kept == HolderKind.Task && store.IsCaptured)
            : kept != HolderKind.Field;

    private static SyntaxNode? StatementAt(Location? location) =>
        location?.SourceTree?.GetRoot().FindNode(location.SourceSpan, getInnermostNodeForTie: true) is { } code
            ? Statements.Around(code)
            : null;

    private static bool IsAboutBytesIn(ImmutableHashSet<SyntaxNode> statements, Finding finding) =>
        finding
            .Path.Where(step => step.Kind == PathStepKind.Acquisition)
            .Select(step => step.Location)
            .Prepend(finding.Location)
            .Any(location => StatementAt(location) is { } statement && statements.Contains(statement));
}
