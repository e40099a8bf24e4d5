using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Numbers that a type only counts and shows, <c>_hits++</c>: no decision of its own depends on them, so that paths need not differ by them.</summary>
internal static class Statistics
{
    public static bool Include(ISymbol member) =>
        member is IFieldSymbol { DeclaredAccessibility: Accessibility.Private, Type: var type } && NumericTypes.IsNumeric(type) && MentionsOf(member.Name, member.ContainingType).All(name => name.Qualified.Parent switch
        {
            { Parent: ExpressionStatementSyntax, Increment.Target: var target } => target == name.Qualified,
            ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: "Console" } } } } => true,
            ArrowExpressionClauseSyntax { Parent: PropertyDeclarationSyntax shown } => !MentionsOf(shown.Identifier.ValueText, member.ContainingType).Any(),
            _ => false,
        });

    private static IEnumerable<IdentifierNameSyntax> MentionsOf(string name, INamedTypeSymbol type) =>
        type.ContainingType is { } outer ? MentionsOf(name, outer) : Declarations.Of(type).SelectMany(part => Identifiers.UsesIn(part, name));
}
