using System;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Numbers that operators and the framework's functions make of others.</summary>
internal static partial class Assumptions
{
    private static (long Minimum, long Maximum) BoundsAsComputed(State state, TermValue computed)
    {
        var of = computed.Arguments.IsEmpty ? (Minimum: long.MinValue, Maximum: long.MaxValue) : Bounds(state, computed[0]);
        switch (computed)
        {
            case { Kind: TermKind.Multiply } when computed[1] is ConstantValue { Content: long and > 0 and < int.MaxValue and var factor }:
                return (Scaled(of.Minimum, b => b * factor), Scaled(of.Maximum, b => b * factor));
            case { Data: UnaryOperatorKind.Minus }:
                return (of.Maximum < int.MaxValue ? -of.Maximum : long.MinValue, of.Minimum > int.MinValue ? -of.Minimum : long.MaxValue);
            case { Data: UnaryOperatorKind.BitwiseNegation }:
                return (~of.Maximum, ~of.Minimum);
            case { Data: BinaryOperatorKind.Divide } when computed[1] is ConstantValue { Content: long and > 0 and var divisor }:
                return (Scaled(of.Minimum, b => b / divisor), Scaled(of.Maximum, b => b / divisor));
            case { Data: BinaryOperatorKind.Remainder } when computed[1] is ConstantValue { Content: long and > 0 and var modulus }:
                return (of.Minimum >= 0 ? 0 : 1 - modulus, of.Maximum <= 0 ? 0 : Math.Min(of.Maximum, modulus - 1));
            case { Data: BinaryOperatorKind.And } when computed[1] is ConstantValue { Content: long and >= 0 and var mask }:
                return (0, mask);
            case { Kind: TermKind.Unsigned }:
                return (0, long.MaxValue);
            case { Data: IMethodSymbol { Name: "IndexOf" or "LastIndexOf" } }:
                return (-1, long.MaxValue);
            case { Data: IMethodSymbol { ContainingType.Name: "Math", Name: var function } }:
                var bounds = computed.Arguments.Select(argument => Bounds(state, argument)).ToArray();
                return function switch
                {
                    "Min" => (bounds.Min(b => b.Minimum), bounds.Min(b => b.Maximum)),
                    "Max" => (bounds.Max(b => b.Minimum), bounds.Max(b => b.Maximum)),
                    "Clamp" => (Math.Min(Math.Max(of.Minimum, bounds[1].Minimum), bounds[2].Minimum), Math.Min(Math.Max(of.Maximum, bounds[1].Maximum), bounds[2].Maximum)),
                    "Abs" => (of.Maximum < 0 || state.FactOf(computed[0]).Excluded.Contains(Value.Zero) ? 1 : Math.Max(0, of.Minimum), long.MaxValue),
                    _ => (long.MinValue, long.MaxValue),
                };
            default:
                return (long.MinValue, long.MaxValue);
        }
    }

    /// <summary>What the bounds of <c>Math.Min(count, 64)</c> and the like tell of the numbers that it was made of.</summary>
    private static void NarrowArguments(State state, string function, TermValue computed, long minimum, long maximum)
    {
        var bounds = computed.Arguments.Select(argument => Bounds(state, argument)).ToArray();
        for (var i = 0; i < bounds.Length; i++)
        {
            var (least, most) = bounds[i];
            var others = bounds.Where((_, other) => other != i);
            var (isLeast, isMost) = function switch
            {
                "Min" => (true, others.All(b => b.Minimum > maximum)),
                "Max" => (others.All(b => b.Maximum < minimum), true),
                "Clamp" when i == 0 => (bounds[1].Maximum < minimum, bounds[2].Minimum > maximum),
                _ => (false, false),
            };
            var closer = (Minimum: isLeast ? Math.Max(least, minimum) : least, Maximum: isMost ? Math.Min(most, maximum) : most);
            if (closer != (least, most))
                Narrow(state, computed[i], closer.Minimum, closer.Maximum);
        }

        if (function == "Abs" && maximum == 0)
            Narrow(state, computed[0], 0, 0);
        else if (function == "Abs" && minimum > 0)
            state.Learn(computed[0], state.FactOf(computed[0]).Excluding(Value.Zero));
    }

    /// <summary>Of a sum that is not zero, <c>if (old.Length + late.Length == 0) return;</c>, one part is there where the other is not.</summary>
    private static void NarrowOthersBeside(State state, Value absent)
    {
        foreach (var sum in state.Facts.Where(fact => fact.Value.Minimum > 0 && fact.Key is TermValue { Kind: TermKind.Add, Arguments.Length: 2 }).Select(fact => (TermValue)fact.Key).Where(sum => sum.Arguments.Contains(absent)).ToArray())
        {
            var other = sum[sum[0].Equals(absent) ? 1 : 0];
            if (other is not ConstantValue && Bounds(state, other) is { Minimum: <= 0 } bounds)
                Narrow(state, other, 1, bounds.Maximum);
        }
    }

    /// <summary>A bound where there is one, and none where the result may be beyond what a number holds.</summary>
    private static long Scaled(long bound, Func<long, long> scale) => bound is > int.MinValue and < int.MaxValue ? scale(bound) : bound;
}
