using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Elements that move down by one, <c>for (var i = 1; i &lt; count; i++) pages[i - 1] = pages[i];</c> or <c>Array.Copy(pages, 1, pages, 0, count - 1)</c>: the first of those slots
/// is written over, and of the last nothing is lost when it is emptied.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The loop does nothing but that: it is over once its elements have moved. Null for any other.</summary>
    private Value? MoveDown(BinaryOperatorKind kind, Value left, Value right, IOperation at)
    {
        if (kind != BinaryOperatorKind.LessThan || CountingLoop.AskedBy(at.Syntax) is not { Step.By: 1 } loop || left is not ConstantValue { Content: long } and not UnknownValue ||
            MovedBy(loop) is not var (slots, isFromNext) || Indexed(slots, Context.Graphs.ModelOf(at.Syntax.SyntaxTree)) is not { } moved ||
            S.Object<ContainerObject>(moved) is not { Acquires: null } container)
        {
            return null;
        }

        var first = isFromNext ? left : Arithmetic(BinaryOperatorKind.Subtract, left, Value.One, at);
        return RemoveSlot(container, first, isFromNext ? right : Arithmetic(BinaryOperatorKind.Subtract, right, Value.One, at), at) ? Value.False : null;
    }

    /// <summary>The collection, and whether it is <c>pages[i] = pages[i + 1]</c> that the loop does.</summary>
    private static (ExpressionSyntax Slots, bool IsFromNext)? MovedBy(CountingLoop loop)
    {
        if (loop.Body is not [ExpressionStatementSyntax { Expression: AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.SimpleAssignmentExpression, Left: ElementAccessExpressionSyntax to, Right: ElementAccessExpressionSyntax from } }] || !to.Expression.IsEquivalentTo(from.Expression))
        {
            return null;
        }

        return (Distance(to), Distance(from)) switch { (-1, 0) => (to.Expression, false), (0, 1) => (to.Expression, true), _ => null };

        int? Distance(ElementAccessExpressionSyntax slot) => slot.ArgumentList.Arguments is not [{ Expression: var place }] ? null : place switch
        {
            IdentifierNameSyntax name when name.Identifier.ValueText == loop.Counter => 0,
            BinaryExpressionSyntax { Left: IdentifierNameSyntax name, Right: LiteralExpressionSyntax { Token.Value: 1 }, RawKind: (int)SyntaxKind.AddExpression or (int)SyntaxKind.SubtractExpression } beside when name.Identifier.ValueText == loop.Counter =>
                beside.IsKind(SyntaxKind.AddExpression) ? 1 : -1,
            _ => null,
        };
    }

    /// <summary>What stood in the one slot is lost there, those behind it have moved, and the last slot has nothing of its own.</summary>
    private bool RemoveSlot(ContainerObject container, Value slot, Value last, IOperation at)
    {
        if (container is { IsExact: true, Keyed.Length: 0 })
        {
            if (slot is not ConstantValue { Content: long place and >= 0 } || place >= container.Items.Length || last is not ConstantValue { Content: long end } || end != container.Items.Length - 1)
                return false;
            S.Put(container with { Items = container.Items.Items.RemoveAt((int)place).Add(Value.Null) });
            Unown(container.Items[(int)place], at);
        }
        else
        {
            var removed = KnownAt(container, slot) ?? SomeItem(container, slot, at);
            if (S.IsDead || S.Object(container.Id) is not ContainerObject now)
                return true;
            var moved = now.Anonymize(_ => true);
            S.Put(WithKeyed(moved with { Items = moved.Items.Where(item => !item.Equals(removed) && item is not ConstantValue).ToImmutableArray() }, last, Value.Null));
            if (removed is not null)
                Unown(removed, at);
        }

        CollectNow(at);
        return true;
    }

    /// <summary><c>Array.Copy</c> within one array, to the slot before.</summary>
    private bool CopiesDown(Value[] values, IOperation at) =>
        values is [var from, var start, var to, var first, var count] && from.Equals(to) && S.Object<ContainerObject>(from) is { Acquires: null } slots && StepsBetween(first, start) == 1 &&
        RemoveSlot(slots, first, Arithmetic(BinaryOperatorKind.Add, count, first, at), at);
}
