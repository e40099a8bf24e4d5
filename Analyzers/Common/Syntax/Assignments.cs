using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Common;

/// <summary>Finds the variables that code may assign, without binding it.</summary>
internal static class Assignments
{
    public static IEnumerable<string> NamesIn(SyntaxNode code) =>
        code.DescendantNodes()
            .OfType<IdentifierNameSyntax>()
            .Where(MayBeWritten)
            .Select(name => name.Identifier.ValueText);

    /// <summary>Whether a use is a statement that only changes its variable.</summary>
    public static bool IsOnlyWritten(ExpressionSyntax use) =>
        MayBeWritten(use) && use.Parent?.Parent is ExpressionStatementSyntax;

    public static bool MayBeWritten(ExpressionSyntax use) =>
        use.Parent switch
        {
            MemberAccessExpressionSyntax access => access.Name == use && MayBeWritten(access),
            MemberBindingExpressionSyntax or ParenthesizedExpressionSyntax => MayBeWritten(
                (ExpressionSyntax)use.Parent
            ),
            AssignmentExpressionSyntax assignment => assignment.Left == use,
            ArgumentSyntax { Parent: TupleExpressionSyntax tuple } => MayBeWritten(tuple),
            ArgumentSyntax argument => !argument.RefKindKeyword.IsKind(SyntaxKind.None),
            PrefixUnaryExpressionSyntax unary => unary.OperatorToken.Text is "++" or "--" or "&",
            PostfixUnaryExpressionSyntax unary => unary.OperatorToken.Text != "!" || MayBeWritten(unary),
            var other => other is RefExpressionSyntax,
        };
}
