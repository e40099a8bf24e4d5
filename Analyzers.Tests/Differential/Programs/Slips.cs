using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace MemTrace.Analyzers.Tests.Differential.Programs;

/// <summary>What people write by mistake for what they mean, in the code that leads to a report.</summary>
internal static class Slips
{
    private static readonly Dictionary<string, string> Operators = new()
    {
        ["<"] = ">", ["<="] = "<", [">"] = "<", [">="] = ">", ["=="] = "!=", ["!="] = "==", ["&&"] = "||", ["||"] = "&&", ["+"] = "-", ["-"] = "+",
    };

    /// <summary>The nodes that may stand in the place of this one.</summary>
    public static IEnumerable<SyntaxNode> Of(SyntaxNode node) => node switch
    {
        IfStatementSyntax branch => [branch.WithCondition(ParseExpression($"!({branch.Condition})"))],
        ConditionalExpressionSyntax either => [either.WithWhenTrue(either.WhenFalse).WithWhenFalse(either.WhenTrue)],
        BinaryExpressionSyntax binary when Operators.TryGetValue(binary.OperatorToken.Text, out var other) => [ParseExpression($"{binary.Left} {other} {binary.Right}")],
        AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.AddAssignmentExpression } sum => [ParseExpression($"{sum.Left} = {sum.Right}")],
        LiteralExpressionSyntax { Token.Value: bool flag } => [ParseExpression(flag ? "false" : "true")],
        LiteralExpressionSyntax { Token.Value: int number } when !IsBytes(node) => new[] { number + 1, number - 1 }.Where(near => near >= 0).Select(near => LiteralExpression(SyntaxKind.NumericLiteralExpression, Literal(near))),
        BreakStatementSyntax => [ContinueStatement(), EmptyStatement()],
        ContinueStatementSyntax => [BreakStatement(), EmptyStatement()],
        ReturnStatementSyntax { Expression: null } or ThrowStatementSyntax => [EmptyStatement()],
        WhileStatementSyntax loop => [IfStatement(loop.Condition, loop.Statement)],
        ExpressionStatementSyntax statement when !Spoiler.IsDischarge(statement) => [EmptyStatement()],
        _ => [],
    };

    /// <summary>A run tells from the digits of a number whose bytes it counts: a sum that begins with one would count the first copy.</summary>
    private static bool IsBytes(SyntaxNode number) =>
        number.Parent is EqualsValueClauseSyntax { Parent.Parent: VariableDeclarationSyntax { Type: PredefinedTypeSyntax { Keyword.Text: "long" } } } or AssignmentExpressionSyntax or ConditionalExpressionSyntax or SwitchExpressionArmSyntax ||
        number.Parent.IsKind(SyntaxKind.CoalesceExpression);
}
