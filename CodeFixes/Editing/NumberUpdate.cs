using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Editing;

/// <summary>Code that raises or lowers a variable. It is read from syntax, so that a search need not bind every method.</summary>
/// <param name="Target">The variable.</param>
/// <param name="Adds">False if it subtracts.</param>
/// <param name="Amount">Null for an increment or a decrement. It has no sign, except for a <see cref="Minus"/>.</param>
internal sealed record NumberUpdate(ExpressionSyntax Target, bool Adds, ExpressionSyntax? Amount)
{
    /// <summary>The factor that has the sign of a product, as in <c>-2 * text.Length</c>. <see cref="Adds"/> includes that sign.</summary>
    public PrefixUnaryExpressionSyntax? Minus { get; private init; }

    /// <summary>False if the variable may change by another amount, as in <c>size = Math.Max(0, size - length)</c>.</summary>
    public bool IsExact { get; private init; } = true;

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

    /// <summary>The update that has this use of a variable as its target, or null.</summary>
    public static NumberUpdate? At(ExpressionSyntax target) =>
        Around(target).FirstOrDefault(update => update.Target == target);

    /// <summary>The update that has this code as its amount, or null.</summary>
    public static NumberUpdate? With(SyntaxNode amount) =>
        Around(amount).FirstOrDefault(update => update.Amount == amount);

    /// <summary>The update by an amount that may have a sign. Adding a negative amount subtracts.</summary>
    public static NumberUpdate Signed(ExpressionSyntax target, bool adds, ExpressionSyntax amount) =>
        amount is PrefixUnaryExpressionSyntax { OperatorToken.Text: "-", Operand: var negated }
            ? new(target, !adds, (negated as ParenthesizedExpressionSyntax)?.Expression ?? negated)
        : NegatedFactor(amount) is { } minus ? new(target, !adds, amount) { Minus = minus }
        : new(target, adds, amount);

    private static IEnumerable<NumberUpdate> Around(SyntaxNode code) =>
        code.Ancestors().TakeWhile(outer => outer is not StatementSyntax).Select(Of).OfType<NumberUpdate>();

    private static PrefixUnaryExpressionSyntax? NegatedFactor(ExpressionSyntax product) =>
        product switch
        {
            PrefixUnaryExpressionSyntax { OperatorToken.Text: "-" } minus => minus,
            BinaryExpressionSyntax { OperatorToken.Text: "*" } factors => NegatedFactor(factors.Left)
                ?? NegatedFactor(factors.Right),
            _ => null,
        };

    private static ExpressionSyntax OperandOf(SyntaxNode unary) => (ExpressionSyntax)unary.ChildNodes().Single();

    private static NumberUpdate? OfAssignment(AssignmentExpressionSyntax assignment) =>
        assignment.Kind() switch
        {
            SyntaxKind.AddAssignmentExpression => Signed(assignment.Left, adds: true, assignment.Right),
            SyntaxKind.SubtractAssignmentExpression => Signed(assignment.Left, adds: false, assignment.Right),
            SyntaxKind.SimpleAssignmentExpression => assignment
                .Right.DescendantNodesAndSelf()
                .OfType<BinaryExpressionSyntax>()
                .Select(sum =>
                    OfSum(assignment.Left, sum) is { } update ? update with { IsExact = sum == assignment.Right } : null
                )
                .FirstOrDefault(update => update is not null),
            _ => null,
        };

    private static NumberUpdate? OfSum(ExpressionSyntax target, BinaryExpressionSyntax sum) =>
        sum.Kind() switch
        {
            SyntaxKind.AddExpression when sum.Right.IsEquivalentTo(target, topLevel: false) => Signed(
                target,
                adds: true,
                sum.Left
            ),
            SyntaxKind.AddExpression
            or SyntaxKind.SubtractExpression when sum.Left.IsEquivalentTo(target, topLevel: false) => Signed(
                target,
                sum.IsKind(SyntaxKind.AddExpression),
                sum.Right
            ),
            _ => null,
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
            (nameof(Interlocked.Add), { } amount) when arguments.Count == 2 => Signed(
                target.Expression,
                adds: true,
                amount
            ),
            (nameof(Interlocked.CompareExchange), BinaryExpressionSyntax { OperatorToken.Text: "+" or "-" } sum) => new(
                target.Expression,
                sum.IsKind(SyntaxKind.AddExpression),
                sum.Right
            )
            {
                IsExact = false,
            },

            // A loop that computes the next value first does so to add under a limit.
            (nameof(Interlocked.CompareExchange), IdentifierNameSyntax next) => new(target.Expression, Adds: true, next)
            {
                IsExact = false,
            },
            _ => null,
        };
    }
}
