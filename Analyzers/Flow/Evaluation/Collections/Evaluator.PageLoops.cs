using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Loops over pages that do not compare the index with the size: ones over full pages only, <c>start + 50 &lt;= list.Count</c>, and ones that number the pages,
/// <c>page * 50 &lt; list.Count</c>. The number of a page is kept as the start of the page and its width.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Marks the number of a page: its arguments are where the page begins, and the width.</summary>
    private const string PageNumber = "page";

    /// <param name="Index">Where the index stands, or the page under the number.</param>
    /// <param name="End">Where the full pages end, if only those are meant.</param>
    /// <param name="Width">How wide the pages are that the loop numbers; null where the index is where they begin.</param>
    private readonly record struct PageLoop(Variable Counter, Value Index, Value Source, Value? End, Value? Width);

    /// <summary>What the syntax of a loop's condition says of pages, which is asked in each round.</summary>
    private readonly Dictionary<SyntaxNode, ((string Index, ExpressionSyntax Size)? Full, (string Number, ExpressionSyntax Width, ExpressionSyntax Bound)? Numbered)> _pageConditions = new();

    private PageLoop? PageLoopAt(IOperation at)
    {
        if (at.Syntax is not BinaryExpressionSyntax { Parent: StatementSyntax loop } condition || Loops.ConditionOf(loop) != condition)
            return null;
        if (!_pageConditions.TryGetValue(condition, out var asked))
            _pageConditions.Add(condition, asked = (PageSteps.SizeOverFullPages(loop, condition), PageSteps.NumberOfPages(loop, condition)));
        if (asked.Full is var (name, size))
            return PageLoopAt(at, name, OperandAt(size), isFull: true, null);
        if (asked.Numbered is not var (number, wide, pages) || WidthAt(wide) is not { } width || OperandAt(pages) is not { } bound)
            return null;
        var isOfPages = PagesIn(Evaluate(bound), width);
        return PageLoopAt(at, number, bound, isOfPages?.IsFull == true, width, isOfPages?.Size);

        IOperation? OperandAt(SyntaxNode operand) => at.Descendants().FirstOrDefault(inner => inner.Syntax == operand);
    }

    private PageLoop? PageLoopAt(IOperation at, string name, IOperation? bound, bool isFull, Value? width, Value? size = null)
    {
        if (bound is null || at.Descendants().OfType<ILocalReferenceOperation>().FirstOrDefault(local => local.Local.Name == name) is not { Local: var local } || S.Get(Variable.Of(local)) is not { } index)
            return null;
        var counter = Variable.Of(local);
        if (width is not null)
            index = index.Equals(Value.Zero) ? index : index is TermValue { Kind: TermKind.Operator, Data: PageNumber } page ? page[0] : Value.Null;
        var end = isFull ? EndOfFullPages(at) : null;
        if (index is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int running })
            return running == Ids.Of(Frame, at.Syntax, "iteration") && S.Object(running) is IterationObject { Width: not null, Base: { } paged } ? new PageLoop(counter, index, paged, end, width) : null;
        if (!IsFixed(index) || SizeBound(size ?? Evaluate(bound)) is not { } source || S.Object<ContainerObject>(source) is { } few && IteratesExactly(few))
            return null;
        if (end is not null)
            Renew(end.Origin);
        return new PageLoop(counter, index, source, end, width);
    }

    private UnknownValue EndOfFullPages(IOperation at) => new(Ids.Of(Frame, at.Syntax, "full pages"));

    /// <summary><c>list.Count / 50</c> counts the full pages, <c>(list.Count + 49) / 50</c> and <c>(list.Count - 1) / 50 + 1</c> all.</summary>
    private static (Value Size, bool IsFull)? PagesIn(Value pages, Value width)
    {
        if (Value.OneBelow(pages) is { } last)
            return Divided(last) is { } before && Value.OneAbove(before) is { } whole ? (whole, false) : null;
        if (Divided(pages) is not { } divided)
            return null;
        var (origin, distance) = Value.StepsFrom(divided);
        return distance == 0 && origin is TermValue { Kind: TermKind.Size } ? (origin, true)
            : width is ConstantValue { Content: long wide } ? distance == wide - 1 ? (origin, false) : null
            : distance == -1 && origin is TermValue { Kind: TermKind.Add } sum && sum.Arguments.Contains(width) ? (sum[sum[0].Equals(width) ? 1 : 0], false)
            : null;

        Value? Divided(Value number) => number is TermValue { Kind: TermKind.Operator, Data: BinaryOperatorKind.Divide } quotient && quotient[1].Equals(width) ? quotient[0] : null;
    }

    /// <summary><c>Math.Ceiling(list.Count / 50.0)</c> is <c>(list.Count + 49) / 50</c>.</summary>
    private Value? RoundedUp(IInvocationOperation call)
    {
        if (call.Arguments is not [{ Value: IBinaryOperation { OperatorKind: BinaryOperatorKind.Divide, LeftOperand: var divided, RightOperand: var by } }])
            return null;
        var (count, width) = (Whole(divided), Whole(by));
        if (count is null && width is null)
            return null;
        var wide = width is not null ? Evaluate(width) : by.ConstantValue is { HasValue: true, Value: double number } && number >= 1 && number == System.Math.Floor(number) && number < int.MaxValue ? new ConstantValue((long)number) : null;
        if (wide is not ConstantValue { Content: long and > 0 and var most } || count is null || Evaluate(count) is not TermValue { Kind: TermKind.Size } size)
            return null;
        return Arithmetic(BinaryOperatorKind.Divide, Arithmetic(BinaryOperatorKind.Add, size, new ConstantValue(most - 1), count), wide, count);

        static IOperation? Whole(IOperation operand)
        {
            var isConverted = false;
            for (; operand is IConversionOperation conversion; operand = conversion.Operand)
                isConverted = true;
            return isConverted ? operand : null;
        }
    }

    private static TermValue NumberOf(Value start, Value width) => new(TermKind.Operator, PageNumber, start, width);

    /// <summary>The next number is that of the next page, and the number times the width where the page begins; null of anything else.</summary>
    private Value? OfPageNumber(BinaryOperatorKind kind, Value left, Value right, IOperation at) => (kind, left, right) switch
    {
        (BinaryOperatorKind.Add, TermValue { Kind: TermKind.Operator, Data: PageNumber } page, _) when right.Equals(Value.One) => NumberOf(Arithmetic(BinaryOperatorKind.Add, page[0], page[1], at), page[1]),
        (BinaryOperatorKind.Multiply, TermValue { Kind: TermKind.Operator, Data: PageNumber } page, _) when right.Equals(page[1]) => page[0],
        (BinaryOperatorKind.Multiply, _, TermValue { Kind: TermKind.Operator, Data: PageNumber } page) when left.Equals(page[1]) => page[0],
        _ => null,
    };
}
