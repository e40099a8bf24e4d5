using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Spellings;

/// <summary>Finds the variables that code may assign, without binding it.</summary>
internal static class Assignments
{
    public static IEnumerable<string> NamesIn(SyntaxNode code) =>
        code.DescendantNodes()
            .OfType<IdentifierNameSyntax>()
            .Where(MayBeWritten)
            .Select(name => name.Identifier.ValueText);

    /// <summary>Whether each use of a name is a statement that only changes its variable.</summary>
    public static bool OnlyWrites(SyntaxNode code, string variable) =>
        code.DescendantNodes()
            .OfType<IdentifierNameSyntax>()
            .Where(name => name.Identifier.ValueText == variable)
            .All(name => MayBeWritten(name) && name.Parent?.Parent is ExpressionStatementSyntax);

    private static bool MayBeWritten(ExpressionSyntax use) =>
        use.Parent switch
        {
            MemberAccessExpressionSyntax access => access.Name == use && MayBeWritten(access),
            MemberBindingExpressionSyntax or ParenthesizedExpressionSyntax => MayBeWritten(
                (ExpressionSyntax)use.Parent
            ),
            AssignmentExpressionSyntax assignment => assignment.Left == use,
            ArgumentSyntax argument => argument.Parent is TupleExpressionSyntax
                || !argument.RefKindKeyword.IsKind(SyntaxKind.None),
            PrefixUnaryExpressionSyntax unary => !unary.IsKind(SyntaxKind.LogicalNotExpression),
            var other => other is PostfixUnaryExpressionSyntax or RefExpressionSyntax,
        };
}
