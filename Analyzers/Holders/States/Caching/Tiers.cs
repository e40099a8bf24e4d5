using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Tells a cache's own entries from the bytes that it keeps for another cache.</summary>
/// <remarks>
/// A class is a second tier if it fetches bytes from another cache, or if its lender can return another cache's result. It keeps those
/// bytes after the first cache has dropped them, so an annotation on it must not excuse its fields.
/// </remarks>
internal sealed class Tiers(FlowGraph graph, Caches caches)
{
    private readonly Dictionary<ITypeSymbol, List<ITypeSymbol>> _below = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ITypeSymbol, bool> _counts = new(SymbolEqualityComparer.Default);

    /// <summary>Whether a store that looks like an insertion into a cache is one into a second tier, or into no cache at all.</summary>
    /// <param name="history">The chains from a source to the store.</param>
    public bool IsForeign(List<Chain> history)
    {
        var (store, origin) = (history[^1], OriginOf(history[0]));
        var field = store.Arrival.Field!;
        if (caches.IsInEntry(field) || caches.IsLibraryCache(field))
            return false;

        if (CacheOf(store) is { } cache)
        {
            var (isOwn, isPut) = (caches.IsPartOf(cache, origin), IsPutInto(cache, store));
            var isPutBack =
                isOwn && (isPut || history[0].StartsAtStorage) && !history.Exists(chain => chain.Payload.IsCopy);
            var isFetched = !isOwn && !isPut;
            return !isPutBack && (isFetched || Forwards(cache) || IsUncountedSecondCache(cache, origin, store));
        }

        // The write does not go through a cache. The field may be that of a loader, or of another object of the same class.
        return caches.Storage.Contains(field) && !caches.Storage[field].Any(body => EntersThrough(body.Source.Cache));

        bool EntersThrough(ITypeSymbol lender) =>
            IsPutInto(lender, store) || (!store.Payload.IsCopy && caches.IsPartOf(lender, origin));
    }

    /// <summary><c>favorites.Put(id, covers.Get(id))</c>: the bytes of another cache are not cached again if nothing counts them there.</summary>
    /// <remarks>A cache that calls a loader makes its own entries from what it gets, as a cache of thumbnails does.</remarks>
    private bool IsUncountedSecondCache(INamedTypeSymbol cache, ITypeSymbol origin, Chain store)
    {
        var mayComeFromItself = Graphs
            .Closure([origin], Below)
            .Exists(lender => caches.IsPartOf(cache, lender) || graph.Shapes.Of(cache).MayBe(lender));
        var comesFromLoader = store.Links.Any(link => link is { Role: LinkRole.Call, Step.Fact.IsDeferred: true });
        return !mayComeFromItself
            && !comesFromLoader
            && !IsCreatedByCaller(cache, store)
            && !_counts.GetOrCompute(cache, _ => Counts(cache));
    }

    /// <summary><c>var memo = new Memo(); memo.Put(id, page);</c>: that cache may end with the call.</summary>
    private bool IsCreatedByCaller(ITypeSymbol cache, Chain store) =>
        store.Links.Any(link =>
            link is { Role: LinkRole.Call, Call.Arguments: [{ } receiver, ..] }
            && caches.IsPartOf(cache, receiver.Shape.Type)
            && receiver.Origins().Exists(origin => origin.Allocation == Allocation.New)
        );

    /// <summary>Whether a class has a counter, a trace or a budget, itself or in an object that it refers to.</summary>
    private bool Counts(INamedTypeSymbol cache) =>
        graph.CanCount
        && Graphs
            .Closure([graph.Shapes.Of(cache)], PartsOf)
            .SelectMany(part => part.Type.GetMembers())
            .Any(member => graph.Shapes.ProjectOf(cache)?.ContractOf(member) is { Counts: true } or { Reports: true });

    private IEnumerable<ValueShape> PartsOf(ValueShape owner) =>
        from type in owner.Kind == ShapeKind.Object ? owner.Type.SelfAndBases().Where(graph.Shapes.HasSource) : []
        from held in type.GetMembers().OfType<IFieldSymbol>().Select(field => field.Type).Append(type)
        from content in graph.Shapes.Of(held.OriginalDefinition).Contents().Concat(graph.Shapes.Of(held).Contents())
        select graph.Shapes.Of(content.Shape.Type.OriginalDefinition);

    /// <summary>The innermost cache whose fields a store goes through.</summary>
    public INamedTypeSymbol? CacheOf(Chain store) =>
        store.Payload.Write!.Place!.Slots.Select(caches.CacheOf).LastOrDefault(cache => cache is not null);

    /// <summary>Whether a lender returns from a field, and that lender's class gets nothing from another cache.</summary>
    public bool IsOfFirstTier(AccessSlot storage) => caches.Storage[storage].Any(body => !Forwards(body.Class));

    /// <summary>Whether a class is a second tier only because other code puts bytes into it.</summary>
    public bool IsFilledByCaller(ITypeSymbol cache, Chain store) => !Forwards(cache) && IsPutInto(cache, store);

    public bool Forwards(ITypeSymbol cache) => Below(cache) is not [];

    /// <summary>The other caches whose results the lenders of a type can return.</summary>
    public List<ITypeSymbol> Below(ITypeSymbol cache) =>
        _below.GetOrCompute(cache, _ =>
            [
                .. from body in caches.Bodies
                where caches.IsPartOf(cache, body.Class)
                from call in body.Forwarded
                where !caches.IsPartOf(cache, call.ReceiverType) && call.Arguments[0]?.InputPort != 0
                select call.ReceiverType.OriginalDefinition,
            ]
        );

    /// <summary>The type on which the lender is called, or the class whose storage is read.</summary>
    private static ITypeSymbol OriginOf(Chain first) =>
        first switch
        {
            { Start: SourceScope { Storage.Field: { } storage } } => storage.ContainingType,
            { Links: [{ Step.Node.ResultOf: var (call, _) }, ..] } => call.ReceiverType,
            _ => first.Links[0].Function.Symbol.ContainingType,
        };

    /// <summary><c>cache.Put(id, page)</c>, <c>cache.GetOrAdd(id, load)</c>: code outside of the cache passes the bytes to it.</summary>
    private bool IsPutInto(ITypeSymbol cache, Chain store) =>
        (
            from link in store.Links
            where
                link is { Role: LinkRole.Call, Call: not null }
                && !caches.IsPartOf(cache, link.Function.Symbol.ContainingType)
            from receiver in graph
                .Dispatch.TargetsOf(link.Call!)
                .Select(target => target.ContainingType)
                .Append(link.Call!.ReceiverType)
            select receiver
        ).Any(receiver => caches.IsPartOf(cache, receiver));
}
