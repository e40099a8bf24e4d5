using System;
using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Values that were found to be equal, <c>if (first != second) return;</c>: what is known of the one, and learned later, is so of the other.</summary>
internal static partial class Assumptions
{
    /// <summary>The condition under the other names of its values.</summary>
    private static List<Value> OfEquals(State state, Value condition)
    {
        var alike = new List<Value>();
        foreach (var fact in state.Facts)
        {
            if (fact.Value.Truth != true || fact.Key is not TermValue { Kind: TermKind.Equal } equal || !IsEquality(equal))
                continue;
            if ((Renamed(condition, equal[0], equal[1]) ?? Renamed(condition, equal[1], equal[0])) is { } same)
                alike.Add(same);
        }

        return alike;
    }

    /// <summary>Whether two values are equal where it is known which constants they are, or are not.</summary>
    private static bool? AreToldEqual(Fact one, Fact other) =>
        one.Exactly is { } exactly && other.Exactly is { } known ? exactly.Equals(known)
        : (one.IsNull is { } isNull && other.IsNull == !isNull) || (one.Exactly is { } first && other.Excluded.Contains(first)) || (other.Exactly is { } second && one.Excluded.Contains(second)) ? false
        : null;

    /// <summary>What was known of either value before they were found to be equal.</summary>
    private static void Unite(State state, TermValue equal)
    {
        var (one, other) = (equal[0], equal[1]);
        LearnCount(state, one, other);
        LearnCount(state, other, one);
        if (!IsEquality(equal))
            return;
        foreach (var known in state.Facts.ToArray())
        {
            foreach (var (from, to) in new[] { (one, other), (other, one) })
            {
                if (Renamed(known.Key, from, to) is not { } same)
                    continue;
                var fact = state.FactOf(same);
                state.Learn(same, fact with
                {
                    Truth = fact.Truth ?? known.Value.Truth, IsNull = fact.IsNull ?? known.Value.IsNull, Exactly = fact.Exactly ?? known.Value.Exactly,
                    Minimum = Math.Max(fact.Minimum, known.Value.Minimum), Maximum = Math.Min(fact.Maximum, known.Value.Maximum),
                    Excluded = known.Value.Excluded.Aggregate(fact, (all, constant) => all.Excluding(constant)).Excluded,
                });
            }
        }
    }

    /// <summary>A collection was found to have as many elements as something else counts: <c>if (batches.Count != ids.Length) return;</c></summary>
    private static void LearnCount(State state, Value size, Value count)
    {
        if (size is TermValue { Kind: TermKind.Size } && IsName(count) && state.Object<ContainerObject>(((TermValue)size)[0]) is { Count: null, IsExact: false } container && Equals(((TermValue)size).Data, container.Version))
            state.Put(container with { Count = count });
    }

    /// <summary>The value with another name for a part of it; null where it has no such part.</summary>
    private static Value? Renamed(Value value, Value from, Value to)
    {
        if (!value.Contains(from.Equals) || to.Contains(from.Equals))
            return null;
        var renamed = value.Rewrite(part => part.Equals(from) ? to : null);
        return renamed is not TermValue term ? renamed
            : term.IsTooDeep ? null
            : term.Kind != TermKind.Equal || term[1] is ConstantValue ? term
            : term[0].Equals(term[1]) ? null
            : EqualTerm(term[0], term[1]);
    }

    /// <summary>The type of a static member that its declaration makes an object for, for good: <c>static readonly Status Busy = new();</c> Null of any other value.</summary>
    private static ITypeSymbol? SingletonIn(Value value) =>
        value is TermValue { Kind: TermKind.Member, Arguments.IsEmpty: true, Data: ISymbol member and (IFieldSymbol { IsReadOnly: true } or IPropertySymbol { SetMethod: null }) } &&
        member.HeldType() is { TypeKind: TypeKind.Class } type && Evaluator.InitializerOf(member, default) is BaseObjectCreationExpressionSyntax ? type : null;

    /// <summary>Whichever is named first, it is one condition.</summary>
    public static TermValue EqualTerm(Value left, Value right) =>
        left is ConstantValue || (right is not ConstantValue && right.GetHashCode() < left.GetHashCode())
            ? new TermValue(TermKind.Equal, null, right, left)
            : new TermValue(TermKind.Equal, null, left, right);

    /// <summary>Of two values that have a name: what is computed anew would make ever more of what is known.</summary>
    private static bool IsEquality(TermValue condition) => condition.Kind == TermKind.Equal && condition.Arguments.Any(IsName) && condition.Arguments.All(value => IsName(value) || value is TermValue { Kind: TermKind.Size });

    private static bool IsName(Value value) => value is UnknownValue || (value is TermValue { Kind: TermKind.Member } && IsPlain(value));
}
