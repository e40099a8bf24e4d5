using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Decides conditions from what a state knows, and narrows states to those in which a condition holds.</summary>
internal static partial class Assumptions
{
    /// <summary>The condition's outcome where the state determines it.</summary>
    public static bool? Decide(State state, Value condition)
    {
        switch (condition)
        {
            case ConstantValue { Content: bool known }:
                return known;
            case TermValue { Kind: TermKind.Not } not:
                return !Decide(state, not[0]);
            case TermValue { Kind: TermKind.And } and:
                var (a, b) = (Decide(state, and[0]), Decide(state, and[1]));
                return a == false || b == false ? false : a == true && b == true ? true : state.FactOf(condition).Truth;
            case TermValue { Kind: TermKind.Or } or:
                var (c, d) = (Decide(state, or[0]), Decide(state, or[1]));
                return c == true || d == true ? true : c == false && d == false ? false : state.FactOf(condition).Truth;
            case TermValue { Kind: TermKind.ExclusiveOr } xor:
                return Decide(state, xor[0]) is { } e && Decide(state, xor[1]) is { } f ? e != f : state.FactOf(condition).Truth;
            case TermValue { Kind: TermKind.IsNull } isNull:
                return DecideNull(state, isNull[0]);
            case TermValue { Kind: TermKind.IsType } isType:
                return state.FactOf(isType[0]).IsNull == true || isType[0] is ConstantValue { IsNull: true }
                    ? false
                    : state.FactOf(condition).Truth;
            case TermValue { Kind: TermKind.Equal } equal:
                return DecideEqual(state, equal[0], equal[1]) ?? state.FactOf(condition).Truth;
            case TermValue { Kind: TermKind.Less } less:
                return DecideLess(state, less[0], less[1]) ?? state.FactOf(condition).Truth;
            case TermValue { Kind: TermKind.IsBlank } blank:
                return DecideBlank(state, blank);
            default:
                return state.FactOf(condition).Truth;
        }
    }

    /// <summary>The states, none to two, in which the condition has the outcome. The given state is used up.</summary>
    public static IEnumerable<State> Assume(State state, Value condition, bool outcome)
    {
        if (Decide(state, condition) is { } known)
        {
            if (known == outcome)
                yield return state;
            yield break;
        }

        switch (condition)
        {
            case TermValue { Kind: TermKind.Not } not:
                foreach (var result in Assume(state, not[0], !outcome))
                    yield return result;
                yield break;
            case TermValue { Kind: TermKind.And or TermKind.Or } both:
                // a && b holds when both do; it fails when a fails, or when a holds and b fails. Or is its mirror.
                var all = both.Kind == TermKind.And;
                if (outcome != all)
                {
                    foreach (var result in Assume(state.Clone(), both[0], !all))
                        yield return result;
                }

                foreach (var first in Assume(state, both[0], all))
                {
                    foreach (var result in Assume(first, both[1], outcome))
                        yield return result;
                }

                yield break;
            case TermValue { Kind: TermKind.ExclusiveOr } xor:
                foreach (var left in new[] { true, false })
                {
                    foreach (var first in Assume(state.Clone(), xor[0], left))
                    {
                        foreach (var result in Assume(first, xor[1], left != outcome))
                            yield return result;
                    }
                }

                yield break;
            case TermValue { Kind: TermKind.IsMissing } missing:
                state.Learn(missing, outcome);
                WaiveAll(state, outcome ? missing.Arguments : [], []);
                yield return state;
                yield break;
            default:
                var alike = OfEquals(state, condition);
                AssumeOne(state, condition, outcome);
                foreach (var same in alike.Where(same => Decide(state, same) is null))
                    AssumeOne(state, same, outcome);
                if (outcome && condition is TermValue { Kind: TermKind.Equal } found)
                    Unite(state, found);
                if (condition is TermValue { Kind: TermKind.IsType } test && IsCaseWithoutCopy(state, test, outcome))
                    WaiveAll(state, test.Arguments, []);
                yield return state;
                yield break;
        }
    }

    /// <summary>A condition that is not made of others.</summary>
    private static void AssumeOne(State state, Value condition, bool outcome)
    {
        switch (condition)
        {
            case TermValue { Kind: TermKind.IsNull } isNull:
                AssumeNull(state, isNull[0], outcome);
                break;
            case TermValue { Kind: TermKind.IsType } isType:
                if (outcome)
                    AssumeNull(state, isType[0], false);
                if (isType[0].Equals(state.InFlight?.CaughtAs))
                    state.InFlight = state.InFlight!.Tested((ITypeSymbol)isType.Data!, outcome);
                state.Learn(condition, outcome);
                break;
            case TermValue { Kind: TermKind.Equal } equal:
                AssumeEqual(state, equal, outcome);
                break;
            case TermValue { Kind: TermKind.Less } less:
                AssumeLess(state, less, outcome);
                break;
            case TermValue { Kind: TermKind.IsBlank } blank:
                AssumeBlank(state, blank, outcome);
                break;
            default:
                state.Learn(condition, outcome);
                if (outcome && condition is TermValue { Data: IMethodSymbol { Name: "StartsWith" or "EndsWith" } } found)
                    LearnFound(state, found);
                else if (outcome)
                    LearnNotEmpty(state, condition);
                break;
        }
    }

