using System;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Owned rings: which of their slots are free, and loops over those in use.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The end of a ring, <c>slots[(head + count) % slots.Length]</c>, is free where the code has asked how many there are.</summary>
    private bool IsRoomOfRing(ContainerObject ring, Value key, Value value, IOperation at)
    {
        if (EmptiesSlot(at, value) && !LooksBeside(at.Syntax))
            return false;
        if (ring.Owner is { } owner && (Contracts.FillFields.RingEndsOf(owner.Symbol)?.IsAskedBefore(at.Syntax) == true || IsRoomAtTail(ring, owner.Symbol, key, at)))
            return true;
        if (key is not TermValue { Kind: TermKind.Operator, Data: BinaryOperatorKind.Remainder or BinaryOperatorKind.And } wrapped || wrapped[0] is not TermValue { Kind: TermKind.Add } end)
            return false;

        // Or where it has just emptied a slot.
        var isAsked = ring.Keyed.Any(k => k.Item is ConstantValue { IsNull: true }) || IsAskedBefore(end, at.Syntax);
        if (end[0] is not ConstantValue && end[1] is not ConstantValue)
            end.Visit(part => isAsked |= part is UnknownValue or TermValue { Kind: TermKind.Member } && S.Facts.Keys.Any(fact => fact.Contains(other => other.Equals(part))));
        return isAsked;
    }

    /// <summary><c>if (_count == _ring.Length) return; _ring[_tail] = …</c>, with a number that nothing but an emptied slot has lowered since.</summary>
    private bool IsRoomAtTail(ContainerObject ring, ISymbol array, Value key, IOperation at) =>
        !key.Contains(part => part is TermValue { Kind: TermKind.Add }) && Contracts.FillFields.RingCounterOf(array) is { } counter && FieldQuestions.IsAskedBefore(at.Syntax, counter) &&
        (NowIn(counter) is not TermValue { Kind: TermKind.Subtract } || ring.Keyed.Any(k => k.Item is ConstantValue { IsNull: true }));

    /// <summary>The index raises the counter, or another member made room: what was asked of the counter is forgotten by now, but nothing here has moved the ring.</summary>
    private static bool IsAskedBefore(TermValue end, SyntaxNode at) =>
        end[0] is TermValue { Kind: TermKind.Member } && end[1] is TermValue { Kind: TermKind.Member, Data: ISymbol { Field: not null } counter } && FieldQuestions.IsAskedBefore(at, counter);

    /// <summary><c>_ring[_head++ &amp; 63] = null</c>: what no array needs where nothing was stored.</summary>
    private static bool EmptiesSlot(IOperation at, Value value) => value is ConstantValue { IsNull: true } && at is IAssignmentOperation { Target: IArrayElementReferenceOperation };

    /// <summary>The member does something else with the array whose slot it writes: it may have taken out first what stood there.</summary>
    private static bool LooksBeside(SyntaxNode write) =>
        write is not AssignmentExpressionSyntax { Left: ElementAccessExpressionSyntax slot } || MemberNames.WrittenIn(slot.Expression) is not { } array ||
        write.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.DescendantNodes().OfType<IdentifierNameSyntax>()
            .Any(name => name.Identifier.ValueText == array && !slot.Expression.Span.Contains(name.Span) && name.Qualified.Parent is not MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Length" }) != false;

    /// <summary>
    /// The ring whose slots in use the loop comes to, all of them: <c>for (var i = 0; i &lt; _count; i++) Report(_ring[(_head + i) % _ring.Length]);</c>.
    /// </summary>
    private Value? RingWithin(Value index, Value end, IOperation at) =>
        end is ConstantValue or TermValue { Kind: TermKind.Size } ? null : RunningRing(index) is { } running ? IsUsedIn(running.Symbol, end) ? running.Ring : null : RingIn(index, at, (ring, _) => IsUsedIn(ring, end));

    /// <summary>The same from the one end to the other, <c>for (var i = _head; i &lt; _tail; i++) Report(_ring[i % _ring.Length]);</c>.</summary>
    private Value? RingBetween(Value index, Value end, IOperation at)
    {
        return end is ConstantValue or TermValue { Kind: TermKind.Size } ? null : RunningRing(index) is { } running ? IsTailOf(running.Symbol) ? running.Ring : null
            : RingIn(index, at, (ring, isByHead) => !isByHead && IsTailOf(ring) && index.Equals(NowIn(Contracts.FillFields.RingEndsOf(ring)!.Head)));

        bool IsTailOf(ISymbol ring) => Contracts.FillFields.RingEndsOf(ring) is { } ends && end.Equals(NowIn(ends.Tail));
    }

    /// <summary><c>i = (i + 1) % _ring.Length</c> counts on as <c>i++</c> does.</summary>
    private Value Unwound(Value index)
    {
        if (index is not TermValue { Kind: TermKind.Operator, Data: BinaryOperatorKind.Remainder or BinaryOperatorKind.And } wrapped || wrapped[0] is not TermValue { Kind: TermKind.NextIndex } next || RunningRing(next) is null)
            return index;
        S.Rewrite(value => value.Equals(wrapped) ? next : null);
        return next;
    }

    private (Value Ring, ISymbol Symbol)? RunningRing(Value index) =>
        index is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int id } && S.Object(id) is IterationObject { Base: { } all } && S.Object<ContainerObject>(all)?.Owner?.Symbol is { } symbol ? (all, symbol) : null;

    /// <summary>The ring of which the loop takes the slots one after the other, by its index or by the head that it moves on.</summary>
    private Value? RingIn(Value index, IOperation at, Func<ISymbol, bool, bool> isMeant)
    {
        if (!IsLoopCondition(at) || IndexVariable(index, at) is not { Owner: ILocalSymbol { Name: var counter } } || at.Syntax.Parent is not { } loop)
            return null;
        var model = Context.Graphs.ModelOf(loop.SyntaxTree);
        foreach (var slot in loop.DescendantNodes().OfType<ElementAccessExpressionSyntax>())
        {
            if (slot.ArgumentList.Arguments is not [{ Expression: var place }])
                continue;
            var isByHead = IsMovedOn(place, loop);
            if ((isByHead || GoesRound(place, counter, loop)) && model.GetOperation(slot.Expression)?.Stored is { Instance: IInstanceReferenceOperation } field && isMeant(field.Member, isByHead))
                return Evaluate(field);
        }

        return null;
    }

    /// <summary>So many slots of the ring are in use: the counter says, or how far the tail is from the head.</summary>
    private bool IsUsedIn(ISymbol ring, Value count) =>
        count is TermValue { Kind: TermKind.Subtract } distance && Contracts.FillFields.RingEndsOf(ring) is { } ends
            ? distance[0].Equals(NowIn(ends.Tail)) && distance[1].Equals(NowIn(ends.Head))
            : Contracts.FillFields.RingCounterOf(ring) is { } counter && count.Equals(NowIn(counter));

    private Value NowIn(ISymbol member) => S.Get(Variable.Of(Value.This, member)) ?? AsFound(Value.This, member);

    /// <summary><c>(_head + i) % _ring.Length</c>, or the index itself where it begins again at the end of the ring.</summary>
    private static bool GoesRound(ExpressionSyntax place, string counter, SyntaxNode loop)
    {
        if (MemberNames.WrittenIn(place) == counter)
            return Writes.In(loop, counter).Any(step => step.Node is AssignmentExpressionSyntax moved && CounterSteps.Wraps(moved));
        var made = place.Meant;
        return CounterSteps.IsWrapped(made) && made.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == counter);
    }

    /// <summary><c>_head = (_head + 1) % _ring.Length</c> in each round, after the slot was taken.</summary>
    private static bool IsMovedOn(ExpressionSyntax place, SyntaxNode loop) =>
        MemberNames.WrittenIn(place) is { } head && Writes.In(loop, head).ToArray() is [{ Node: AssignmentExpressionSyntax step }] && CounterSteps.Wraps(step) && place.SpanStart < step.SpanStart;

    /// <summary>Where the loop takes the slots by the head of the ring, that stands where the loop does.</summary>
    private Value? AtHead(Value? isThere, Value ring, IOperation at)
    {
        if (isThere is null || S.IsDead || S.Object<ContainerObject>(ring)?.Owner?.Symbol is not { } symbol || at.Syntax.Parent is not { } loop)
            return isThere;
        var head = loop.DescendantNodes().OfType<ElementAccessExpressionSyntax>().Where(slot => MemberNames.WrittenIn(slot.Expression) == symbol.Name)
            .Select(slot => slot.ArgumentList.Arguments[0].Expression).FirstOrDefault(place => IsMovedOn(place, loop));
        if (head is not null && symbol.ContainingType.GetMembers(MemberNames.WrittenIn(head)!).FirstOrDefault() is { } field)
            S.Set(Variable.Of(Value.This, field), isThere.Equals(Value.True) ? new TermValue(TermKind.Index, Ids.Of(Frame, at.Syntax, "iteration")) : Unknown(at, "head"));
        return isThere;
    }

    /// <summary>Where a loop over the ring stands, <c>(_head + i) % _ring.Length</c>, as the index that it counts.</summary>
    private Value InRing(Value collection, Value key)
    {
        if (key is not TermValue { Kind: TermKind.Operator, Data: BinaryOperatorKind.Remainder or BinaryOperatorKind.And } wrapped || S.Object<ContainerObject>(collection) is not { Owner: not null })
            return key;
        var place = wrapped[0];
        if (place is TermValue { Kind: TermKind.Add } sum)
            place = sum[0] is TermValue { Kind: TermKind.Index } ? sum[0] : sum[1];
        return place is TermValue { Kind: TermKind.Index, Data: int id } && S.Object(id) is IterationObject around && RunsOver(around, collection) ? place : key;
    }
}
