using System;
using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Numbers: between which bounds they are, and which is below another.</summary>
internal static partial class Assumptions
{
    /// <summary>Whether a whole number is below another.</summary>
    public static bool? IsLess(State state, Value left, Value right) =>
        Value.OneBelow(right) is { } before ? !IsLess(state, before, left) : Decide(state, new TermValue(TermKind.Less, null, left, right));

    /// <summary>The bounds of a number: those that it has by how it was made, or closer ones that conditions have told.</summary>
    public static (long Minimum, long Maximum) Bounds(State state, Value value)
    {
        if (value is ConstantValue { Content: long number })
            return (number, number);
        var fact = state.FactOf(value);
        var (minimum, maximum) = BoundsAsMade(state, value);
        return WithoutExcluded(state, value, Math.Max(minimum, fact.Minimum), Math.Min(maximum, fact.Maximum));
    }

    private static (long Minimum, long Maximum) BoundsAsMade(State state, Value value)
    {
        switch (value)
        {
            case TermValue { Kind: TermKind.Size } size:
                var container = state.Object<ContainerObject>(size[0]) is { } measured && Equals(size.Data, measured.Version) ? measured : null;
                return (container is null ? long.MinValue : container.IsEmpty == false ? 1 : 0, container?.IsEmpty == true ? 0 : long.MaxValue);
            case TermValue { Kind: TermKind.Add } sum:
                var (one, other) = (Bounds(state, sum[0]), Bounds(state, sum[1]));
                return (Sum(one.Minimum, other.Minimum) ?? long.MinValue, Sum(one.Maximum, other.Maximum) ?? long.MaxValue);
            case TermValue { Kind: TermKind.Subtract } difference:
                return BoundsOfDifference(state, difference[0], difference[1]);
            case TermValue { Kind: TermKind.Multiply or TermKind.Operator or TermKind.Unsigned } computed:
                return BoundsAsComputed(state, computed);
            case TermValue { Kind: TermKind.Member } length when TextMeasuredBy(length) is { } text:
                return LengthOf(state, text);
            case TermValue { Kind: TermKind.Member, Data: IPropertySymbol { ContainingType: { } type } property } when IsSystem(type):
                return FrameworkRanges.Of(property);
            case AmountValue amount when (amount.Faults & AmountFaults.Lowered) == 0 && amount.Terms.All(t => t.Factor > 0):
                return (0, amount.Terms.IsEmpty ? 0 : long.MaxValue);

            // Bytes that are given back by their sign, `Adjust(-bytes)`; where there are none, it is all the same what becomes of them.
            case AmountValue { Faults: AmountFaults.Negated } negated when negated.Terms.All(t => t.Factor < 0):
                return (long.MinValue, -1);
            default:
                return (long.MinValue, long.MaxValue);
        }
    }

    private static (long Minimum, long Maximum) BoundsOfDifference(State state, Value left, Value right)
    {
        var (from, less) = (Bounds(state, left), Bounds(state, right));
        var (minimum, maximum) = (Sum(from.Minimum, -less.Maximum) ?? long.MinValue, Sum(from.Maximum, -less.Minimum) ?? long.MaxValue);
        if (right is ConstantValue)
            return (minimum, maximum);
        var (isAbove, isBelow) = (IsBelow(state, right, left), IsBelow(state, left, right));
        return (
            Math.Max(minimum, isAbove == true ? 1 : isBelow == false ? 0 : long.MinValue),
            Math.Min(maximum, isBelow == true ? -1 : isAbove == false ? 0 : long.MaxValue));
    }

    /// <summary>The sum of two bounds; null where one of them is none, or the sum may be beyond what a number holds.</summary>
    private static long? Sum(long one, long other) =>
        one is > int.MinValue and < int.MaxValue && other is > int.MinValue and < int.MaxValue ? one + other : null;

    /// <summary>The bounds without what they are but for their side of zero; -1, below which no search ends, is kept too.</summary>
    public static (long Minimum, long Maximum) SideOfZero(long minimum, long maximum) =>
        (minimum > 0 ? 1 : minimum is 0 or -1 ? minimum : long.MinValue, maximum < 0 ? -1 : maximum == 0 ? 0 : long.MaxValue);

    /// <summary>How far it is from one number up to another that is counted from the same; null where they are not.</summary>
    private static long? Steps(Value from, Value to)
    {
        if (from is not TermValue { Kind: TermKind.Add or TermKind.Subtract } && to is not TermValue { Kind: TermKind.Add or TermKind.Subtract })
            return null;
        var ((origin, down), (other, up)) = (Value.StepsFrom(from), Value.StepsFrom(to));
        return origin.Equals(other) ? up - down : null;
    }

