using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Knows the caches' own memory: their storage, their entries, and the links between those.</summary>
/// <param name="graph">The code.</param>
/// <param name="sources">The annotated members, each with the port of its payload.</param>
/// <param name="entries">The types of the entry objects that are lent.</param>
internal sealed class Caches(
    FlowGraph graph,
    IReadOnlyList<(IMethodSymbol Method, int Port)> sources,
    IReadOnlyCollection<Shape> entries
)
{
    private readonly Dictionary<Node, bool> _isOnlyLent = [];

    /// <summary>Each collection in which a cache has its entries, with a member that lends them.</summary>
    public IEnumerable<(Slot Storage, IMethodSymbol Lender)> Lenders =>
        from stored in Storage
        where IsInCache(stored.Key) && IsCollection(stored.Key)
        from source in stored.Where(Lends).Take(1)
        select (stored.Key, source.Method);

    /// <summary>The fields that the sources return from, each with those sources.</summary>
    private ILookup<Slot, (IMethodSymbol Method, int Port)> Storage =>
        field ??= sources
            .SelectMany(source => StorageOf(source.Method, source.Port), (source, slot) => (source, slot))
            .ToLookup(pair => pair.slot, pair => pair.source);

    /// <summary>The classes that have a source and its storage. A class that only forwards a source is no cache.</summary>
    private HashSet<ISymbol> Classes =>
        field ??= new(
            Storage.Select(stored => stored.Key.Field!.ContainingType).Where(DeclaresSource),
            SymbolEqualityComparer.Default
        );

    /// <summary>The cache itself declares the field. An object of a nested class may be kept anywhere.</summary>
    public bool IsStorage(Slot slot) => Storage.Contains(slot) && Classes.Contains(slot.Field!.ContainingType);

    /// <summary>For an insertion into a .NET collection of a cache that is not its storage, the collections that the cache lends from.</summary>
    public List<Slot> StorageBeside(Arrival arrival)
    {
        var list = arrival.Field!;
        var isInsertion =
            arrival.Step.Fact.Write!.Kind == WriteKind.Insert && list.Type is INamedTypeSymbol type && IsSystem(type);
        if (!isInsertion || !IsInCache(list) || Storage.Contains(list))
            return [];
        var lenders = Storage
            .Where(stored => list.IsBeside(stored.Key))
            .SelectMany(stored => stored)
            .Where(Lends)
            .ToList();
        return
        [
            .. Storage
                .Where(stored => IsCollection(stored.Key) && stored.Any(lenders.Contains))
                .Select(stored => stored.Key),
        ];
    }

    /// <summary>Whether the bytes become an entry, or stay one.</summary>
    public bool Stores(Arrival arrival)
    {
        var (fact, field) = (arrival.Step.Fact, arrival.Field!);
        var slots = AccessPath.Concat(fact.Write!.Place, fact.Path)!.Slots.ToList();
        var getsEntry =
            (fact is { Entry: { } entry, IsCopy: false } && IsEntry(entry.Type))
            || fact.Path?.Slots.Any(IsInEntry) == true;
        if (Storage.Contains(field))
            return true;
        if (IsInEntry(field))
            return getsEntry || fact is { Entry: not null, IsCopy: false } || ReplacesPayload(arrival);
        // _pool.Recent.Add(this): an entry registers with an object that it refers to.
        var isBehindEntry = fact.Write.Place!.Slots.Any(IsInEntry);
        if (getsEntry && (slots.Exists(IsInCache) || isBehindEntry || IsEndOfList(field)))
            return true;

        // The storage of a generic cache is reached through the field that has the cache.
        var isLibraryCache = !graph.Shapes.HasSource(field.Type!) && DeclaresSource(field.Type!);
        return isLibraryCache || slots.Exists(slot => Storage.Contains(slot) && IsInCache(slot));
    }

    /// <summary><c>_hot[id] = cache.Get(id);</c> in a class that lends from <c>_hot</c>. Nothing shows that this second cache counts.</summary>
    public bool EntersOtherCache(Chain chain) =>
        chain is { Start: SourceScope { Source.ContainingType: var origin }, Fact.Write.Place.Head: var outermost }
        && IsStorage(outermost)
        && !graph.Shapes.Of(outermost.Field!.ContainingType).MayBe(origin);

    /// <summary>Whether a field is in a cache, or in a class that is nested in one.</summary>
    public bool IsInCache(Slot slot) =>
        slot.Field?.ContainingType is { } owner && (Classes.Contains(owner) || Classes.Contains(owner.ContainingType));

    private bool IsCollection(Slot slot) => graph.Shapes.Of(slot.Type!).Kind == ShapeKind.Container;

    private bool Lends((IMethodSymbol Method, int Port) source) =>
        graph.Shapes.ProjectOf(source.Method)?.ContractOf(source.Method).At(source.Port).Lends == true;

    private bool IsInEntry(Slot slot) => slot.Field is { IsStatic: false } field && IsEntry(field.ContainingType);

    /// <summary><c>entry.Value = other.Value</c> replaces the entry's payload. <c>entry.Packed = Pack(entry.Value)</c> adds to it.</summary>
    private bool ReplacesPayload(Arrival arrival) =>
        arrival.Step.Fact.Write!.Kind == WriteKind.Assign
        && graph.Shapes.Of(arrival.Field!.Type!).IsBuffer
        && (!arrival.Step.Fact.IsCopy || WasReadFrom(arrival.Field, arrival.Step));

    /// <summary><c>_newest = entry</c>, in a class that uses the links from one entry to the next.</summary>
    private bool IsEndOfList(Slot field) =>
        (IsEntry(field.Type!) || Storage.Any(stored => SymbolFacts.Same(stored.Key.Field!.ContainingType, field.Type)))
        && field
            .Type!.GetMembers()
            .Any(link =>
                !link.IsStatic
                && SymbolFacts.Same(Slot.TypeOf(link), field.Type)
                && new NameIndex(field.Field!.ContainingType).UsesOf(link.Name).Any()
            );

    private static bool WasReadFrom(Slot field, Step last) =>
        Graphs
            .Closure([last], step => new[] { step.Previous, step.CalleeExit }.OfType<Step>())
            .Any(step => step is { Edge.Kind: EdgeKind.Load, Fact.Write: null } && step.Edge.Slot == field);

    private bool IsEntry(ITypeSymbol type) => entries.Any(entry => entry.MayBe(type));

    private bool DeclaresSource(ITypeSymbol type) =>
        sources.Any(source =>
            graph
                .Shapes.Of(type)
                .DerivesFrom(
                    source.Method.IsExtensionMethod ? source.Method.Parameters[0].Type : source.Method.ContainingType
                )
        );

    private IEnumerable<Slot> StorageOf(IMethodSymbol source, int port)
    {
        var bodies = graph.Dispatch.ImplementationsOf(source, source.ContainingType).Select(graph.FunctionOf);
        return from node in Graphs.Closure(bodies.Select(body => body.Outputs[port]).OfType<Node>(), OriginsOf)
            from edge in node.In
            where edge is { Kind: EdgeKind.Load, Slot.Field: not null }
            select edge.Slot!;
    }

    /// <summary>In <c>_table.Find(cache, key)</c>, the table is no storage if it returns only what the cache lends to it.</summary>
    private List<Node?> OriginsBehind(FlowCall call, int port)
    {
        var results = graph
            .Dispatch.TargetsOf(call)
            .Select(target => graph.FunctionOf(target).Outputs[port])
            .OfType<Node>()
            .ToList();
        return [.. results, results is not [] && results.TrueForAll(IsOnlyLent) ? null : call.Arguments[0]];
    }

    private bool IsOnlyLent(Node result)
    {
        if (_isOnlyLent.TryGetValue(result, out var known))
            return known;
        System.Runtime.CompilerServices.RuntimeHelpers.EnsureSufficientExecutionStack();

        // A recursive call searches a tree, whose links are storage too.
        _isOnlyLent[result] = false;
        var origins = Graphs.Closure([result], OriginsOf);
        return _isOnlyLent[result] =
            origins.Exists(origin => origin.IsFromSource()) && !origins.Contains(result.Function.Inputs[0]!);
    }

    /// <summary>A source that only forwards another has no storage.</summary>
    private IEnumerable<Node> OriginsOf(Node node)
    {
        var direct = node
            .In.Where(edge =>
                edge.IsAlias || edge.Kind is EdgeKind.Load or EdgeKind.Wrap or EdgeKind.Collect or EdgeKind.Copy
            )
            .Select(edge => edge.From);
        var wrapped = node.Construction?.Arguments ?? [];
        IEnumerable<Node?> called =
            node.ResultOf is var (call, port) && graph.Shapes.HasSource(call.Method) && !node.IsFromSource()
                ? OriginsBehind(call, port)
                : [];
        return direct
            .Concat(wrapped)
            .Concat(called)
            .OfType<Node>()
            .Where(origin => origin.Shape.Kind != ShapeKind.Number);
    }
}
