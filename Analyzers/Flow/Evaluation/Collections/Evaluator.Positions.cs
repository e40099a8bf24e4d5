using System;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What a loop that counts asks of its index: whether this element is the first, <c>i > 0</c>, or the last, <c>i + 1 &lt; pages.Count</c>.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The answer where it depends on how many elements come before this one, or after it; null where more is asked than is known.</summary>
    private Value? ComparePosition(BinaryOperatorKind kind, Value left, Value right, IOperation at)
    {
        if (IsLoopCondition(at))
            return null;
        if (LeftOf(left) is var (counted, more) && right is ConstantValue { Content: long least })
            return Compare(counted, kind, least + more, isBefore: false);
        if (PositionOf(left) is not var (iteration, offset))
            return PositionOf(right) is not null && Comparisons.Mirrored(kind) is { } mirrored ? ComparePosition(mirrored, right, left, at) : null;
        if (iteration.Id == Ids.Of(Frame, at.Syntax, "iteration") || iteration is { IsPart: true } or { IsFromPast: true } or { Width: not null } or { Copies: not 0 } || WasTakenOut(iteration))
            return null;
        return (iteration.From is { } from && Behind(from, right) is { } number ? Compare(iteration, kind, number - offset, isBefore: !iteration.IsDown) : null)
            ?? (BehindEnd(iteration, right) is { } behind && Comparisons.Mirrored(kind) is { } fromEnd ? Compare(iteration, fromEnd, offset - behind - 1, isBefore: iteration.IsDown) : null);

        // How the number of elements on that side of this one compares.
        Value? Compare(IterationObject iteration, BinaryOperatorKind comparison, long count, bool isBefore) => comparison switch
        {
            BinaryOperatorKind.GreaterThanOrEqual => HasBeside(iteration, count, isBefore),
            BinaryOperatorKind.GreaterThan => HasBeside(iteration, count + 1, isBefore),
            BinaryOperatorKind.LessThan => Negated(HasBeside(iteration, count, isBefore)),
            BinaryOperatorKind.LessThanOrEqual => Negated(HasBeside(iteration, count + 1, isBefore)),
            BinaryOperatorKind.Equals when count <= 0 => count < 0 ? Value.False : Negated(HasBeside(iteration, 1, isBefore)),
            BinaryOperatorKind.NotEquals when count <= 0 => count < 0 ? Value.True : HasBeside(iteration, 1, isBefore),
            _ => null,
        };

        static Value? Negated(Value? answer) => answer is null ? null : Not(answer);
    }

    /// <summary>There are at least so many elements before this one, or after it; null where that is not known.</summary>
    private Value? HasBeside(IterationObject iteration, long least, bool isBefore)
    {
        var source = Underlying(iteration.Source);
        if (least <= 0)
            return Value.True;
        if (S.Object<ContainerObject>(source) is { Acquires: null } exact && IteratesExactly(exact) && !iteration.HasGroups)
            return Value.Boolean((isBefore ? iteration.Position - 1 : exact.AllItems.Count() - iteration.Position) >= least);
        if (isBefore)
            return iteration.IsFirst is not { } isFirst ? null : isFirst ? Value.False : least == 1 ? Value.True : null;
        if (least > 1)
            return iteration.HasNext == false ? Value.False : null;
        if (iteration.HasNext is not { } hasNext)
        {
            hasNext = CanGoOn(iteration, source) && (iteration.ToCome.Any(IsSingle) || _choices.Either());
            S.Put(iteration with { HasNext = hasNext });
            if (!hasNext && iteration.HasGroups && S.Object<ContainerObject>(source) is { } container)
                ForgetToCome(iteration, container);
        }

        return Value.Boolean(hasNext);
    }

    /// <summary>The loop that the number is a position in, and how far it is from the index.</summary>
    private (IterationObject Iteration, long Offset)? PositionOf(Value value)
    {
        var (index, offset) = value switch
        {
            TermValue { Kind: TermKind.Add } sum when sum[1] is ConstantValue { Content: long added } => (sum[0], added),
            TermValue { Kind: TermKind.Subtract } difference when difference[1] is ConstantValue { Content: long taken } => (difference[0], -taken),

            // Once the loop's own variable has it, the loop is about to go on; the counter of a `foreach` only counts.
            TermValue { Kind: TermKind.NextIndex, Data: int id, Arguments.Length: 0 } when new TermValue(TermKind.Index, id) is var stands && (S.Variables.Values.Any(v => v.Equals(stands) || v.Contains(part => part.Equals(FromEnd(id)))) || S.Object(id) is IterationObject { Base: null }) => (stands, 1),
            _ => (value, 0L),
        };
        return index is TermValue { Kind: TermKind.Index, Data: int running } && S.Object(running) is IterationObject iteration ? (iteration, offset) : null;
    }

    /// <summary>How far the number lies behind where the loop ends; null where it is not known to be so far from there.</summary>
    private long? BehindEnd(IterationObject iteration, Value number) =>
        (iteration.To is ConstantValue ? Behind(iteration.To, number) : null) ??
        Behind(number, value => iteration.To is { } to ? value.Equals(to) : IsSizeOf(value, iteration.Base ?? Underlying(iteration.Source)) || IsLengthOf(value, Underlying(iteration.Source))) ??
        (iteration.To is TermValue { Kind: TermKind.Add } past && past[1] is ConstantValue { Content: long added } ? Behind(number, past[0].Equals) - added : null);

    /// <summary>The code asks something of which nothing else is known for its size.</summary>
    private static bool IsLengthOf(Value value, Value source) =>
        value is TermValue { Data: IPropertySymbol { Name: "Count" or "Length" }, Subject: { } subject } && subject.Equals(source);

    private static long? Behind(Value from, Value number) =>
        from is ConstantValue { Content: long first } && number is ConstantValue { Content: long other } ? other - first : Behind(number, from.Equals);

    private static long? Behind(Value number, Func<Value, bool> isMeant) => number switch
    {
        _ when isMeant(number) => 0,
        TermValue { Kind: TermKind.Subtract } before when before[1] is ConstantValue { Content: long taken } && isMeant(before[0]) => -taken,
        TermValue { Kind: TermKind.Add } behind when behind[1] is ConstantValue { Content: long added } && isMeant(behind[0]) => added,
        _ => null,
    };
}
