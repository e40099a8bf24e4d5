using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Collections;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Tool.Map;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.HeapDumps.Source;

/// <summary>Gives any field of a solution a state. The map has only the fields that get cached bytes, and collections of buffers.</summary>
internal sealed class FieldStates
{
    private readonly ILookup<ISymbol?, MapHolder> _holders;
    private readonly ILookup<ISymbol?, MapHolder> _collections;
    private readonly FieldWatches _watches;
    private readonly HashSet<AccessSlot> _storage;
    private readonly CollectionCounts _storageCounts;

    public FieldStates(MemoryMap map, FlowGraph graph)
    {
        _holders = BySymbol(
            map.Caches.SelectMany(cache => cache.Holders).Where(holder => holder.Kind == HolderKind.Field)
        );
        _collections = BySymbol(map.Collections);
        _watches = new(graph);
        _storage = [.. CacheStorage.FieldsIn(graph)];
        _storageCounts = new(graph, [.. _storage], new(graph, stores: []));
    }

    public FieldState Of(ISymbol field)
    {
        var slot = AccessSlot.Of(field);
        var worst = _holders[field].MinBy(holder => holder.State.Rank);
        var keepsCachedBytes = worst is not null && worst.State != MapState.Minor;
        var shown = keepsCachedBytes ? worst : _collections[field].FirstOrDefault();
        var state = shown?.State
            ?? (
                _storage.Contains(slot) ? MapState.Cache
                : _watches.Of(slot) is { Doubt: null } ? MapState.Counted
                : worst?.State ?? MapState.Unmapped
            );

        // The links and buffers of an entry have the state of a cache too, but an evicted entry keeps them.
        var isHolder =
            state == MapState.Cache ? _storage.Contains(slot) : keepsCachedBytes || state == MapState.Counted;
        return new(state, isHolder, shown ?? worst, [.. CountersOf(slot, shown)])
        {
            IsWatched = _watches.HasCallFor(slot),
        };
    }

    private static ILookup<ISymbol?, MapHolder> BySymbol(IEnumerable<MapHolder> holders) =>
        holders.ToLookup(holder => holder.Symbol?.OriginalDefinition, SymbolEqualityComparer.Default);

    private IEnumerable<ISymbol> CountersOf(AccessSlot slot, MapHolder? shown) =>
        (shown?.Stores.Select(store => store.CounterSymbol) ?? [])
            .Append(_storage.Contains(slot) ? _storageCounts.Of(slot)?.Counter : null)
            .OfType<ISymbol>()
            .Select(AccessSlot.AsWritten)
            .Where(counter => counter is IFieldSymbol or IPropertySymbol)
            .Where(counter => SymbolFacts.Same(counter.ContainingType, slot.Field!.ContainingType))
            .Distinct(SymbolEqualityComparer.Default);
}

/// <param name="State">Its state.</param>
/// <param name="IsHolder">It is a holder in each object of its class.</param>
/// <param name="OnMap">Its entry on the map, or null.</param>
/// <param name="Counters">Those of its own class that the analysis ties to it.</param>
internal sealed record FieldState(MapState State, bool IsHolder, MapHolder? OnMap, IReadOnlyList<ISymbol> Counters)
{
    /// <summary>Some code passes it to <c>Watch</c>, whatever the analysis thinks of that call.</summary>
    public bool IsWatched { get; init; }
}
