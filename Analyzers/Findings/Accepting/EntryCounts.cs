using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Accepting;

/// <summary>Counts the findings of both engines that an entry of the baseline would accept. Thread-safe.</summary>
internal sealed class EntryCounts(FoundHolders found, PathMatch paths)
{
    public EntryMatch MatchIn(Compilation project, CancellationToken cancellation) =>
        new(project, target => CountAcceptedBy(target, cancellation));

    /// <summary>The number of holders that need an entry. A <see cref="MemberPart"/> counts as one.</summary>
    public int CountAcceptedBy(EntryTarget target, CancellationToken cancellation)
    {
        var holders =
            from holder in found.Holders
            where holder.Kind != HolderKind.Unchecked && holder.Declarations.Any(target.Contains)
            where
                holder.State >= HolderState.Undecided
                || holder.Stores.Any(store => paths.About(store, cancellation).Any())
            let named = holder
                .Names.SelectMany(fields => fields)
                .FirstOrDefault(field => target.Contains(field.Locations[0]))
            select MemberPart.OfHolder(holder.Kind, named ?? holder.Symbol) ?? (object)holder.Location;
        var inTarget = paths
            .FindingsIn(target.Declarations.Select(code => code.SyntaxTree), cancellation)
            .Where(finding => target.Contains(finding.Location));
        var borrows =
            from kept in inTarget
            where kept.Kind == FindingKind.BorrowKept && !paths.Refutes(kept)
            select PartOf(kept) ?? (object)kept.Location;
        var behindTarget = HoldersOfStores(target).Select(holder => (object)holder.Location);
        return target.Entry switch
        {
            // A collection is listed by its declaration, and needs no flow.
            var entry when entry.IsOf(Descriptors.MT1011UncountedCollection) => target.Symbol is ITypeSymbol type
            && entry.Part is null
                ? type.GetMembers().OfType<IFieldSymbol>().Count()
                : 1,
            { Part: LimitEntries.Paths } => IsNotCheckedInFull() ? 1 : 0,
            { Part: MemberPart.OtherHolder } => found.Holders.Any(holder =>
                holder.State >= HolderState.Undecided && MemberPart.Counting(holder)?.Member == target.Member
            )
                ? 1
                : 0,
            { Part: { } part } => HasPart(new(target.Member, part)) ? 1 : 0,
            var entry when entry.IsOf(Descriptors.MT1007BorrowKept) => borrows.Union(behindTarget).Count(),
            _ => holders.Distinct().Count(),
        };

        bool IsNotCheckedInFull() =>
            inTarget.Any(finding => finding.IsOutOfBudget)
            || target.Declarations.Any(code => MemberSize.ExcessAround(code.GetSyntax(cancellation)) is not null);

        bool HasPart(MemberPart part) => behindTarget.Any() || holders.Concat(borrows).Contains(part);
    }

    /// <summary>The uncounted or undecided holders that an entry accepts by the code of their stores.</summary>
    public IEnumerable<Holder> HoldersOfStores(EntryTarget target) =>
        from holder in target.MayAcceptStores ? found.Holders : []
        where
            holder.Stores.Any(store =>
                store.Verdict.State >= HolderState.Undecided && target.AcceptsStore(holder, store)
            )
        select holder;

    public MemberPart? PartOf(PathFinding kept) =>
        found.Projects.OwnerOf(kept.Location.SourceTree) is { } owner
            ? MemberPart.OfFinding(kept, found.Bind(owner, kept.Location.SourceTree!))
            : null;
}
