using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Common.Syntax;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts;

/// <summary>
/// The private fields in which a property with accessors of its own keeps its value, told by the getter: <c>get => _page;</c>.
/// What an owned property was handed is the duty of whoever discharges that field.
/// </summary>
internal static class BackingFields
{
    public static IEnumerable<ISymbol> Of(IPropertySymbol property)
    {
        if (property.GetMethod?.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() is not { } getter || getter.Result is not { } returned)
            return [];
        var kept = returned is ConditionalExpressionSyntax either && property.IsIndexer ? new[] { either.WhenTrue, either.WhenFalse } : new[] { returned };
        return kept.Select(value => Kept(property, value)).OfType<ISymbol>();
    }

    /// <summary>The field itself, or of an indexer, <c>get => _pages[i];</c>, the collection that it looks into.</summary>
    private static ISymbol? Kept(IPropertySymbol property, ExpressionSyntax value)
    {
        var slot = property.IsIndexer ? value as ElementAccessExpressionSyntax : null;
        return MemberNames.WrittenIn(slot?.Expression ?? value) is { } name
            ? property.ContainingType.GetMembers(name).FirstOrDefault(member => member is { DeclaredAccessibility: Accessibility.Private, Field: { } field } && SymbolEqualityComparer.Default.Equals(slot is null ? field.Type : HeldIn(field.Type), property.Type))
            : null;
    }
}
