using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What is settled wherever a lambda is made, of variables that nothing writes again: behind <c>if (!enabled) return;</c> the flag is set in the lambda too, whenever that runs.
/// </summary>
internal sealed class LambdaSurroundings
{
    private readonly Dictionary<ISymbol, Dictionary<Variable, bool?>> _answers = new(SymbolEqualityComparer.Default);

    /// <summary>The lambda is made in this state.</summary>
    public void Note(IMethodSymbol lambda, IEnumerable<ISymbol> unchanged, State state)
    {
        if (!_answers.TryGetValue(lambda, out var answers))
            _answers.Add(lambda, answers = []);
        foreach (var variable in unchanged.Select(Variable.Of))
        {
            var answer = ConditionOn(variable, state) is { } condition ? Assumptions.Decide(state, condition) : null;
            answers[variable] = answers.TryGetValue(variable, out var earlier) && earlier != answer ? null : answer;
        }
    }

    /// <summary>Takes over what a run has seen that went every way of its body.</summary>
    public void Add(LambdaSurroundings seen)
    {
        foreach (var lambda in seen._answers)
            _answers[lambda.Key] = lambda.Value;
    }

    /// <summary>The state in which the function begins, with what is settled around it.</summary>
    public State Narrow(IMethodSymbol? function, State entry)
    {
        if (function is null || !_answers.TryGetValue(function, out var answers))
            return entry;
        foreach (var answer in answers)
        {
            if (answer.Value is { } outcome && ConditionOn(answer.Key, entry) is { } condition)
                entry = Assumptions.Assume(entry.Clone(), condition, outcome).FirstOrDefault() ?? entry;
        }

        return entry;
    }

    /// <summary>Of a flag whether it is set, of anything else whether it is null.</summary>
    private static Value? ConditionOn(Variable variable, State state) => state.Get(variable) is not { } value ? null
        : ((ISymbol)variable.Owner).HeldType().SpecialType == SpecialType.System_Boolean ? value : new TermValue(TermKind.IsNull, null, value);
}
