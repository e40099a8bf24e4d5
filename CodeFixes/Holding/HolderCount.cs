using MemTrace.Analyzers.Holders.Solving;
using MemTrace.CodeFixes.Counters;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Sizes;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Holding;

/// <summary>Counts a holder. Its chain may start in any project, so the fix starts where the holder's own code gets the bytes.</summary>
internal static class HolderCount
{
    public static IEnumerable<FixProposal> Proposals(Fault fault) =>
        fault switch
        {
            { KindOfHolder: HolderKind.Field, Holder: { } holder } => InField(fault, holder),
            { KindOfHolder: HolderKind.Await } => AcrossAwait(fault),
            _ => [],
        };

    private static IEnumerable<FixProposal> InField(Fault fault, ISymbol holder)
    {
        var insertions = fault.ChangesOf(holder).Where(change => change.Inserts).ToList();
        var store = fault is { IsAtHolder: true, Path: [.., var last] } ? fault.NodeAt(last.Location) : fault.Node;

        // A listed collection has no chain, and MT1007 may be shown at a release. The fix counts all insertions, whichever it starts at.
        var atStore = insertions.Find(change => store?.Span.OverlapsWith(change.Node.Span) == true);
        var insertion = atStore ?? insertions.FirstOrDefault();
        if (
            insertion is null
            || HeldSize.Candidates(fault, insertion).ToList() is not [{ Sum: not null } first, ..] sizes
        )
            return [];

        // A store such as '_lists[key].Add(copy)' grows an element after its insertion, where it would be measured.
        if (fault is { IsAtHolder: true, Path: [_, ..] } && atStore is null && first.MayDrift)
            return [];
        return StoredCount
            .Proposals(fault.In(insertion.Node), [new(insertion, first.Terms[0].Type, sizes)])
            .Select(proposal =>
                PlainSizes.CanChange(first.Terms[0].Type) ? proposal with { NeedsReview = true } : proposal
            );
    }

    private static IEnumerable<FixProposal> AcrossAwait(Fault fault)
    {
        // The last step is the 'await'. The step before it in the same function makes or gets the copy.
        var acquisition = fault
            .Path.Take(fault.Path.Length - 1)
            .Select(step => fault.NodeAt(step.Location))
            .LastOrDefault(step => step is not null && Bodies.Around(step) == Bodies.Around(fault.Node));
        return acquisition is null ? [] : ScopedCount.AcrossAwait(fault.In(acquisition));
    }
}
