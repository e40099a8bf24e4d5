using System;
using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What code asks whether it is null, or does only where it is not: <c>options?.Live</c>, <c>options is { Live: true }</c>, the end of <c>using (lease)</c>.</summary>
internal static class NullTests
{
    /// <summary>A variable or member of the name is asked.</summary>
    /// <param name="code">A whole file.</param>
    /// <param name="matters">Whether a method has to do with copies; of the others only private ones are ever followed.</param>
    public static bool Ask(SyntaxNode code, string name, Func<SyntaxNode, bool> matters) => Identifiers.In(code, name).Select(token => token.Parent!).Any(node => node switch
    {
        IdentifierNameSyntax value => IsAsked(value) || (value.Parent is MemberAccessExpressionSyntax access && access.Name == value && IsAsked(access)),
        VariableDeclaratorSyntax variable => IsDisposed(variable),
        _ => false,
    } && !node.Ancestors().Any(outer => IsOpen(outer) && !matters(outer)));

    private static bool IsOpen(SyntaxNode node) =>
        node is MethodDeclarationSyntax method && method.Modifiers.Any(m => m.Kind() is SyntaxKind.PublicKeyword or SyntaxKind.InternalKeyword or SyntaxKind.ProtectedKeyword);

    private static bool IsAsked(ExpressionSyntax value) => value is IdentifierNameSyntax or MemberAccessExpressionSyntax && value.Parent switch
    {
        IsPatternExpressionSyntax or ConditionalAccessExpressionSyntax or SwitchStatementSyntax or SwitchExpressionSyntax => true,
        BinaryExpressionSyntax { RawKind: (int)SyntaxKind.EqualsExpression or (int)SyntaxKind.NotEqualsExpression } => true,
        BinaryExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceExpression or (int)SyntaxKind.IsExpression or (int)SyntaxKind.AsExpression } test => test.Left == value,
        AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceAssignmentExpression } assignment => assignment.Left == value,
        UsingStatementSyntax => true,
        EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax variable } => IsDisposed(variable),
        ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax guard } => NameOf(guard.Expression) is "ThrowIfNull" or "ReferenceEquals",
        _ => false,
    };

    private static bool IsDisposed(VariableDeclaratorSyntax variable) =>
        variable.Parent?.Parent is UsingStatementSyntax or LocalDeclarationStatementSyntax { UsingKeyword.RawKind: (int)SyntaxKind.UsingKeyword };

    private static string? NameOf(ExpressionSyntax value) => value switch
    {
        IdentifierNameSyntax name => name.Identifier.ValueText,
        MemberAccessExpressionSyntax access => access.Name.Identifier.ValueText,
        _ => null,
    };
}
