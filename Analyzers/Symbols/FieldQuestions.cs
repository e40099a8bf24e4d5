using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Symbols;

/// <summary>Where code asks for a field before it does something, told by the syntax.</summary>
internal static class FieldQuestions
{
    /// <summary><c>if (_tail - _head == 64) return;</c> in front of it in the same member, or <c>if (IsFull) return;</c> with a property that looks at the field.</summary>
    public static bool IsAskedBefore(SyntaxNode node, ISymbol field) =>
        node.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().Any(question => question.SpanStart < node.SpanStart && ConditionOf(question) is { } condition && Mentions(condition, field)) == true;

    private static ExpressionSyntax? ConditionOf(SyntaxNode question) => question switch
    {
        IfStatementSyntax { Condition: var condition } => condition,
        WhileStatementSyntax { Condition: var condition } => condition,
        _ => null,
    };

    private static bool Mentions(ExpressionSyntax condition, ISymbol field)
    {
        var names = condition.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().SelectMany(name => name.Meant.DescendantNodesAndSelf()).OfType<IdentifierNameSyntax>().Select(name => name.Identifier.ValueText).ToArray();
        return names.Contains(field.Name) || Declarations.Of(field.ContainingType).SelectMany(type => type.Members).OfType<PropertyDeclarationSyntax>()
            .Any(property => names.Contains(property.Identifier.ValueText) && Locals.NamesIn(property, field.Name).Any());
    }
}