    private static bool? DecideLess(State state, Value left, Value right)
    {
        if (left.Equals(right))
            return false;
        if (Steps(left, right) is { } steps)
            return steps > 0;
        var (a, b) = (Bounds(state, left), Bounds(state, right));
        if (a.Maximum < b.Minimum)
            return true;
        if (a.Minimum >= b.Maximum && b.Maximum != long.MaxValue)
            return false;
        var (isBelow, isAbove) = (IsBelow(state, left, right), IsBelow(state, right, left));
        if (isAbove == true || AreEqual(state, left, right) == true)
            return false;
        if (isBelow == true || (isAbove == false && AreEqual(state, left, right) == false))
            return true;
        if (left is ConstantValue || right is ConstantValue)
            return IsBelowMark(state, left, right);
        return IsBelowByDifference(state, left, right) ?? IsBelowAsMoved(state, left, right) ?? (IsAtMost(right, left) ? false : null);
    }

    /// <summary>Numbers with a fraction have no bounds here: what they were compared with tells, <c>load &gt;= 0.9</c> of <c>load &gt;= 0.5</c>.</summary>
    private static bool? IsBelowMark(State state, Value left, Value right)
    {
        var (number, mark) = left is ConstantValue constant ? (right, constant) : (left, (ConstantValue)right);
        if (mark.Content is not (double or float or decimal))
            return null;
        foreach (var fact in state.Facts)
        {
            if (fact.Value.Truth is not { } isLess || fact.Key is not TermValue { Kind: TermKind.Less } less || !less.Arguments.Contains(number) ||
                less.Arguments.OfType<ConstantValue>().FirstOrDefault()?.Content is not IComparable other || other.GetType() != mark.Content.GetType())
            {
                continue;
            }

            // The number is on that side of the other mark, or on it where that is not excluded; this mark lies beyond, or is the same.
            var isBelow = less[0].Equals(number) == isLess;
            var order = other.CompareTo(mark.Content);
            if (isBelow ? order < 0 || (order == 0 && (isLess || mark == left || IsExcluded(state, number, mark))) : order > 0 || (order == 0 && (isLess || mark == right || IsExcluded(state, number, mark))))
                return isBelow == (mark == right);
        }

        return null;
    }

    /// <summary>What is known of <c>end - first</c> tells which of them is below the other.</summary>
    private static bool? IsBelowByDifference(State state, Value left, Value right)
    {
        var (up, down) = (state.FactOf(new TermValue(TermKind.Subtract, null, right, left)), state.FactOf(new TermValue(TermKind.Subtract, null, left, right)));
        return up.Minimum > 0 || down.Maximum < 0 ? true : up.Maximum <= 0 || down.Minimum >= 0 ? false : null;
    }

    /// <summary>The smaller of two numbers is not above either, nor the greater one below.</summary>
    private static bool IsAtMost(Value left, Value right) =>
        (left is TermValue { Data: IMethodSymbol { Name: "Min", ContainingType.Name: "Math" } } smaller && smaller.Arguments.Contains(right)) ||
        (right is TermValue { Data: IMethodSymbol { Name: "Max", ContainingType.Name: "Math" } } greater && greater.Arguments.Contains(left));

    /// <summary>What conditions have told of two numbers, or of one of them and the neighbour of the other.</summary>
    private static bool? IsBelow(State state, Value left, Value right)
    {
        if (state.FactOf(new TermValue(TermKind.Less, null, left, right)).Truth is { } told)
            return told;
        if (Value.OneBelow(right) is { } before)
            return !Told(before, left);
        return Value.OneAbove(left) is not { } after ? null : Told(after, right) == true ? true : !Told(right, after);

        bool? Told(Value one, Value other) => state.FactOf(new TermValue(TermKind.Less, null, one, other)).Truth ?? (AreEqual(state, one, other) == true ? false : null);
    }

    private static void AssumeLess(State state, TermValue less, bool outcome)
    {
        var (left, right) = (less[0], less[1]);
        var (a, b) = (Bounds(state, left), Bounds(state, right));
        if (outcome)
        {
            if (b.Maximum != long.MaxValue)
                Narrow(state, left, a.Minimum, Math.Min(a.Maximum, b.Maximum - 1));
            if (a.Minimum != long.MinValue)
                Narrow(state, right, Math.Max(b.Minimum, a.Minimum + 1), b.Maximum);
        }
        else
        {
            if (b.Minimum != long.MinValue)
                Narrow(state, left, Math.Max(a.Minimum, b.Minimum), a.Maximum);
            if (a.Maximum != long.MaxValue)
                Narrow(state, right, b.Minimum, Math.Min(b.Maximum, a.Maximum));
            LearnNoMore(state, right, left);
        }

        state.Learn(less, outcome);
        if (IsName(left) && IsName(right))
            AssumeOrder(state, outcome ? new Order(left, right, IsStrict: true) : new Order(right, left, IsStrict: false));
        else if (left is ConstantValue || right is ConstantValue)
            BoundOthers(state, left is ConstantValue ? right : left);
    }

    /// <summary>Where a copy's bytes are no more than those of one portion, or of some entries, the others have none.</summary>
    private static void LearnNoMore(State state, Value whole, Value part)
    {
        if (whole is not AmountValue { Faults: 0 } all || part is not AmountValue { Faults: 0 } some)
            return;
        var others = AmountValue.Plus(all, some, sign: -1);
        if (others.Terms.All(t => t.Factor > 0 && (!t.IsPart || t.Range is not null)))
        {
            foreach (var term in others.Terms)
                WaiveRange(state, term);
        }
    }
}
