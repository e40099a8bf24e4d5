using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Sets of bits: flags that are set, taken back and asked for.</summary>
internal sealed partial class Evaluator
{
    private Value HasFlag(Value flags, Value flag, IOperation at)
    {
        var common = Arithmetic(BinaryOperatorKind.And, flags, flag, at);
        return flag is ConstantValue { Content: long bits } && bits != 0 && (bits & (bits - 1)) == 0 ? Not(Equality(common, Value.Zero)) : Equality(common, flag);
    }

    /// <summary>What is left under a mask of bits that were set, <c>(seen | bit) &amp; bit</c>, or taken back, <c>(seen &amp; ~bit) &amp; bit</c>; null where that is no simpler.</summary>
    private Value? UnderMask(Value value, Value mask, IOperation at)
    {
        if (value is not TermValue { Kind: TermKind.Operator, Data: BinaryOperatorKind.And or BinaryOperatorKind.Or } made)
            return null;
        var isUnion = made.Data is BinaryOperatorKind.Or;
        if (made[1] is ConstantValue { Content: long bits } && mask is ConstantValue { Content: long asked })
        {
            return isUnion
                ? (asked & ~bits) == 0 ? mask : (asked & bits) == 0 ? Arithmetic(BinaryOperatorKind.And, made[0], mask, at) : null
                : Arithmetic(BinaryOperatorKind.And, made[0], new ConstantValue(bits & asked), at);
        }

        if (isUnion)
            return made[0].Equals(mask) || made[1].Equals(mask) ? mask : null;
        return made[1] is TermValue { Kind: TermKind.Operator, Data: UnaryOperatorKind.BitwiseNegation } others && others[0].Equals(mask) ? Value.Zero : null;
    }

    /// <summary>What <c>Interlocked.Or(ref _closed, 1)</c> leaves there. To a disposal it is a flag, set whatever was there before.</summary>
    private Value WithBits(string operation, Value old, Value bits, IOperation at) =>
        operation == "Or" && Frame.Root.IsOwnerRun && old is not ConstantValue && bits is ConstantValue ? bits
        : Arithmetic(operation == "Or" ? BinaryOperatorKind.Or : BinaryOperatorKind.And, old, bits, at);
}