    /// <summary>Whether a value has nothing to do with copies: a number, a condition, a member of something unknown.</summary>
    public static bool IsPlain(Value value) => value switch
    {
        UnknownValue or ConstantValue => true,
        TermValue
        {
            Kind: TermKind.This or TermKind.Not or TermKind.And or TermKind.Or or TermKind.ExclusiveOr or TermKind.Equal or TermKind.Less or TermKind.IsNull
                or TermKind.IsBlank or TermKind.IsType or TermKind.Add or TermKind.Subtract or TermKind.Multiply or TermKind.Operator or TermKind.Unsigned or TermKind.Default or TermKind.Member or TermKind.Derived
        } term => term.Arguments.All(IsPlain),
        _ => false,
    };

    /// <summary>The value is true or false, never null, whatever its type.</summary>
    public static bool IsCondition(Value value) => value switch
    {
        TermValue { Kind: TermKind.Not or TermKind.And or TermKind.Or or TermKind.ExclusiveOr or TermKind.Equal or TermKind.Less or TermKind.IsNull or TermKind.IsMissing or TermKind.IsBlank or TermKind.IsType } => true,
        TermValue { Kind: TermKind.Member, Data: IPropertySymbol { Type.SpecialType: SpecialType.System_Boolean } or IFieldSymbol { Type.SpecialType: SpecialType.System_Boolean } } => true,
        _ => false,
    };

    private static bool IsAlwaysThere(ITypeSymbol type) => type.IsValueType && type.OriginalDefinition.SpecialType != SpecialType.System_Nullable_T;

    public static bool? DecideNull(State state, Value value)
    {
        if (IsCondition(value))
            return false;
        switch (value)
        {
            case ConstantValue constant:
                return constant.IsNull;
            case AmountValue or TermValue { Kind: TermKind.Default or TermKind.Unsigned }:
                return false;
            case TermValue { Kind: TermKind.Member, Data: IPropertySymbol { Type: var type } } when IsAlwaysThere(type):
                return false;
            case TermValue { Kind: TermKind.Member, Data: IFieldSymbol { Type: var type } } when IsAlwaysThere(type):
                return false;
            case TermValue when SingletonIn(value) is not null:
                return false;
            case ReferenceValue reference:
                return state.Object(reference.Id) is { IsNotNull: true } ? false : state.FactOf(value).IsNull;
            case TermValue { Kind: TermKind.Tuple or TermKind.Task } when state.FactOf(value) is { MayBeNull: true } known:
                return known.IsNull;
            case TermValue { Kind: TermKind.Tuple or TermKind.Task or TermKind.Closure or TermKind.This or TermKind.Slice or TermKind.Enumerator or TermKind.Node
                or TermKind.Projection or TermKind.Iterator or TermKind.Several or TermKind.Add or TermKind.Subtract or TermKind.Size }:
                return false;
            default:
                // A flag that is neither true nor false is null.
                var fact = state.FactOf(value);
                return fact.IsNull ?? (fact.Excluded.Contains(Value.True) && fact.Excluded.Contains(Value.False) ? true : null);
        }
    }

