using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>Styles of branching.</summary>
internal static class BranchStyles
{
    /// <summary>The branches of each <c>if</c> change places under the negated condition.</summary>
    public static SyntaxNode IfsInverted(SemanticModel model) => model.Replace<IfStatementSyntax>((_, branch) =>
        ParseStatement($"if (!({branch.Condition})) {{ {branch.Else?.Statement} }} else {{ {branch.Statement} }}"));

    /// <summary><c>if (lease != null) lease.Dispose();</c> for <c>lease?.Dispose();</c>, and so for <c>??=</c>.</summary>
    public static SyntaxNode NullOperatorsAsIfs(SemanticModel model) => model.Replace<ExpressionStatementSyntax>((known, statement) => statement.Expression switch
    {
        ConditionalAccessExpressionSyntax { Expression: IdentifierNameSyntax asked } access when IsReference(model, ((ConditionalAccessExpressionSyntax)known.Expression).Expression) =>
            ParseStatement($"{{ if ({asked} is not null) {asked}{access.WhenNotNull}; }}"),
        AssignmentExpressionSyntax { Left: IdentifierNameSyntax asked } set when set.IsKind(SyntaxKind.CoalesceAssignmentExpression) => ParseStatement($"{{ if ({asked} is null) {asked} = {set.Right}; }}"),
        _ => null,
    });

    /// <summary><c>if (late) return a; else return b;</c> for <c>return late ? a : b;</c>, and so for assignments to a variable.</summary>
    public static SyntaxNode ConditionalsAsIfs(SemanticModel model) => model.Replace<StatementSyntax>((_, statement) => statement switch
    {
        ReturnStatementSyntax { Expression: ConditionalExpressionSyntax either } => Branches(either, "return"),
        ExpressionStatementSyntax { Expression: AssignmentExpressionSyntax { Left: IdentifierNameSyntax target, Right: ConditionalExpressionSyntax either } set } when !set.IsKind(SyntaxKind.CoalesceAssignmentExpression) =>
            Branches(either, $"{target} {set.OperatorToken}"),
        _ => null,
    });

    /// <summary><c>if (a) if (b)</c> for <c>if (a &amp;&amp; b)</c>.</summary>
    public static SyntaxNode AndsNested(SemanticModel model) => model.Replace<IfStatementSyntax>((_, branch) =>
        branch is { Else: null, Condition: BinaryExpressionSyntax { OperatorToken.Text: "&&" } both } ? ParseStatement($"if ({both.Left}) {{ if ({both.Right}) {branch.Statement} }}") : null);

    /// <summary>What follows an <c>if</c> that jumps away stands in its <c>else</c>.</summary>
    public static SyntaxNode GuardsWithElse(SemanticModel model) => model.Replace<BlockSyntax>((_, block) => StatementStyles.Nested(block, (statement, rest) =>
        statement is IfStatementSyntax { Else: null, Statement: ReturnStatementSyntax or ContinueStatementSyntax or BreakStatementSyntax } guard && rest.Statements.Any() ? guard.WithElse(ElseClause(rest)) : null));

    private static bool IsReference(SemanticModel model, ExpressionSyntax value) => model.GetTypeInfo(value).Type is { IsReferenceType: true };

    private static StatementSyntax Branches(ConditionalExpressionSyntax either, string start) => ParseStatement($"{{ if ({either.Condition}) {start} {either.WhenTrue}; else {start} {either.WhenFalse}; }}");
}
