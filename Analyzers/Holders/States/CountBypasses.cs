using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the counts that lie along a chain, but that the code makes only on the way to another store.</summary>
internal sealed class CountBypasses(CountTable counts, StoreIndex stores)
{
    /// <summary>Whether the count goes with another store, on a branch or in an implementation that the chain does not take.</summary>
    public bool IsBypassed(Count count, Chain chain)
    {
        // An assignment may replace bytes of the same size, which are counted already.
        if (CountTiming.IsOnOtherBranch(count, chain))
            return chain.Store.Syntax is not AssignmentExpressionSyntax
                && stores.Of(count.Bytes).Any(other => !CountTiming.IsOnOtherBranch(count, other));

        var helpers = chain.Enters(count.Syntax) ? counts.HelpersOf(count) : [];
        if (helpers is [] || helpers.Exists(chain.Functions.Contains))
            return false;

        // A decorator counts for the implementation that it calls. One that stores nothing may count for any other.
        return !helpers.Exists(IsDecorator)
            && stores.Of(count.Bytes).Any(other => helpers.Exists(other.Functions.Contains));
    }

    private static bool IsDecorator(FlowFunction implementation) =>
        implementation.Calls.Exists(call =>
            implementation.Symbol.SelfAndOverridden().Any(member => SymbolFacts.Same(member, call.Method))
        );

    /// <summary><c>queue.AddCounted(page); await SendAsync(Encode(page));</c>: the count is the queue's, and covers no later copy.</summary>
    public bool IsForEarlierBytes(Count count, Chain chain) =>
        count.Kind == CountKind.Lasting
        && !chain.SameBytes.Contains(count.Bytes)
        && stores.Beside(chain.Arrival.Field, count.Bytes).Any(other => other.Enters(count.Syntax));
}