    private static bool? DecideEqual(State state, Value left, Value right)
    {
        if (left.Equals(right) && left is not AmountValue { Faults: not 0 })
            return true;
        if (left is ConstantValue && right is ConstantValue)
            return false;

        if (Steps(left, right) is { } steps)
            return steps == 0;

        // Two objects that were made apart are not the same one, nor are the tasks that bring them.
        if (left is TermValue { Kind: TermKind.Task } task && right is TermValue { Kind: TermKind.Task } later)
            return task[0] is ReferenceValue result && later[0] is ReferenceValue awaited && AreMadeApart(state, result, awaited) ? false : null;
        if (left is ReferenceValue one && right is ReferenceValue other && AreApart(state.Object(one.Id), state.Object(other.Id)))
            return false;
        if (left is TermValue { Kind: TermKind.Tuple } row && right is TermValue { Kind: TermKind.Tuple } another &&
            row.Arguments.Zip(another.Arguments, (a, b) => a is ReferenceValue held && b is ReferenceValue compared && AreMadeApart(state, held, compared) && AreApart(state.Object(held.Id), state.Object(compared.Id))).Contains(true))
        {
            return false;
        }

        if (SingletonIn(left) is { } first && SingletonIn(right) is { } second && Evaluator.IsComparedByReference(first) && Evaluator.IsComparedByReference(second))
            return false;
        var (a, b) = (Bounds(state, left), Bounds(state, right));
        if (a.Minimum > b.Maximum || b.Minimum > a.Maximum)
            return false;
        if (a.Minimum == a.Maximum && b == a)
            return true;
        if (right is ConstantValue)
        {
            var fact = state.FactOf(left);
            if (fact.Exactly is { } exactly)
                return exactly.Equals(right);
            if (IsExcluded(state, left, (ConstantValue)right))
                return false;

            // A flag that is there, and not the one, is the other.
            if (right is ConstantValue { Content: bool flag })
                return fact.IsNull == false && fact.Excluded.Contains(Value.Boolean(!flag)) ? true : null;
            return right is ConstantValue { Content: long bits } ? DecideBits(state, left, bits) : IsOnMark(state, left, (ConstantValue)right);
        }

        if (AreToldEqual(state.FactOf(left), state.FactOf(right)) is { } areEqual)
            return areEqual;
        var below = IsBelow(state, left, right) ?? IsBelowByDifference(state, left, right) ?? IsBelowAsMoved(state, left, right);
        var above = IsBelow(state, right, left) ?? IsBelowByDifference(state, right, left) ?? IsBelowAsMoved(state, right, left);
        return below == true || above == true ? false : below == false && above == false ? true : null;
    }

    private static bool AreApart(AbstractObject? left, AbstractObject? right) =>
        left is { IsMany: false } && right is { IsMany: false } && (left.IsNotNull || right.IsNotNull) &&
        !(left is CopyObject { IsBorrowed: true } && right is CopyObject { IsBorrowed: true });

    private static bool AreMadeApart(State state, ReferenceValue left, ReferenceValue right) =>
        left.Id != right.Id &&
        state.Object(left.Id) is CopyObject { IsMany: false, IsBorrowed: false } && state.Object(right.Id) is CopyObject { IsMany: false, IsBorrowed: false };

    private static bool? AreEqual(State state, Value left, Value right) =>
        state.FactOf(new TermValue(TermKind.Equal, null, left, right)).Truth ?? state.FactOf(new TermValue(TermKind.Equal, null, right, left)).Truth;

    private static void AssumeNull(State state, Value value, bool isNull)
    {
        if (value is ReferenceValue reference && state.Object(reference.Id) is { IsMany: false } item)
        {
            if (isNull)
                BecomeNull(state, reference);
            else
                state.Put(item with { IsNotNull = true });
            return;
        }

        if (isNull && value is UnknownValue or TermValue { Kind: TermKind.Tuple or TermKind.Task })
        {
            state.Rewrite(v => v.Equals(value) ? Value.Null : null);
            value.Visit(part =>
            {
                if (part is ReferenceValue inside)
                    BecomeNull(state, inside);
            });
        }
        else
            state.Learn(value, state.FactOf(value) with { IsNull = isNull });
        if (!isNull)
            LearnNotEmpty(state, value);
    }

    /// <summary>A null copy has no bytes: nothing is owed. A collection that is null holds none.</summary>
    private static void BecomeNull(State state, ReferenceValue reference)
    {
        if (state.Object(reference.Id) is ContainerObject missing)
            WaiveAll(state, missing.AllItems.ToArray(), new HashSet<int>());
        else if (state.Object(reference.Id) is InstanceObject { IsHolder: true })
            WaiveAll(state, [reference], new HashSet<int>());
        Recency.Remove(state, reference.Id);
        state.Rewrite(value => value switch
        {
            ReferenceValue other when other.Id == reference.Id => Value.Null,
            AmountValue amount when amount.Terms.Any(t => t.Copy == reference.Id) =>
                amount.Map(t => t.Copy == reference.Id ? null : t),
            _ => null,
        });
    }

