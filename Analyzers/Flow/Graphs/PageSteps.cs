using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// How wide the pages are by which a loop goes on: 50 where it ends with <c>start += 50;</c>, with <c>start += size;</c> after <c>var size = Math.Min(50, list.Count - start);</c>,
/// with <c>start += page.Count;</c> after <c>var page = list.Skip(start).Take(50).ToList();</c>, or with <c>start = end;</c> after <c>var end = Math.Min(start + 50, list.Count);</c>.
/// </summary>
internal readonly struct PageSteps
{
    private readonly StatementSyntax _loop;
    private readonly string _index;

    private PageSteps(StatementSyntax loop, string index) => (_loop, _index) = (loop, index);

    /// <summary>The expression that tells the width; null where the loop does not go on once a round, or by what is not known to be a page.</summary>
    public static ExpressionSyntax? WidthOf(StatementSyntax loop, string index)
    {
        var steps = new PageSteps(loop, index);
        var body = BodyOf(loop);
        if (body is null)
            return null;
        var changes = body.DescendantNodes().Where(steps.IsChange).ToArray();
        return loop is ForStatementSyntax { Incrementors: [var counted] }
            ? changes.Length == 0 ? steps.OfStep(counted) : null
            : loop is ForStatementSyntax { Incrementors.Count: > 0 } || changes.Length != 1 ? null
            : changes[0] is { Parent: ExpressionStatementSyntax { Parent: var place } } && place == body ? steps.OfStep(changes[0])
            : null;
    }

    /// <summary>Of a loop that runs while a whole page is left, <c>start + 50 &lt;= list.Count</c>, the name of its index and what tells the size; null of any other loop.</summary>
    public static (string Index, ExpressionSyntax Size)? SizeOverFullPages(StatementSyntax loop, BinaryExpressionSyntax condition)
    {
        var (low, high) = (SyntaxKind)condition.RawKind switch
        {
            SyntaxKind.LessThanExpression or SyntaxKind.LessThanOrEqualExpression => (condition.Left, condition.Right),
            SyntaxKind.GreaterThanExpression or SyntaxKind.GreaterThanOrEqualExpression => (condition.Right, condition.Left),
            _ => default,
        };
        if (low is null || high is null)
            return null;
        return low is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } sum ? Of(sum.Left, sum.Right, high) ?? Of(sum.Right, sum.Left, high)
            : high is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.SubtractExpression } rest ? Of(low, rest.Right, rest.Left) ?? Of(rest.Right, low, rest.Left)
            : null;

        (string, ExpressionSyntax)? Of(ExpressionSyntax index, ExpressionSyntax width, ExpressionSyntax size) =>
            index is IdentifierNameSyntax { Identifier.ValueText: var name } && WidthOf(loop, name) is { } step && step.IsEquivalentTo(width, topLevel: false) ? (name, size) : null;
    }

    /// <summary>
    /// Of a loop that numbers the pages, <c>page * 50 &lt; list.Count</c> or <c>page &lt; pages</c> with <c>list.Skip(page * 50)</c> in it, the name of the number, how wide the pages are and what bounds it.
    /// </summary>
    public static (string Number, ExpressionSyntax Width, ExpressionSyntax Bound)? NumberOfPages(StatementSyntax loop, BinaryExpressionSyntax condition)
    {
        var (low, high) = (SyntaxKind)condition.RawKind switch
        {
            SyntaxKind.LessThanExpression => (condition.Left, condition.Right),
            SyntaxKind.GreaterThanExpression => (condition.Right, condition.Left),
            _ => default,
        };
        if (low is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.MultiplyExpression } start)
            return start.Left is IdentifierNameSyntax { Identifier.ValueText: var name } && CountsByOne(loop, name) ? (name, start.Right, high!) : null;
        return low is IdentifierNameSyntax { Identifier.ValueText: var number } && CountsByOne(loop, number) && BodyOf(loop)!.DescendantNodes().OfType<BinaryExpressionSyntax>()
            .FirstOrDefault(product => product.IsKind(SyntaxKind.MultiplyExpression) && product.Left is IdentifierNameSyntax { Identifier.ValueText: var text } && text == number) is { Right: var width }
                ? (number, width, high!)
                : null;
    }

    private static bool CountsByOne(StatementSyntax loop, string name)
    {
        var steps = new PageSteps(loop, name);
        return loop.DescendantNodes().Where(steps.IsChange).ToArray() is [{ Increment.By: 1, Parent: var place }] &&
               (place == loop || (place is ExpressionStatementSyntax && place.Parent == BodyOf(loop)));
    }

    public static StatementSyntax? BodyOf(StatementSyntax loop) => loop switch
    {
        ForStatementSyntax counted => counted.Statement,
        WhileStatementSyntax checkedFirst => checkedFirst.Statement,
        _ => null,
    };

    private bool IsChange(SyntaxNode node) => node switch
    {
        AssignmentExpressionSyntax assignment => IsIndex(assignment.Left),
        _ => node.Increment is { } step && IsIndex(step.Target),
    };

    private ExpressionSyntax? OfStep(SyntaxNode step) => step switch
    {
        { Increment: { } raised } => raised is { IsUp: true, Amount: { } by } ? OfLength(by) : null,
        AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression } set => OfEnd(set.Right),
        _ => null,
    };

    /// <summary><c>Math.Min(50, list.Count - start)</c>, <c>page.Count</c>, or the width itself.</summary>
    private ExpressionSyntax? OfLength(ExpressionSyntax length)
    {
        if (length is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Count" or "Length", Expression: IdentifierNameSyntax page } && BeginningOf(page) is { } taken)
            return OfPage(taken);
        var computed = BeginningOf(length);
        if ((computed ?? length).LesserOf is var (one, other))
            return IsRest(one) ? other : IsRest(other) ? one : null;
        return computed is null ? length : null;
    }

    /// <summary><c>Math.Min(start + 50, list.Count)</c>.</summary>
    private ExpressionSyntax? OfEnd(ExpressionSyntax end) =>
        (BeginningOf(end) ?? end).LesserOf is var (one, other) ? FromIndex(one) ?? FromIndex(other) : null;

    /// <summary><c>list.Skip(start).Take(50).ToList()</c>, <c>list.GetRange(start, size)</c> or <c>array[start..end]</c>.</summary>
    private ExpressionSyntax? OfPage(ExpressionSyntax page) => page switch
    {
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "ToList" or "ToArray", Expression: var view }, ArgumentList.Arguments.Count: 0 } => OfPage(view),
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Take" }, ArgumentList.Arguments: [{ Expression: var width }] } => OfLength(width),
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "GetRange" or "Slice" or "AsSpan" or "AsMemory" }, ArgumentList.Arguments: [{ Expression: var start }, { Expression: var length }] } when IsIndex(start) => OfLength(length),
        ElementAccessExpressionSyntax { ArgumentList.Arguments: [{ Expression: RangeExpressionSyntax { LeftOperand: { } start, RightOperand: { } end } }] } when IsIndex(start) => OfEnd(end),
        _ => null,
    };

    /// <summary>Of <c>start + 50</c> the 50.</summary>
    private ExpressionSyntax? FromIndex(ExpressionSyntax position) =>
        position is not BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } sum ? null
        : IsIndex(sum.Left) ? sum.Right
        : IsIndex(sum.Right) ? sum.Left
        : null;

    /// <summary><c>list.Count - start</c>.</summary>
    private bool IsRest(ExpressionSyntax length) =>
        (BeginningOf(length) ?? length) is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.SubtractExpression } left && IsIndex(left.Right);

    /// <summary>What the round's own local begins with; null of anything else.</summary>
    private ExpressionSyntax? BeginningOf(ExpressionSyntax name) => name is IdentifierNameSyntax local && Locals.ValueOf(local) is { } value && _loop.Contains(value) ? value : null;

    private bool IsIndex(SyntaxNode node) => node is IdentifierNameSyntax { Identifier.ValueText: var text } && text == _index;
}
