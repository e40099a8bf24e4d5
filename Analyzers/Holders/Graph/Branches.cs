using MemTrace.Analyzers.Common.Syntax;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.Graph;

/// <summary>Tells which code does not run if some <c>bool</c> expressions have known values.</summary>
/// <param name="known">Null for any other expression.</param>
internal sealed class Branches(Func<ExpressionSyntax, bool?> known)
{
    public bool Skip(SyntaxNode code) =>
        code.AncestorsAndSelf()
            .Any(branch =>
                branch.Parent switch
                {
                    IfStatementSyntax test when branch != test.Condition => ValueOf(test.Condition)
                        == (branch == test.Else),
                    ConditionalExpressionSyntax test when branch != test.Condition => ValueOf(test.Condition)
                        == (branch == test.WhenFalse),
                    BlockSyntax block => block.Statements.TakeWhile(earlier => earlier != branch).Any(Leaves),
                    _ => false,
                }
            );

    private bool Leaves(StatementSyntax statement) =>
        statement is IfStatementSyntax { Statement: var body } guard
        && ((body as BlockSyntax)?.Statements.LastOrDefault() ?? body)
            is ReturnStatementSyntax
                or ContinueStatementSyntax
                or BreakStatementSyntax
                or ThrowStatementSyntax
        && ValueOf(guard.Condition) == true;

    private bool? ValueOf(ExpressionSyntax condition) =>
        known(condition)
        ?? condition switch
        {
            IdentifierNameSyntax name when Locals.ValueOf(name) is { } value => ValueOf(value),
            ParenthesizedExpressionSyntax inner => ValueOf(inner.Expression),
            PrefixUnaryExpressionSyntax { OperatorToken.Text: "!" } not => !ValueOf(not.Operand),
            BinaryExpressionSyntax { OperatorToken.Text: "&&" } both => ValueOf(both.Left) & ValueOf(both.Right),
            BinaryExpressionSyntax { OperatorToken.Text: "||" } either => ValueOf(either.Left) | ValueOf(either.Right),
            _ => null,
        };
}
