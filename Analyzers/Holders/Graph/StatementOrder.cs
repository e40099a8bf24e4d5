using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Holders.Graph;

/// <summary>The little that the analysis knows of the order of statements. It reads that from their nesting.</summary>
internal static class StatementOrder
{
    public static bool IsBefore(SyntaxNode first, SyntaxNode second) =>
        first.SyntaxTree == second.SyntaxTree && first.Span.End <= second.SpanStart;

    /// <summary>The innermost statement, expression body or initializer around some code.</summary>
    public static SyntaxNode StatementOf(SyntaxNode code) =>
        code.AncestorsAndSelf()
            .FirstOrDefault(outer => outer is StatementSyntax or ArrowExpressionClauseSyntax or MemberDeclarationSyntax)
        ?? code;

    /// <summary>Whether each call of a function reaches the code, apart from early exits.</summary>
    public static bool IsUnconditional(SyntaxNode code) =>
        !code.AncestorsAndSelf().TakeWhile(outer => !IsFunction(outer)).Any(IsBranch);

    /// <summary>Whether <paramref name="second"/> runs each time after <paramref name="first"/>, before their function returns.</summary>
    public static bool AlwaysFollows(SyntaxNode first, SyntaxNode second)
    {
        if (!IsBefore(first, second) || FunctionOf(first) != FunctionOf(second))
            return false;
        var way = second.AncestorsAndSelf().TakeWhile(outer => !outer.Contains(first)).ToList();
        if (way.Exists(IsBranch))
            return false;

        // No jump skips a finally block. One in the first statement is its refusal: if (!TryAdd(size)) return;
        var (start, end) = (StatementOf(first), way.Find(outer => outer is FinallyClauseSyntax)?.Parent ?? second);
        var between = way[^1]
            .Parent!.DescendantNodes(TextSpan.FromBounds(first.Span.End, second.SpanStart), node =>
                node == way[^1].Parent || !IsFunction(node)
            );
        return !between.Any(node => IsBefore(start, node) && IsBefore(node, end) && Skips(node, second));
    }

    /// <summary>Whether <paramref name="first"/> has run whenever <paramref name="second"/> is reached.</summary>
    public static bool AlwaysPrecedes(SyntaxNode first, SyntaxNode second) =>
        IsBefore(first, second) && !first.AncestorsAndSelf().TakeWhile(outer => !outer.Contains(second)).Any(IsBranch);

    /// <summary>Whether one pass through a function runs at most one of the two: they are in <c>if</c> and <c>else</c>, or a jump parts them.</summary>
    public static bool AreExclusive(SyntaxNode one, SyntaxNode other)
    {
        var (first, second) = IsBefore(one, other) ? (one, other) : (other, one);
        return IsBefore(first, second)
            && !second.Ancestors().OfType<FinallyClauseSyntax>().Any()
            && first.AncestorsAndSelf().TakeWhile(outer => !outer.Contains(second)).Any(Avoids);

        bool Avoids(SyntaxNode branch) =>
            AlternativesOf(branch).Any(alternative => alternative.Contains(second))
            || (
                branch is BlockSyntax or SwitchSectionSyntax
                && branch.ChildNodes().LastOrDefault() is not GotoStatementSyntax and var last
                && Skips(last, second)
            );
    }

    /// <summary>The number of steps from one node of a syntax tree to another.</summary>
    public static int Distance(SyntaxNode one, SyntaxNode other) =>
        one.AncestorsAndSelf().Count(outer => !outer.Contains(other))
        + other.AncestorsAndSelf().Count(outer => !outer.Contains(one));

    /// <summary>A handler does not run once the last statement of its <c>try</c> block has taken effect.</summary>
    private static IEnumerable<SyntaxNode> AlternativesOf(SyntaxNode branch) =>
        branch.Parent switch
        {
            IfStatementSyntax { Else: { } alternative } test when branch == test.Statement => [alternative],
            BlockSyntax { Parent: TryStatementSyntax attempt } body
                when branch == body.Statements.Last()
                    && branch is ExpressionStatementSyntax { Expression: not AwaitExpressionSyntax } => attempt.Catches,
            ConditionalExpressionSyntax test when branch == test.WhenTrue => [test.WhenFalse],
            SwitchExpressionArmSyntax { Parent: SwitchExpressionSyntax choice } arm when branch == arm.Expression =>
                choice.Arms,
            _ => [],
        };

    private static bool Skips(SyntaxNode? jump, SyntaxNode code) =>
        jump switch
        {
            ReturnStatementSyntax or GotoStatementSyntax => true,
            BreakStatementSyntax or ContinueStatementSyntax => jump.Ancestors()
                .FirstOrDefault(outer =>
                    IsLoop(outer) || (jump is BreakStatementSyntax && outer is SwitchStatementSyntax)
                )
                ?.Contains(code) == true,
            _ => false,
        };

    /// <summary>A <c>for</c> or <c>foreach</c> body is none, because it runs for each element that there is.</summary>
    private static bool IsBranch(SyntaxNode node) =>
        node is ElseClauseSyntax or CatchClauseSyntax or SwitchSectionSyntax or SwitchExpressionArmSyntax
        || node is StatementSyntax { Parent: IfStatementSyntax or WhileStatementSyntax }
        || (node.Parent is BinaryExpressionSyntax { OperatorToken.Text: "&&" or "||" } both && both.Right == node);

    public static bool IsLoop(SyntaxNode node) =>
        node is ForStatementSyntax or CommonForEachStatementSyntax or WhileStatementSyntax or DoStatementSyntax;

    private static bool IsFunction(SyntaxNode node) =>
        node
            is AnonymousFunctionExpressionSyntax
                or LocalFunctionStatementSyntax
                or AccessorDeclarationSyntax
                or (MemberDeclarationSyntax and not GlobalStatementSyntax);

    public static SyntaxNode? FunctionOf(SyntaxNode code) => code.Ancestors().FirstOrDefault(IsFunction);
}