    private static void AssumeEqual(State state, TermValue equal, bool outcome)
    {
        var (left, right) = (equal[0], equal[1]);
        if (right is ConstantValue { Content: long number })
        {
            if (outcome)
                Narrow(state, left, number, number);
            else if (Bounds(state, left) is var bounds && (bounds.Minimum == number || (number == 0 && left is TermValue { Kind: TermKind.Size })))
                Narrow(state, left, number + 1, bounds.Maximum);
            else if (bounds.Maximum == number)
                Narrow(state, left, bounds.Minimum, number - 1);
        }

        if (outcome && right is ConstantValue { Content: "" })
            BecomeEmpty(state, left);

        // Copies that were made apart are equal only where there is none.
        if (outcome && left is ReferenceValue one && right is ReferenceValue other && AreMadeApart(state, one, other))
        {
            BecomeNull(state, one);
            BecomeNull(state, other);
            return;
        }

        // `page == Page.Empty`: what a type keeps for good nobody has copied.
        if (outcome && equal.Arguments.Any(side => state.Object<CopyObject>(side) is { IsBorrowed: true, Site.Symbol: IFieldSymbol { IsStatic: true, IsReadOnly: true } or IPropertySymbol { IsStatic: true, SetMethod: null } }))
            WaiveAll(state, equal.Arguments.Where(side => state.Object<CopyObject>(side) is { IsBorrowed: false, IsMany: false }), []);

        if (right is ConstantValue constant)
        {
            var fact = state.FactOf(left);
            state.Learn(left, outcome
                ? fact with { Exactly = constant, IsNull = constant.IsNull }
                : fact.Excluding(constant));
        }
        else
        {
            if (outcome)
            {
                LearnNoMore(state, left, right);
                LearnNoMore(state, right, left);
            }

            state.Learn(equal, outcome);
        }
    }

    private static void Narrow(State state, Value value, long minimum, long maximum)
    {
        if (value is ConstantValue)
            return;
        state.Learn(value, state.FactOf(value) with { Minimum = minimum, Maximum = maximum });
        if (maximum <= 0)
        {
            NarrowOthersBeside(state, value);
            foreach (var array in state.Objects.Values.OfType<ContainerObject>().Where(c => value.Equals(c.Filled) || value.Equals(c.Length) || value.Equals(c.Count)).ToArray())
                BecomeEmpty(state, new ReferenceValue(array.Id));
        }

        switch (value)
        {
            case TermValue { Kind: TermKind.Member } length when TextMeasuredBy(length) is { } text and not ReferenceValue:
                LearnLength(state, text, minimum, maximum);
                break;
            case TermValue { Kind: TermKind.Add } sum when maximum <= 0 && sum.Arguments.All(part => part is not ConstantValue && Bounds(state, part).Minimum >= 0):
                foreach (var part in sum.Arguments)
                    Narrow(state, part, 0, 0);
                break;
            case TermValue { Data: IMethodSymbol { ContainingType.Name: "Math", Name: var function } } computed:
                NarrowArguments(state, function, computed, minimum, maximum);
                break;
            case TermValue { Data: IMethodSymbol { Name: "IndexOf" or "LastIndexOf" } } position when minimum >= 0:
                LearnFound(state, position);
                break;
            case TermValue { Data: EntriesOfAll } counts when maximum <= 0:
                foreach (var counted in counts.Arguments)
                    BecomeEmpty(state, counted);
                break;
            case TermValue { Kind: TermKind.Size } size:
                if (state.Object<ContainerObject>(size[0]) is { } sized && !Equals(size.Data, sized.Version))
                {
                    // Counted before something was added: only what it came with is not there.
                    if (maximum <= 0)
                        WaiveAll(state, sized.AllItems.Where(i => state.Object<CopyObject>(i) is { IsMany: true, Site.IsElement: true }).ToArray(), new HashSet<int>());
                    break;
                }

                if (maximum <= 0)
                    BecomeEmpty(state, size[0]);
                else if (minimum >= 1 && state.Object<ContainerObject>(size[0]) is { } container)
                    state.Put(container with { IsEmpty = false });
                if (minimum == 1 && maximum == 1)
                    BecomeSingle(state, size[0]);
                break;
            case AmountValue { TellsEmpty: true } amount when maximum <= 0 && amount.Terms.All(t => !t.IsPart):
                foreach (var term in amount.Terms.Where(t => state.Object(t.Copy) is not CopyObject changed || changed.Version <= t.Version))
                    Waive(state, term.Copy, term.Portion);
                break;
            case AmountValue { TellsEmpty: true } amount when maximum <= 0:
                foreach (var term in amount.Terms.Where(t => !t.IsPart || t.Range is not null))
                    WaiveRange(state, term);
                if (amount.Terms.All(t => !t.IsPart || t.Range is not null))
                    state.Rewrite(v => v.Equals(amount) ? Value.Zero : null);
                break;
        }
    }

    /// <summary>The number of bytes in a range of a copy's entries is zero.</summary>
    private static void WaiveRange(State state, AmountTerm term)
    {
        if (state.Object(term.Copy) is not CopyObject copy)
            return;
        var isComplete = true;
        if (term.Range is { } range)
            state.Put(copy = copy.WithCounted(term.Portion, range, out isComplete));
        if (isComplete)
            state.Put(copy.With(term.Portion, s => (s & PortionStates.Pending) == 0 ? s : copy.IsPartlyReported ? PortionStates.ReportedAsNumber : s & ~PortionStates.Pending));
    }
}
