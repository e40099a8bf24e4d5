using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Spellings;

/// <summary>
/// Reads comparisons from the side of what they ask about: <c>0 == count</c> as <c>count == 0</c>, and <c>pages.Count > i</c>, in a loop that counts <c>i</c>, as <c>i &lt; pages.Count</c>.
/// Any other operator is read as it stands.
/// </summary>
internal static class Comparisons
{
    /// <summary>How surely a side is what is asked about.</summary>
    private enum Rank
    {
        Literal,

        /// <summary><c>State.Open</c>.</summary>
        NamedConstant,
        Any,

        /// <summary>The loop around sets it.</summary>
        Set,

        /// <summary>The loop around counts it down.</summary>
        Lowered,

        /// <summary>The loop around counts it up.</summary>
        Raised,
    }

    extension(BinaryExpressionSyntax comparison)
    {
        /// <summary>What is asked about.</summary>
        public ExpressionSyntax Subject => IsMirrored(comparison) ? comparison.Right : comparison.Left;

        /// <summary>What it is compared with.</summary>
        public ExpressionSyntax Bound => IsMirrored(comparison) ? comparison.Left : comparison.Right;

        /// <summary>The operator between <c>Subject</c> and <c>Bound</c>, in this order.</summary>
        public SyntaxKind Relation => !IsMirrored(comparison) ? comparison.Kind() : comparison.Kind() switch
        {
            SyntaxKind.LessThanExpression => SyntaxKind.GreaterThanExpression,
            SyntaxKind.LessThanOrEqualExpression => SyntaxKind.GreaterThanOrEqualExpression,
            SyntaxKind.GreaterThanExpression => SyntaxKind.LessThanExpression,
            SyntaxKind.GreaterThanOrEqualExpression => SyntaxKind.LessThanOrEqualExpression,
            var same => same,
        };
    }

    extension(IBinaryOperation comparison)
    {
        /// <summary>The subject stands on the right.</summary>
        public bool IsTurned => comparison.Syntax is BinaryExpressionSyntax written && IsMirrored(written);

        /// <summary>What is asked about.</summary>
        public IOperation Subject => comparison.IsTurned ? comparison.RightOperand : comparison.LeftOperand;

        /// <summary>What it is compared with.</summary>
        public IOperation Bound => comparison.IsTurned ? comparison.LeftOperand : comparison.RightOperand;

        /// <summary>The operator between <c>Subject</c> and <c>Bound</c>, in this order.</summary>
        public BinaryOperatorKind Relation => (comparison.IsTurned ? Mirrored(comparison.OperatorKind) : null) ?? comparison.OperatorKind;
    }

    /// <summary>The operator that says the same where the sides change places; null of one that does not compare.</summary>
    public static BinaryOperatorKind? Mirrored(BinaryOperatorKind kind) => kind switch
    {
        BinaryOperatorKind.LessThan => BinaryOperatorKind.GreaterThan,
        BinaryOperatorKind.LessThanOrEqual => BinaryOperatorKind.GreaterThanOrEqual,
        BinaryOperatorKind.GreaterThan => BinaryOperatorKind.LessThan,
        BinaryOperatorKind.GreaterThanOrEqual => BinaryOperatorKind.LessThanOrEqual,
        BinaryOperatorKind.Equals or BinaryOperatorKind.NotEquals => kind,
        _ => null,
    };

    private static bool IsMirrored(BinaryExpressionSyntax comparison) =>
        comparison.Kind() is SyntaxKind.EqualsExpression or SyntaxKind.NotEqualsExpression or SyntaxKind.LessThanExpression or SyntaxKind.LessThanOrEqualExpression or SyntaxKind.GreaterThanExpression or SyntaxKind.GreaterThanOrEqualExpression &&
        RankOf(comparison.Right) is var right and not Rank.Literal && RankOf(comparison.Left) < right;

    private static Rank RankOf(ExpressionSyntax side) => side switch
    {
        LiteralExpressionSyntax or DefaultExpressionSyntax or TypeOfExpressionSyntax => Rank.Literal,
        MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: [>= 'A' and <= 'Z', ..] }, Name.Identifier.ValueText: not ("Count" or "Length") } => Rank.NamedConstant,
        ParenthesizedExpressionSyntax inner => RankOf(inner.Expression),
        CastExpressionSyntax cast => RankOf(cast.Expression),
        PrefixUnaryExpressionSyntax signed => RankOf(signed.Operand),
        PostfixUnaryExpressionSyntax step => RankOf(step.Operand),
        BinaryExpressionSyntax computed => (Rank)Math.Max((int)RankOf(computed.Left), (int)RankOf(computed.Right)),
        _ => MemberNames.WrittenIn(side) is { } name && side.Ancestors().FirstOrDefault(static around => Loops.IsLoop(around) || around is LabeledStatementSyntax) is { } loop
            ? Writes.In(loop is LabeledStatementSyntax ? loop.Parent! : loop, name).Select(static write => write.Node.Increment switch { null => Rank.Set, { IsUp: true } => Rank.Raised, _ => Rank.Lowered }).DefaultIfEmpty(Rank.Any).Max()
            : Rank.Any,
    };
}
