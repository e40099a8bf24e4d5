using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Spellings;

/// <summary>Reads expressions, with or without <c>this.</c>, parentheses, or a local that only gives them a name.</summary>
internal static class Expressions
{
    extension(ExpressionSyntax expression)
    {
        /// <summary>Without the parentheses around it.</summary>
        public ExpressionSyntax Bare => expression is ParenthesizedExpressionSyntax inner ? inner.Expression.Bare : expression;

        /// <summary>With the <c>this.</c> in front of it, where it is a name that has one: what stands around that tells how the member is used.</summary>
        public ExpressionSyntax Qualified => expression.Parent is MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax } access && access.Name == expression ? access : expression;

        /// <summary>What the expression stands for: of a local that is set once, what it is set to.</summary>
        public ExpressionSyntax Meant => expression.Bare is IdentifierNameSyntax name && Locals.ValueOf(name) is { } value ? value.Meant : expression.Bare;

        /// <summary>Where the value is used: of what such a local is set to, the only place that names it.</summary>
        public ExpressionSyntax Used => expression.Parent is ParenthesizedExpressionSyntax around ? around.Used : Locals.UsesOf(expression) is [var only] ? only.Used : expression;

        /// <summary>The tokens, without <c>this.</c> and what stands between them.</summary>
        public string Text => MemberNames.WrittenIn(expression) ?? string.Concat(expression.DescendantTokens()
            .Where(static token => !(token.Parent is MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax } or ThisExpressionSyntax { Parent: MemberAccessExpressionSyntax }))
            .Select(static token => token.Text));

        /// <summary>The two numbers of which it is the lesser, <c>Math.Min(a, b)</c> or <c>a &lt; b ? a : b</c>; null of anything else.</summary>
        public (ExpressionSyntax One, ExpressionSyntax Other)? LesserOf => expression.Bare switch
        {
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Min" }, ArgumentList.Arguments: [var one, var other] } => (one.Expression, other.Expression),
            ConditionalExpressionSyntax { Condition.Bare: BinaryExpressionSyntax asked } choice when asked.Kind() switch
            {
                SyntaxKind.LessThanExpression or SyntaxKind.LessThanOrEqualExpression => asked.Left.IsSameAs(choice.WhenTrue) && asked.Right.IsSameAs(choice.WhenFalse),
                SyntaxKind.GreaterThanExpression or SyntaxKind.GreaterThanOrEqualExpression => asked.Right.IsSameAs(choice.WhenTrue) && asked.Left.IsSameAs(choice.WhenFalse),
                _ => false,
            } => (choice.WhenTrue, choice.WhenFalse),
            _ => null,
        };

        /// <summary>Whether both say the same.</summary>
        public bool IsSameAs(ExpressionSyntax other) => expression.Bare.Text == other.Bare.Text;
    }
}
