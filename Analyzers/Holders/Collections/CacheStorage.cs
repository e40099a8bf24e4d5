using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Collections;

/// <summary>Finds the storage of caches from their lenders alone, without a flow.</summary>
internal static class CacheStorage
{
    public static Caches DeclaredIn(FlowGraph graph)
    {
        var sources = Sources.In(graph);
        var entries = sources
            .Where(source => source.Lends)
            .SelectMany(source => source.PayloadIn(graph.Shapes))
            .Select(payload => payload.Entry);
        return new(graph, sources, [.. entries.OfType<ValueShape>()]);
    }

    /// <summary>The fields that some lenders return from, and that have no watch. Each says whether its cache counts itself.</summary>
    public static List<(ISymbol Field, bool IsCounted)> UnwatchedOf(IReadOnlyList<ISymbol> lenders, FlowGraph graph)
    {
        var (caches, watches) = (DeclaredIn(graph), new FieldWatches(graph));

        // A lender that forwards another one returns from the storage of that one too.
        var storage = Graphs
            .Closure(lenders.SelectMany(BodiesOf), body => body.Forwarded.SelectMany(call => BodiesOf(call.Method)))
            .SelectMany(body => body.Fields)
            .Distinct()
            .Where(slot => caches.IsStorage(slot) && caches.HasData(slot) && graph.Shapes.HasSource(slot.Field!))
            .ToList();
        var counts = new CollectionCounts(graph, storage, new(graph, stores: []));
        return
        [
            .. from slot in storage
            where !watches.HasCallFor(slot)
            let isMeasured = storage.Exists(other => other.IsBeside(slot) && counts.Of(other) is not null)
            select (slot.Field!, isMeasured || HasCounter(slot.Field!.ContainingType)),
        ];

        IEnumerable<LenderBody> BodiesOf(ISymbol lender) =>
            caches.Bodies.Where(body => SymbolFacts.Same(body.Source.Member, lender));

        bool HasCounter(INamedTypeSymbol cache) =>
            cache.GetMembers().Any(member => graph.Shapes.ProjectOf(cache)!.ContractOf(member).Counts);
    }
}
