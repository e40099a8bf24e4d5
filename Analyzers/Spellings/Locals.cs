using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Spellings;

/// <summary>Locals that only give a name to a value: they are set where they are declared, and never again.</summary>
internal static class Locals
{
    private static readonly ConditionalWeakTable<SyntaxNode, ILookup<string, IdentifierNameSyntax>> s_names = new();

    /// <summary>The declaration of the local that is named; null where the name is something else.</summary>
    public static VariableDeclaratorSyntax? DeclarationOf(IdentifierNameSyntax name)
    {
        for (var scope = name.Parent; scope is not (null or MemberDeclarationSyntax) && !IsOfMember(name); scope = scope.Parent)
        {
            var statements = scope switch { BlockSyntax block => block.Statements, SwitchSectionSyntax section => section.Statements, _ => default };
            foreach (var statement in statements)
            {
                if ((statement as LocalDeclarationStatementSyntax)?.Declaration.Variables.FirstOrDefault(local => local.Identifier.ValueText == name.Identifier.ValueText) is { } found)
                    return found.Span.End <= name.SpanStart && ScopeOf(found) is not null ? found : null;
            }
        }

        return null;
    }

    /// <summary>Where the local is named; nothing of any other variable.</summary>
    public static IdentifierNameSyntax[] UsesOf(VariableDeclaratorSyntax local) =>
        ScopeOf(local) is { } scope ? [.. NamesIn(scope, local.Identifier.ValueText).Where(static name => !IsOfMember(name))] : [];

    /// <summary>Where the source has the name, whatever it stands for. Each piece of source is gone through once for all who ask.</summary>
    public static IEnumerable<IdentifierNameSyntax> NamesIn(SyntaxNode source, string name) =>
        s_names.GetValue(source, static all => all.DescendantNodes().OfType<IdentifierNameSyntax>().ToLookup(static found => found.Identifier.ValueText))[name];

    private static SyntaxNode? ScopeOf(VariableDeclaratorSyntax local) =>
        local is { Initializer.Value: not RefExpressionSyntax, Parent.Parent: LocalDeclarationStatementSyntax { Parent: (BlockSyntax or SwitchSectionSyntax) and var scope } } && !Writes.In(scope, local.Identifier.ValueText).Any() ? scope : null;

    private static bool IsOfMember(IdentifierNameSyntax name) => name.Parent is MemberBindingExpressionSyntax or NameColonSyntax || (name.Parent is MemberAccessExpressionSyntax access && access.Name == name);
}
