using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Spellings;

/// <summary>Reads increments, however they are written.</summary>
internal static class Increments
{
    extension(SyntaxNode node)
    {
        /// <summary>The increment that the node is; null of any other.</summary>
        public Increment? Increment => node switch
        {
            PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.PostIncrementExpression or (int)SyntaxKind.PostDecrementExpression } step => new(step.Operand, step.IsKind(SyntaxKind.PostIncrementExpression), null),
            PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.PreIncrementExpression or (int)SyntaxKind.PreDecrementExpression } step => new(step.Operand, step.IsKind(SyntaxKind.PreIncrementExpression), null),
            AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.AddAssignmentExpression or (int)SyntaxKind.SubtractAssignmentExpression } step => Of(step.Left, step.IsKind(SyntaxKind.AddAssignmentExpression), step.Right),
            AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression, Parent: not InitializerExpressionSyntax, Right: BinaryExpressionSyntax sum } set => sum.Kind() switch
            {
                SyntaxKind.AddExpression or SyntaxKind.SubtractExpression when sum.Left.IsSameAs(set.Left) => Of(set.Left, sum.IsKind(SyntaxKind.AddExpression), sum.Right),
                SyntaxKind.AddExpression when sum.Right.IsSameAs(set.Left) => Of(set.Left, isUp: true, sum.Left),
                _ => null,
            },
            _ => null,
        };
    }

    private static Increment Of(ExpressionSyntax target, bool isUp, ExpressionSyntax amount) =>
        new(target, isUp, amount is LiteralExpressionSyntax { Token.Value: 1 or 1L } ? null : amount.Bare);
}
