using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Spellings;

/// <summary>Reads loops, whether their head says when they end, an <c>if</c> in them does, or a <c>goto</c> makes them.</summary>
internal static class Loops
{
    public static bool IsLoop(SyntaxNode node) => node is ForStatementSyntax or CommonForEachStatementSyntax or WhileStatementSyntax or DoStatementSyntax;

    /// <summary>The innermost loop that the code stands in.</summary>
    public static SyntaxNode? Around(SyntaxNode node) => node.Ancestors().FirstOrDefault(IsLoop);

    /// <summary>The code runs again and again in its own member.</summary>
    public static bool IsInLoop(SyntaxNode node) => Around(node) is not null;

    /// <summary>What is asked before each round; null of anything that is no such loop.</summary>
    public static ExpressionSyntax? ConditionOf(SyntaxNode loop) => loop switch
    {
        ForStatementSyntax counted => counted.Condition,
        WhileStatementSyntax checkedFirst => checkedFirst.Condition,
        IfStatementSyntax { Else: null, Parent: LabeledStatementSyntax label } again when GoesBackTo(label, again.Statement) => again.Condition,
        _ => null,
    };

    /// <summary>
    /// The loop as one that comes to each element of a sequence: a <c>foreach</c>, or a <c>for (var i = 0; i &lt; ids.Length; i++)</c> that names the sequence and its index in
    /// <c>ids[i]</c> alone, and only reads there. Null of any other.
    /// </summary>
    public static EachLoop? AsEach(SyntaxNode? loop) => loop switch
    {
        CommonForEachStatementSyntax each => new(each, each.Expression, each.Statement),
        ForStatementSyntax counted when CountingLoop.Of(counted) is { Start: LiteralExpressionSyntax { Token.Value: 0 }, Step.By: 1, Condition: { Relation: SyntaxKind.LessThanExpression } condition, Counter: var index } &&
            condition.Bound is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Count" or "Length", Expression: var all } && OnlyReads(counted.Statement, all, index) => new(counted, all, counted.Statement),
        _ => null,
    };

    /// <summary>
    /// The loop without a condition that begins with leaving by this one, and at which answer: <c>for (;; i++) { if (i == pages.Length) break; … }</c>, or
    /// <c>next: if (i == pages.Count) return; …; goto next;</c>
    /// </summary>
    public static (StatementSyntax Loop, bool When)? LeftAtStartBy(SyntaxNode condition)
    {
        if (ExitBy(condition) is not var (exit, when))
            return null;
        if (exit.Holder is LabeledStatementSyntax { Parent: BlockSyntax repeated } label)
            return !GoesBackTo(label, exit) && GoesBackTo(label, repeated) ? (repeated, when) : null;
        return EndlessBody(exit.Holder) is { } body && IsFirstIn(body, exit, condition) ? ((StatementSyntax)exit.Holder!, when) : null;
    }

    /// <summary>At which answer the condition ends such a loop as that of a <c>do</c> would: <c>while (true) { …; if (++i == pages.Length) break; }</c>.</summary>
    public static bool? LeftAtEndBy(SyntaxNode condition) =>
        ExitBy(condition) is var (exit, when) && EndlessBody(exit.Holder)?.Parts is [.., _, var last] && last == exit ? when : null;

    /// <summary>The <c>if</c> that jumps away, and does nothing else, at one answer of the condition.</summary>
    public static (IfStatementSyntax Statement, bool When)? ExitBy(SyntaxNode condition)
    {
        var (asked, holds) = ((condition as ExpressionSyntax)?.Used, true);
        while (asked?.Parent is PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalNotExpression } negated)
            (asked, holds) = (negated.Used, !holds);
        return asked?.Parent is not IfStatementSyntax branch ? null
            : JumpsAway(branch.Statement) ? (branch, holds)
            : JumpsAway(branch.Else?.Statement) ? (branch, !holds)
            : null;

        static bool JumpsAway(StatementSyntax? side) => side?.Parts is [BreakStatementSyntax or ReturnStatementSyntax or GotoStatementSyntax];
    }

    /// <summary>What the body does before the <c>if</c>, besides asking its condition, neither jumps nor names anything of that.</summary>
    public static bool IsFirstIn(StatementSyntax body, IfStatementSyntax exit, SyntaxNode condition) =>
        body.Parts.FirstOrDefault(part => part == exit || !(part.Contains(condition) || IsApartFrom(part, condition))) == exit;

    private static bool IsApartFrom(StatementSyntax statement, SyntaxNode condition) =>
        statement is ExpressionStatementSyntax or LocalDeclarationStatementSyntax && !condition.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => Locals.NamesIn(statement, name.Identifier.ValueText).Any());

    private static bool OnlyReads(StatementSyntax body, ExpressionSyntax sequence, string index)
    {
        if (MemberNames.WrittenIn(sequence) is not { } name)
            return false;
        var elements = Locals.NamesIn(body, name).Select(static named => named.Qualified.Parent).ToArray();
        return elements.Length > 0 && elements.Length == Locals.NamesIn(body, index).Count() && elements.All(element =>
            element is ElementAccessExpressionSyntax { ArgumentList.Arguments: [var place], Parent: not (RefExpressionSyntax or ArgumentSyntax { Parent: TupleExpressionSyntax { Parent: AssignmentExpressionSyntax } }) } read &&
            place.Expression.Text == index && !Writes.IsTarget(read) && !(read.Parent is MemberAccessExpressionSyntax member && Writes.IsTarget(member)));
    }

    private static StatementSyntax? EndlessBody(SyntaxNode? loop) => loop switch
    {
        ForStatementSyntax { Condition: null } endless => endless.Statement,
        WhileStatementSyntax { Condition.RawKind: (int)SyntaxKind.TrueLiteralExpression } endless => endless.Statement,
        DoStatementSyntax { Condition.RawKind: (int)SyntaxKind.TrueLiteralExpression } endless => endless.Statement,
        _ => null,
    };

    private static bool GoesBackTo(LabeledStatementSyntax label, SyntaxNode within) =>
        within.DescendantNodesAndSelf().OfType<GotoStatementSyntax>().Any(jump => jump.Expression is IdentifierNameSyntax { Identifier.ValueText: var name } && name == label.Identifier.ValueText);
}
