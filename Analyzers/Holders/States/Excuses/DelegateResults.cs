using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>
/// A stored lambda that returns its argument seems to return those bytes to all its callers, because the solver does not match the
/// calls of a delegate with their returns. This does so for one chain.
/// </summary>
internal static class DelegateResults
{
    /// <summary>The call that gets bytes back from a delegate in a field, although another call has passed them. Null if there is none.</summary>
    public static SyntaxNode? OtherCallIn(Chain chain) =>
        (
            from passing in chain.Links
            where
                passing.Step
                    is { Fact.Write.Kind: WriteKind.Invoke, Edge: { Kind: EdgeKind.Load, Slot.Field: not null } }
            from getting in After(passing, chain).Where(link => ReadsSameDelegate(link, passing)).Take(1)
            select getting.Syntax == passing.Syntax ? OtherCallerOf(passing, getting, chain) : getting.Syntax
        ).FirstOrDefault(call => call is not null);

    private static bool ReadsSameDelegate(Link link, Link earlier) =>
        link.Step is { Fact: { IsDeferred: true, Write: null }, Edge.Kind: EdgeKind.Load }
        && link.Step.Edge.Slot == earlier.Step.Edge!.Slot;

    /// <summary><c>Evaluate(value) => _function(value)</c>: one member makes all calls, so its own callers must match.</summary>
    private static SyntaxNode? OtherCallerOf(Link passing, Link getting, Chain chain)
    {
        var entry = chain
            .Links.TakeWhile(link => !ReferenceEquals(link, passing))
            .LastOrDefault(link => link.Function != passing.Function);
        var exit = After(getting, chain).FirstOrDefault(link => link.Function != getting.Function);
        return entry?.Role == LinkRole.Call && exit?.Role == LinkRole.Return && entry.Call != exit.Call
            ? exit.Syntax
            : null;
    }

    private static IEnumerable<Link> After(Link start, Chain chain) =>
        chain.Links.SkipWhile(link => !ReferenceEquals(link, start)).Skip(1);
}
