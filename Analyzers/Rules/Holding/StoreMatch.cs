using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>Tells whether a finding of the path engine is about a store. The two analyses share only source locations.</summary>
internal static class StoreMatch
{
    public static bool IsAbout(Finding finding, Store store) =>
        finding.Kind switch
        {
            FindingKind.BorrowKept => finding.KeptAt is { } kept && IsOnChain(kept, store),

            // The count of these bytes is missing or wrong, and its correction counts the store.
            FindingKind.NeverReported
            or FindingKind.NotReportedOnEveryPath
            or FindingKind.PartlyReported
            or FindingKind.WrongAmount
            or FindingKind.CounterMismatch
            or FindingKind.UsedAfterRelease => IsAboutTheBytes(finding, store),
            FindingKind.Undecided => store.Verdict.State == HolderState.Undecided && IsAboutTheBytes(finding, store),
            _ => false,
        };

    public static bool IsOnChain(Location location, Store store) =>
        location.SourceTree?.GetRoot().FindNode(location.SourceSpan, getInnermostNodeForTie: true) is { } code
        && store.Statements.Contains(StatementOrder.StatementOf(code));

    private static bool IsAboutTheBytes(Finding finding, Store store) =>
        IsOnChain(finding.Location, store)
        || finding.Path.Any(step => step.Kind == PathStepKind.Acquisition && IsOnChain(step.Location, store));
}
