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
        if (property.GetMethod?.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() is not { } getter || ResultsOf(getter) is not [var returned])
            return [];
        var kept = returned is ConditionalExpressionSyntax either && property.IsIndexer ? new[] { either.WhenTrue, either.WhenFalse } : new[] { returned };
        return kept.Select(value => Kept(property, value)).OfType<ISymbol>();
    }

    private static ExpressionSyntax[] ResultsOf(SyntaxNode getter) =>
    [
        .. from code in getter.OwnNodes.Prepend(getter)
           let result = (code as ArrowExpressionClauseSyntax)?.Expression ?? (code as ReturnStatementSyntax)?.Expression
           where result is not null
           select result.Meant,
    ];

    /// <summary>The field itself, or of an indexer, <c>get => _pages[i];</c>, the collection that it looks into.</summary>
    private static ISymbol? Kept(IPropertySymbol property, ExpressionSyntax value)
    {
        var slot = property.IsIndexer ? value as ElementAccessExpressionSyntax : null;
        return MemberNames.WrittenIn(slot?.Expression ?? value) is { } name
            ? property.ContainingType.GetMembers(name).FirstOrDefault(member => IsPrivateStore(member) && SymbolEqualityComparer.Default.Equals(slot is null ? member.HeldType() : HeldIn(member.HeldType()), property.Type))
            : null;
    }

    private static bool IsPrivateStore(ISymbol member) =>
        member.DeclaredAccessibility == Accessibility.Private && (member is IFieldSymbol || (member as IPropertySymbol)?.IsAutomatic() == true);
}
