using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>The bits of a value: tests under different masks say of each other what they can.</summary>
internal static partial class Assumptions
{
    /// <summary>Whether <c>value &amp; mask</c>, or a value itself, is the constant, by what other tests have told of its bits.</summary>
    private static bool? DecideBits(State state, Value left, long asked)
    {
        var (value, mask) = Masked(left);
        if (asked == 0 && AskedOtherwise(left) is { } same && state.FactOf(same) is var told && (told.Exactly is not null || told.Minimum > 0 || told.Excluded.Contains(Value.Zero)))
            return Value.Zero.Equals(told.Exactly);
        if ((asked & ~mask) != 0 || (asked == 0 && IsShiftedBit(value) && mask == -1))
            return false;
        var (set, clear) = (0L, 0L);
        List<long>? some = null, notAll = null;
        foreach (var fact in state.Facts)
        {
            var (of, tested) = Masked(fact.Key);
            if ((tested == -1 && mask == -1) || !of.Equals(value))
                continue;
            if (fact.Value.Exactly is ConstantValue { Content: long bits })
                (set, clear) = (set | (bits & tested), clear | (~bits & tested));
            else if (fact.Value.Minimum > 0 || fact.Value.Excluded.Contains(Value.Zero))
                (some ??= new()).Add(tested);
            if (fact.Value.Excluded.Length > 0 && fact.Value.Excluded.Contains(new ConstantValue(tested)))
                (notAll ??= new()).Add(tested);
        }

        // The only bit that is left of those of which one is set, or one is not, is that one.
        foreach (var bits in some ?? Enumerable.Empty<long>())
            set |= IsOneBit(bits & ~clear) ? bits & ~clear : 0;
        foreach (var bits in notAll ?? Enumerable.Empty<long>())
            clear |= IsOneBit(bits & ~set) ? bits & ~set : 0;

        if ((clear & asked) != 0 || (set & mask & ~asked) != 0)
            return false;
        if (((set | clear) & mask) == mask)
            return true;
        return (asked == 0 && some?.Any(bits => (bits & ~clear & ~mask) == 0) == true) || (asked == mask && notAll?.Any(bits => (bits & ~set & ~mask) == 0) == true) ? false : null;
    }

    /// <summary><c>n % 4</c> is zero where <c>n &amp; 3</c> is, of a negative number too.</summary>
    private static TermValue? AskedOtherwise(Value value) => value switch
    {
        TermValue { Data: BinaryOperatorKind.Remainder, Arguments: [var number, ConstantValue { Content: long and > 1 and var size }] } when IsOneBit(size) =>
            new TermValue(TermKind.Operator, BinaryOperatorKind.And, number, new ConstantValue(size - 1)),
        TermValue { Data: BinaryOperatorKind.And, Arguments: [var number, ConstantValue { Content: long and > 0 and < long.MaxValue and var mask }] } when IsOneBit(mask + 1) =>
            new TermValue(TermKind.Operator, BinaryOperatorKind.Remainder, number, new ConstantValue(mask + 1)),
        _ => null,
    };

    /// <summary>The value whose bits are looked at, and which of them: all of a value that stands by itself.</summary>
    private static (Value Value, long Mask) Masked(Value value) =>
        value is TermValue { Kind: TermKind.Operator, Data: BinaryOperatorKind.And } masked && masked[1] is ConstantValue { Content: long mask } ? (masked[0], mask) : (value, -1);

    /// <summary><c>1UL &lt;&lt; index</c>: however far, the bit stays.</summary>
    private static bool IsShiftedBit(Value value) => value is TermValue { Kind: TermKind.Operator, Data: BinaryOperatorKind.LeftShift } shifted && shifted[0].Equals(Value.One);

    private static bool IsOneBit(long bits) => bits != 0 && (bits & (bits - 1)) == 0;
}
