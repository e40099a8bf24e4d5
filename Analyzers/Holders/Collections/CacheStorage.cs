using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;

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

    /// <summary>The fields in the source that have the entries of a cache.</summary>
    public static List<AccessSlot> FieldsIn(FlowGraph graph)
    {
        var caches = DeclaredIn(graph);
        return
        [
            .. from stored in caches.Storage
            let slot = stored.Key
            where caches.IsStorage(slot) && caches.HasData(slot) && graph.Shapes.HasSource(slot.Field!)
            select slot,
        ];
    }
}
