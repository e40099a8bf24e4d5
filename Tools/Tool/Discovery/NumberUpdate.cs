using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Discovery;

/// <summary>Code that raises or lowers a variable. It is read from syntax, so that a search need not bind every method.</summary>
/// <param name="Target">The variable.</param>
/// <param name="Adds">False if it subtracts.</param>
/// <param name="Amount">Null for an increment or a decrement.</param>
internal sealed record NumberUpdate(ExpressionSyntax Target, bool Adds, ExpressionSyntax? Amount)
{
    public string Name => Target.GetLastToken().ValueText;

    /// <summary>It counts things, and not their sizes.</summary>
    public bool IsStep => Amount is null or LiteralExpressionSyntax;

    /// <summary>Null if the node is no update.</summary>
    public static NumberUpdate? Of(SyntaxNode node) =>
        node.Kind() switch
        {
            SyntaxKind.PreIncrementExpression or SyntaxKind.PostIncrementExpression => new(
                OperandOf(node),
                Adds: true,
                null
            ),
            SyntaxKind.PreDecrementExpression or SyntaxKind.PostDecrementExpression => new(
                OperandOf(node),
                Adds: false,
                null
            ),
            _ when node is AssignmentExpressionSyntax assignment => OfAssignment(assignment),
            _ when node is InvocationExpressionSyntax call => OfInterlocked(call),
            _ => null,
        };

    private static ExpressionSyntax OperandOf(SyntaxNode unary) => (ExpressionSyntax)unary.ChildNodes().Single();

    private static NumberUpdate? OfAssignment(AssignmentExpressionSyntax assignment) =>
        assignment.Kind() switch
        {
            SyntaxKind.AddAssignmentExpression => Addition(assignment.Left, assignment.Right),
            SyntaxKind.SubtractAssignmentExpression => new(assignment.Left, Adds: false, assignment.Right),

            // size = Math.Max(0, size - length);
            _ => assignment
                .Right.DescendantNodesAndSelf()
                .OfType<BinaryExpressionSyntax>()
                .Where(sum => SyntaxFactory.AreEquivalent(sum.Left, assignment.Left))
                .Select(sum => OfSum(assignment.Left, sum))
                .FirstOrDefault(),
        };

    private static NumberUpdate? OfInterlocked(InvocationExpressionSyntax call)
    {
        if (
            call.ArgumentList.Arguments is not [var target, ..] arguments
            || !target.RefKindKeyword.IsKind(SyntaxKind.RefKeyword)
        )
            return null;
        return (call.Expression.GetLastToken().ValueText, arguments.ElementAtOrDefault(1)?.Expression) switch
        {
            (nameof(Interlocked.Increment), null) => new(target.Expression, Adds: true, null),
            (nameof(Interlocked.Decrement), null) => new(target.Expression, Adds: false, null),
            (nameof(Interlocked.Add), { } amount) => Addition(target.Expression, amount),
            (nameof(Interlocked.CompareExchange), BinaryExpressionSyntax sum) => OfSum(target.Expression, sum),

            // A loop that computes the next value first does so to add under a limit.
            (nameof(Interlocked.CompareExchange), IdentifierNameSyntax next) => new(
                target.Expression,
                Adds: true,
                next
            ),
            _ => null,
        };
    }

    private static NumberUpdate? OfSum(ExpressionSyntax target, BinaryExpressionSyntax sum) =>
        sum.Kind() is SyntaxKind.AddExpression or SyntaxKind.SubtractExpression
            ? new(target, sum.IsKind(SyntaxKind.AddExpression), sum.Right)
            : null;

    private static NumberUpdate Addition(ExpressionSyntax target, ExpressionSyntax amount) =>
        new(
            target,
            Adds: !amount.GetFirstToken().IsKind(SyntaxKind.MinusToken),
            amount.IsKind(SyntaxKind.UnaryMinusExpression) ? OperandOf(amount) : amount
        );
}
