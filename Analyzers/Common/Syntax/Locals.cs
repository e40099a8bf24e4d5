using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Common.Syntax;

/// <summary>Locals that only give a name to a value: they are set once, where they are declared or by a statement of their own behind that.</summary>
internal static class Locals
{
    private static readonly ConditionalWeakTable<SyntaxNode, ILookup<string, IdentifierNameSyntax>> s_names = new();
    private static readonly ConditionalWeakTable<SyntaxNode, ILookup<string, VariableDeclaratorSyntax>> s_declared = new();

    /// <summary>What the local that is named is set to; null where the name is something else.</summary>
    public static ExpressionSyntax? ValueOf(IdentifierNameSyntax name) => DeclarationOf(name) is { } local && ValueOf(local) is { } value && value.Span.End <= name.SpanStart ? value : null;

    /// <summary>Where the local can be named.</summary>
    public static SyntaxNode ScopeOf(VariableDeclaratorSyntax local) => local.Ancestors().First(static scope => scope is BlockSyntax or SwitchStatementSyntax or CompilationUnitSyntax);

    /// <summary>Where the source has the name, whatever it stands for. Each piece of source is gone through once for all who ask.</summary>
    public static IEnumerable<IdentifierNameSyntax> NamesIn(SyntaxNode source, string name) =>
        s_names.GetValue(source, static all => all.DescendantNodes().OfType<IdentifierNameSyntax>().ToLookup(static found => found.Identifier.ValueText))[name];

    private static VariableDeclaratorSyntax? DeclarationOf(IdentifierNameSyntax name)
    {
        for (var scope = IsOfMember(name) ? null : name.Parent; scope is not null; scope = scope.Parent)
        {
            if (scope is BlockSyntax or SwitchSectionSyntax or GlobalStatementSyntax && s_declared.GetValue(scope is GlobalStatementSyntax ? scope.Parent! : scope, DeclaredIn)[name.Identifier.ValueText].FirstOrDefault() is { } found)
                return found;
        }

        return null;
    }

    private static ILookup<string, VariableDeclaratorSyntax> DeclaredIn(SyntaxNode scope) => scope.ChildNodes().Select(static child => (child as GlobalStatementSyntax)?.Statement ?? child)
        .OfType<LocalDeclarationStatementSyntax>().SelectMany(static declared => declared.Declaration.Variables).ToLookup(static local => local.Identifier.ValueText);

    private static ExpressionSyntax? ValueOf(VariableDeclaratorSyntax local) => (local.Initializer?.Value, NamesIn(ScopeOf(local), local.Identifier.ValueText).Where(Assignments.MayBeWritten).Take(2).ToArray()) switch
    {
        (not (null or RefExpressionSyntax) and var first, []) => first,
        (null, [{ Parent: AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression, Parent: ExpressionStatementSyntax set, Right: var only } }]) when set.Parent == local.Parent!.Parent!.Parent => only,
        _ => null,
    };

    private static bool IsOfMember(IdentifierNameSyntax name) => name.Parent is MemberBindingExpressionSyntax or NameColonSyntax || (name.Parent is MemberAccessExpressionSyntax access && access.Name == name);
}
