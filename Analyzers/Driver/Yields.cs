using System.Collections.Concurrent;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Driver;

/// <summary>
/// What each producer leaves to its callers, as its own check shows. The answers hold no lowered code, so all groups share
/// them. Two threads may compute the same one. Thread-safe.
/// </summary>
internal sealed class Yields
{
    private readonly ConcurrentDictionary<IMethodSymbol, Yield> _known = new(SymbolEqualityComparer.Default);

    public Yield Of(IMethodSymbol producer, MemberChecks members) =>
        _known.GetOrAdd(producer.Definition(), method => Infer(method, members));

    private static Yield Infer(IMethodSymbol producer, MemberChecks members)
    {
        // An iterator runs only as far as its caller asks.
        if (
            IsRecursive(producer, members.Context)
            || members.Context.Callees.Lower(producer) is not { Body.IsIterator: false }
        )
            return Yield.Mixed;

        // If the check gives up, the copies are undecided there, and not again at each caller.
        var yields = members
            .Of(producer)
            .Where(check => check is { Nested: null, Outcome.RanOutOfBudget: false })
            .SelectMany(check => check.Outcome.Runs)
            .SelectMany(run => run.Checks.Contracts.Yields.Concat(run.Copies.FillsArgument ? [Yield.Mixed] : []))
            .Distinct()
            .ToList();
        return yields switch
        {
            [] => Yield.Nothing,
            [var only] => only,
            _ => Yield.Mixed,
        };
    }

    /// <summary>The check of such a member would need its own answer. It has none, whichever member of the cycle is asked first.</summary>
    private static bool IsRecursive(IMethodSymbol producer, LoweringContext context)
    {
        List<IMethodSymbol> reached = [producer];
        for (var i = 0; i < reached.Count; i++)
        {
            foreach (var callee in context.Inferred.Callees[reached[i]])
            {
                if (SymbolFacts.Same(callee, producer))
                    return true;
                if (!reached.Contains(callee, SymbolEqualityComparer.Default))
                    reached.Add(callee);
            }
        }

        return false;
    }
}
