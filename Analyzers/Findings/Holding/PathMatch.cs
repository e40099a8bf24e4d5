using System.Collections.Immutable;
using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Holding;

/// <summary>Gives one cause one finding, where a wrong count or release is also a store. The analyses share only source locations. Thread-safe.</summary>
/// <param name="holders">All holders.</param>
/// <param name="pathFindings">What the other rules show in a file.</param>
internal sealed class PathMatch(
    ImmutableArray<Holder> holders,
    Func<SyntaxTree, CancellationToken, IEnumerable<PathFinding>> pathFindings
)
{
    private readonly ILookup<SyntaxNode?, (Holder Holder, HolderStore Store)> _byStatement = (
        from holder in holders
        from store in holder.Stores
        where store.Verdict.State > HolderState.Minor
        from statement in store.Statements
        select (Statement: statement, Place: (holder, store))
    ).ToLookup(SyntaxNode? (use) => use.Statement, use => use.Place);

    public IEnumerable<PathFinding> FindingsIn(IEnumerable<SyntaxTree> files, CancellationToken cancellation) =>
        files.SelectMany(file => pathFindings(file, cancellation));

    /// <summary>The findings of the paths about a store.</summary>
    public IEnumerable<PathFinding> About(HolderStore store, CancellationToken cancellation) =>
        FindingsIn(store.Files, cancellation).Where(finding => IsAbout(finding, store));

    /// <summary>The stores of the copy that is acquired at a finding.</summary>
    public List<(Holder Holder, HolderStore Store)> StoresOfCopy(PathFinding finding) =>
        [.. StoresAt(finding.Location).Where(match => IsAboutBytesIn(match.Store.StatementsOfCopy, finding))];

    /// <summary>Whether the holders know better than a finding of the paths. A build leaves it out.</summary>
    public bool Refutes(PathFinding finding) =>
        finding switch
        {
            // The copy is not brief, so its holder has the verdict.
            { Kind: FindingKind.PayloadCopied } => StoresOfCopy(finding)
                .Exists(match =>
                    match is not { Holder.Kind: HolderKind.Await, Store.Verdict.State: HolderState.Counted }
                ),
            { IsLeftover: true } => StoresAt(finding.Location)
                .Any(match => match.Store.Verdict is { IsOfEvictedEntry: true, State: not HolderState.Undecided }),
            { Facts.IsIdleCounter: true } => CountsBytesInFlight(finding.Location),

            // The holder's warning answers the doubt.
            { Kind: FindingKind.Undecided, SubjectKind: SubjectKind.Payload } => StoresOfCopy(finding)
                .Exists(match => match.Store.Verdict.State == HolderState.Uncounted),
            { Kept.Location: var store } => StoresAt(store).ToList() is [_, ..] stores
                && stores.TrueForAll(match => match.Store.Verdict.Basis == VerdictBasis.Container),
            _ => false,
        };

    /// <summary>Whether <see cref="Refutes"/> may be true. Most findings need no holders.</summary>
    public static bool MayRefute(PathFinding finding) =>
        finding
            is { Kind: FindingKind.PayloadCopied }
                or { Kind: FindingKind.Undecided, SubjectKind: SubjectKind.Payload }
                or { IsLeftover: true }
                or { Facts.IsIdleCounter: true }
                or { Kind: FindingKind.BorrowKept or FindingKind.HeldAcrossSuspension, Kept: not null };

    /// <summary>A counter that covers an <c>await</c>, a task or a local buffer is in use without a collection.</summary>
    private bool CountsBytesInFlight(Location declaration) =>
        holders
            .Where(holder => holder.Kind is not (HolderKind.Field or HolderKind.Unchecked))
            .SelectMany(holder => holder.Stores)
            .SelectMany(store => store.Verdict.Counter?.Locations ?? [])
            .Any(name => name.SourceTree == declaration.SourceTree && declaration.SourceSpan.Contains(name.SourceSpan));

    private static bool IsAbout(PathFinding finding, HolderStore store) =>
        finding.Kind switch
        {
            // The count of these bytes is missing or wrong, and its correction counts the store. It does not count a further copy.
            FindingKind.NeverReported
            or FindingKind.NotReportedOnEveryPath
            or FindingKind.PartlyReported
            or FindingKind.WrongAmount
            or FindingKind.CounterMismatch
            or FindingKind.UsedAfterRelease => IsAboutBytesIn(store.StatementsOfCopy, finding),
            FindingKind.BorrowKept => finding.Kept is { } kept
                ? IsIn(store.StatementsOfCopy, kept.Location)
                : store.IsInLocalBuffer && IsAboutBytesIn(store.StatementsOfCopy, finding),
            FindingKind.HeldAcrossSuspension when finding.Kept is not null => IsAboutBytesIn(
                store.StatementsOfCopy,
                finding
            ),
            FindingKind.HeldAcrossSuspension => store.Verdict.IsLate && IsAboutBytesIn(store.Statements, finding),
            FindingKind.Undecided => store.Verdict.State != HolderState.Uncounted
                && IsAboutBytesIn(store.Statements, finding),
            _ => false,
        };

    private IEnumerable<(Holder Holder, HolderStore Store)> StoresAt(Location place) =>
        _byStatement[StatementAt(place)];

    private static bool IsAboutBytesIn(ImmutableHashSet<SyntaxNode> statements, PathFinding finding) =>
        finding
            .Path.Where(step => step.Kind == PathStepKind.Acquisition)
            .Select(step => step.Location)
            .Prepend(finding.Location)
            .Any(location => IsIn(statements, location));

    private static bool IsIn(ImmutableHashSet<SyntaxNode> statements, Location place) =>
        StatementAt(place) is { } statement && statements.Contains(statement);

    private static SyntaxNode? StatementAt(Location location) =>
        location.SourceTree?.GetRoot().FindNode(location.SourceSpan, getInnermostNodeForTie: true) is { } code
            ? Statements.Around(code)
            : null;
}
