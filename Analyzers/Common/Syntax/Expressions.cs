using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Common.Syntax;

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
    }
}
