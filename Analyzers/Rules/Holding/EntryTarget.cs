using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>The declaration that an entry applies to.</summary>
/// <param name="Entry">The entry as it is written.</param>
/// <param name="Symbol">The member or type.</param>
/// <param name="Member">The ID that names it today.</param>
internal sealed record EntryTarget(HolderEntry Entry, ISymbol Symbol, string Member)
{
    public bool HasMoved => Member != Entry.Member;

    /// <summary>The entry as it would be written today.</summary>
    public HolderEntry Current => Entry with { Member = Member };

    public IEnumerable<SyntaxReference> Declarations =>
        ((Symbol as IMethodSymbol)?.PartialImplementationPart ?? Symbol).DeclaringSyntaxReferences;

    public bool Contains(Location place) =>
        Declarations.Any(code => code.SyntaxTree == place.SourceTree && code.Span.Contains(place.SourceSpan));
}
