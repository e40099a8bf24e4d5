using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>Styles of counting, comparing and calling.</summary>
internal static class ExpressionStyles
{
    /// <summary><c>i += 1</c> for <c>i++</c>.</summary>
    public static SyntaxNode StepsAdded(SemanticModel model) => Steps(model, step => $"{step.Operand} {step.OperatorToken.Text[0]}= 1");

    /// <summary><c>++i</c> for <c>i++</c>.</summary>
    public static SyntaxNode StepsPrefixed(SemanticModel model) => Steps(model, step => $"{step.OperatorToken}{step.Operand}");

    /// <summary><c>sum = sum + size</c> for <c>sum += size</c>.</summary>
    public static SyntaxNode AssignmentsSpelled(SemanticModel model) => model.Replace<AssignmentExpressionSyntax>((known, assignment) =>
        model.GetOperation(known) is ICompoundAssignmentOperation { OperatorMethod: null, OperatorKind: BinaryOperatorKind.Add or BinaryOperatorKind.Subtract, Type.SpecialType: SpecialType.System_Int32 or SpecialType.System_Int64 } && IsName(known.Left)
            ? ParseExpression($"{assignment.Left} = {assignment.Left} {assignment.OperatorToken.Text[0]} {Operand(assignment.Right)}")
            : null);

    /// <summary><c>batch != null</c> for <c>batch is not null</c>.</summary>
    public static SyntaxNode NullOperators(SemanticModel model) => model.Replace<IsPatternExpressionSyntax>((known, test) =>
        test.Pattern.ToString() is ("null" or "not null") and var pattern && model.GetTypeInfo(known.Expression).Type is { IsRecord: false } type && type.GetMembers(WellKnownMemberNames.EqualityOperatorName).IsEmpty
            ? ParseExpression($"{test.Expression} {(pattern == "null" ? "==" : "!=")} null")
            : null);

    /// <summary><c>batch is not null</c> for <c>batch != null</c>.</summary>
    public static SyntaxNode NullPatterns(SemanticModel model) => model.Replace<BinaryExpressionSyntax>((known, test) =>
        test.Right.IsKind(SyntaxKind.NullLiteralExpression) && model.GetOperation(known) is IBinaryOperation { OperatorMethod: null, OperatorKind: BinaryOperatorKind.Equals or BinaryOperatorKind.NotEquals }
            ? ParseExpression($"{test.Left} is {(test.IsKind(SyntaxKind.EqualsExpression) ? "null" : "not null")}")
            : null);

    /// <summary><c>pages.Count > i</c> for <c>i &lt; pages.Count</c>, where neither side does anything.</summary>
    public static SyntaxNode ComparisonsMirrored(SemanticModel model) => model.Replace<BinaryExpressionSyntax>((known, test) =>
        test.OperatorToken.Text is "<" or "<=" or ">" or ">=" or "==" or "!=" && model.GetOperation(known) is IBinaryOperation { OperatorMethod: null } && OnlyReads(test.Left) && OnlyReads(test.Right)
            ? ParseExpression($"{test.Right} {string.Concat(test.OperatorToken.Text.Select(sign => sign switch { '<' => '>', '>' => '<', _ => sign }))} {test.Left}")
            : null);

    /// <summary><c>await task.ConfigureAwait(false)</c> for <c>await task</c>.</summary>
    public static SyntaxNode AwaitsConfigured(SemanticModel model) => model.Replace<AwaitExpressionSyntax>((known, wait) =>
        model.GetTypeInfo(known.Expression).Type is { Name: "Task" or "ValueTask" } ? ParseExpression($"await {Operand(wait.Expression)}.ConfigureAwait(false)") : null);

    /// <summary><c>pages.ForEach(page => trace.Report(page))</c> for <c>pages.ForEach(trace.Report)</c>.</summary>
    public static SyntaxNode MethodGroupsAsLambdas(SemanticModel model) => model.Replace<ArgumentSyntax>((known, argument) =>
        model.GetOperation(known.Expression) is IMethodReferenceOperation { Method.Parameters: var parameters } && IsName(known.Expression) &&
        string.Join(", ", parameters.Select(parameter => $"passed{parameter.Ordinal}")) is var passed
            ? argument.WithExpression(ParseExpression($"({passed}) => {argument.Expression}({passed})"))
            : null);

    /// <summary><c>(page) => …</c> for <c>page => …</c>.</summary>
    public static SyntaxNode LambdasParenthesized(SemanticModel model) => model.Replace<SimpleLambdaExpressionSyntax>((_, lambda) => ParseExpression($"{lambda.Modifiers} ({lambda.Parameter}) => {lambda.Body}"));

    /// <summary><c>List&lt;Batch> all = [];</c> for <c>var all = new List&lt;Batch>();</c>, and <c>new(…)</c> of other types.</summary>
    public static SyntaxNode CreationsShortened(SemanticModel model) => model.Replace<VariableDeclarationSyntax>((_, declaration) =>
        declaration is { Type.IsVar: true, Variables: [{ Initializer.Value: ObjectCreationExpressionSyntax made }] }
            ? declaration.ReplaceNode(made, ParseExpression(made is { Type: GenericNameSyntax { Identifier.ValueText: "List" }, ArgumentList.Arguments: [], Initializer: null } ? "[]" : $"new{made.ArgumentList ?? ArgumentList()} {made.Initializer}"))
                .WithType(made.Type.WithTrailingTrivia(Space))
            : null);

    /// <summary>A variable, or a member of one.</summary>
    public static bool IsName(ExpressionSyntax value) => value is IdentifierNameSyntax or ThisExpressionSyntax || (value is MemberAccessExpressionSyntax member && IsName(member.Expression));

    private static bool OnlyReads(ExpressionSyntax value) =>
        value is LiteralExpressionSyntax || IsName(value) || (value is BinaryExpressionSyntax { OperatorToken.Text: "+" or "-" or "*" or "%" } sum && OnlyReads(sum.Left) && OnlyReads(sum.Right));

    private static string Operand(ExpressionSyntax value) => value is LiteralExpressionSyntax or InvocationExpressionSyntax or ElementAccessExpressionSyntax or MemberAccessExpressionSyntax or IdentifierNameSyntax ? $"{value}" : $"({value})";

    private static SyntaxNode Steps(SemanticModel model, Func<PostfixUnaryExpressionSyntax, string> write) => model.Replace<PostfixUnaryExpressionSyntax>((known, step) =>
        (known.Parent is ExpressionStatementSyntax || (known.Parent is ForStatementSyntax loop && loop.Condition != known)) && model.GetOperation(known) is IIncrementOrDecrementOperation { OperatorMethod: null }
            ? ParseExpression(write(step))
            : null);
}
