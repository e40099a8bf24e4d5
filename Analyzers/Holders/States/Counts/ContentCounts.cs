using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the stores that are covered by a count of what is read from their field. The count for one store covers no other.</summary>
internal sealed class ContentCounts(
    FlowGraph graph,
    CountTable counts,
    StoreIndex stores,
    Removals removals,
    CountAmounts amounts,
    CountPaths paths
)
{
    private readonly Dictionary<AccessSlot, List<Count>> _measures = [];
    private readonly Dictionary<AccessSlot, List<Count>> _withCalls = [];

    /// <summary><c>_last = copy; _bytes += _last.Length;</c>, also in a helper that is called after the store.</summary>
    public Count? AfterStore(Chain chain) =>
        (
            from count in WithCallsOf(chain)
            from frame in chain.Frames.Where(frame => frame.Function == count.Function)
            where frame.Function.Control.IsBefore(frame.Syntax, count.Syntax) && Fits(count, chain)
            group count by frame.Function into later
            where paths.GapOf([.. later], chain) == CountGap.None
            select later.First()
        ).FirstOrDefault();

    /// <summary><c>_bytes = _pages.Sum(page => page.Length);</c> covers each store, whenever it runs.</summary>
    public Count? Recount(Chain chain) =>
        MeasuresOf(chain.Arrival.Field)
            .Find(count =>
                count.Syntax.IsKind(SyntaxKind.SimpleAssignmentExpression)
                && !count.IsOfOneElement
                && Fits(count, chain)
            );

    /// <summary>A count of the content that another call may make for this store.</summary>
    public Count? Elsewhere(Chain chain) =>
        MeasuresOf(chain.Arrival.Field)
            .Find(count => !IsForOtherStore(count, chain) && !IsForLeavingElement(count, chain.Arrival.Field!));

    /// <summary>A count of another read of the field that the bytes are taken from. Both reads may give the same element.</summary>
    public Count? AtOrigin(Chain chain) =>
        chain is { Start: HolderScope { Holder: var origin }, Payload.IsCopy: false }
            ? MeasuresOf(origin)
                .Find(count => count.Function == chain.Links[0].Function && IsForLeavingElement(count, origin))
            : null;

    /// <summary>An element that is counted on its way into a field, as for a retry, measures only itself.</summary>
    private List<Count> MeasuresOf(AccessSlot? field) =>
        field is not null
            ? _measures.GetOrCompute(field, _ =>
                counts
                    .OfContent(field)
                    .FindAll(count => count.Kind == CountKind.Lasting && !stores.Of(count.Bytes).Any())
            )
            : [];

    /// <summary>The measures, and the calls of those members of the field's class that always make one.</summary>
    private List<Count> WithCallsOf(Chain chain)
    {
        return chain.Arrival.Field is { } field
            ? _withCalls.GetOrCompute(field, _ => Graphs.Closure(MeasuresOf(chain.Arrival.Field), CallsOf))
            : [];

        IEnumerable<Count> CallsOf(Count count) =>
            from call in graph.Shapes.Of(field.Field!.ContainingType).MayBe(count.Function.Symbol.ContainingType)
            && !count.Function.IsLambda
                ? graph.CallersOf(count.Function.Symbol)
                : []
            where CountScopes.AlwaysRun([count], count.Function, call)
            select count with
            {
                Syntax = call.Syntax,
                Function = call.Caller,
            };
    }

    private bool Fits(Count count, Chain chain) =>
        amounts.GapOf(count, MeasuresOf(chain.Arrival.Field), chain) == CountGap.None;

    /// <summary><c>_pages.Add(other); _bytes += _pages[^1].Length;</c></summary>
    private static bool IsForOtherStore(Count count, Chain chain)
    {
        if (
            !count.IsOfOneElement
            || chain.Functions.Contains(count.Function)
            || !count.Function.FieldAccesses.TryGetValue(chain.Arrival.Field!, out var reads)
        )
            return false;
        var insertions = reads
            .SelectMany(read => read.To.In)
            .Where(edge => edge is { Kind: EdgeKind.Write, Slot: null });
        return count.Function.PathSearchFor(insertions.Select(edge => edge.Syntax)).AlwaysPrecedes(count.Syntax);
    }

    /// <summary><c>if (budget.TryCharge(_waiting.Peek().Length)) _pending.Enqueue(_waiting.Dequeue());</c></summary>
    private bool IsForLeavingElement(Count count, AccessSlot field) =>
        count
            .Function.PathSearchFor(removals.In(count.Function, field), test =>
                test.Syntax == count.Syntax ? CountScopes.SuccessOf(count) : null
            )
            .AlwaysFollows(count.Syntax);
}
