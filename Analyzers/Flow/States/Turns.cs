using System.Collections.Generic;
using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Where in a cycle of turns a loop's number stands that may be any: one further each round.</summary>
/// <param name="cycleOf">Of how many turns the cycle is that code tells by the number.</param>
internal sealed class Turns(System.Func<ISymbol, long?> cycleOf)
{
    /// <summary>Longer cycles would keep too many states apart: of these it is only known whether one is just complete.</summary>
    private const int Longest = 12;

    private readonly Dictionary<ISymbol, long?> _cycles = new(SymbolEqualityComparer.Default);

    /// <summary>What is known of the number's turn, to be learned of the one that stands for any; null where that is nothing.</summary>
    public (Value Turn, Fact Fact)? Next(State state, object? owner, Value number, Value any)
    {
        if (owner is not ILocalSymbol local)
            return null;
        if (!_cycles.TryGetValue(local, out var cycle))
            _cycles.Add(local, cycle = cycleOf(local));
        if (cycle is not { } length)
            return null;
        var turn = new TermValue(TermKind.Operator, BinaryOperatorKind.Remainder, any, new ConstantValue(length));
        // Code that counts first and asks then has found out by itself.
        var isComplete = number is ConstantValue { Content: long count } ? (length > Longest ? count % length == 0 : null)
            : Assumptions.Decide(state, Assumptions.EqualTerm(new TermValue(TermKind.Operator, BinaryOperatorKind.Remainder, number, turn[1]), Value.Zero));
        if (isComplete is { } isZero)
            return (turn, isZero ? Fact.Nothing with { Exactly = Value.Zero, Minimum = 0, Maximum = 0 } : Fact.Nothing with { Excluded = ImmutableArray.Create<Value>(Value.Zero) });
        if (length > Longest)
            return null;

        var (origin, steps) = Value.StepsFrom(number);
        var before = number is ConstantValue { Content: long and >= 0 and var first } ? first
            : origin.Equals(any) && steps > 0 && state.FactOf(turn) is { Minimum: >= 0 and var last } known && known.Maximum == last ? last + steps
            : (long?)null;
        return before is { } reached ? (turn, Fact.Nothing with { Minimum = reached % length, Maximum = reached % length }) : null;
    }
}
