using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Accepting;

/// <summary>The declaration that an entry applies to.</summary>
/// <param name="Entry">The entry as it is written.</param>
/// <param name="Symbol">The member or type.</param>
/// <param name="Member">The ID that names it today.</param>
internal sealed record EntryTarget(CompiledEntry Entry, ISymbol Symbol, string Member)
{
    public bool HasMoved => Member != Entry.Member;

    /// <summary>The entry as it would be written today.</summary>
    public CompiledEntry Current => Entry with { Member = Member };

    public IEnumerable<SyntaxReference> Declarations =>
        ((Symbol as IMethodSymbol)?.PartialImplementationPart ?? Symbol).DeclaringSyntaxReferences;

    public bool Contains(Location place) =>
        Declarations.Any(code => code.SyntaxTree == place.SourceTree && code.Span.Contains(place.SourceSpan));

    public bool MayAcceptStores =>
        Entry.Max is null
        && (
            Entry.IsOf(Descriptors.MT1007BorrowKept)
            || (Entry.IsOf(Descriptors.MT1010UncountedHolder) && Entry.Part is not null)
        );

    /// <summary>A stored baseline can name the member that copies the bytes or passes them on, in place of their holder.</summary>
    public bool AcceptsStore(Holder holder, HolderStore store)
    {
        var isField = holder.Kind == HolderKind.Field;
        var code =
            Entry.IsOf(Descriptors.MT1007BorrowKept) || (isField && Entry.Part == MemberPart.StoreInto(holder.Symbol))
                ? store.DirectStatements
            : !isField && store.IsCopy && Entry.Part == MemberPart.OfHolder(holder.Kind, holder.Symbol)?.Name
                ? store.DirectStatements.Intersect(store.StatementsOfCopy)
            : [];
        return holder.Kind != HolderKind.Unchecked && code.Any(statement => Contains(statement.GetLocation()));
    }
}
