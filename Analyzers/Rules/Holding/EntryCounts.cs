using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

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
            select paths.PartOf(kept) ?? (object)kept.Location;
        return target.Entry switch
        {
            // A collection is listed by its declaration, and needs no flow.
            var entry when entry.IsOf(Descriptors.MT1011UncountedCollection) => target.Symbol is ITypeSymbol type
            && entry.Part is null
                ? type.GetMembers().OfType<IFieldSymbol>().Count()
                : 1,
            { Part: LimitEntries.Paths } => inTarget.Any(finding => finding.IsOutOfBudget)
            || target.Declarations.Any(code => MemberSize.ExcessAround(code.GetSyntax(cancellation)) is not null)
                ? 1
                : 0,
            { Part: { } part } => holders.Concat(borrows).Contains(new MemberPart(target.Member, part)) ? 1 : 0,
            var entry => (entry.IsOf(Descriptors.MT1007BorrowKept) ? borrows : holders).Distinct().Count(),
        };
    }
}
