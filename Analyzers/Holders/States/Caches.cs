using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Knows the caches' own memory: their storage, their entries, and the links between those.</summary>
/// <param name="graph">The code.</param>
/// <param name="sources">The annotated members, each with the port of its payload.</param>
/// <param name="entries">The types of the entry objects that are lent.</param>
internal sealed class Caches(FlowGraph graph, IReadOnlyList<(IMethodSymbol Method, int Port)> sources, IReadOnlyCollection<Shape> entries)
{
    private HashSet<Slot>? _storage;

    /// <summary>The fields that the sources return from.</summary>
    private HashSet<Slot> Storage => _storage ??= [.. sources.SelectMany(source => StorageOf(source.Method, source.Port))];

    /// <summary>Whether the bytes become an entry, or stay one.</summary>
    public bool Stores(Arrival arrival)
    {
        var (fact, field) = (arrival.Step.Fact, arrival.Field!);
        var isLink = fact is { Content: Content.Entry, IsCopy: false };
        if (IsEntry(field.Field!.ContainingType) && !field.Field.IsStatic)
        {
            // entry.Value = other.Value replaces the entry's payload. entry.Packed = Pack(entry.Value) adds to it.
            var isReplacement = fact.Write!.Kind == WriteKind.Assign && graph.Shapes.Of(field.Type!).IsBuffer && (!fact.IsCopy || WasReadFrom(field, arrival.Step));
            return isLink || isReplacement || Storage.Contains(field);
        }

        var slots = AccessPath.Concat(fact.Write!.Place, fact.Path)!.Slots;
        var isLibraryCache = !graph.Shapes.HasSource(field.Type!) && IsCache(field.Type!);
        return isLibraryCache
            || Storage.Contains(field)
            || slots.Any(slot => IsInCache(slot) && (isLink || (Storage.Contains(slot) && (!field.IsOwnField || !IsInCache(field)))))
            || (isLink && IsListHead(field, fact.Entry!));
    }

    public bool IsInCache(Slot slot) => slot.Field is { } field && (IsCache(field.ContainingType) || IsCache((ITypeSymbol)field.OutermostType()));

    /// <summary><c>_newest = entry</c>, where entries have a field for the next one.</summary>
    private static bool IsListHead(Slot field, Shape entry) =>
        SymbolFacts.Same(field.Type, entry.Type) && entry.Type.GetMembers().Any(link => !link.IsStatic && SymbolFacts.Same(Slot.TypeOf(link), entry.Type));

    private static bool WasReadFrom(Slot field, Step last) =>
        Traversal.From([last], step => new[] { step.Previous, step.CalleeExit }.OfType<Step>()).Any(step => step is { Edge.Kind: EdgeKind.Load, Fact.Write: null } && step.Edge.Slot == field);

    private bool IsEntry(ITypeSymbol type) => entries.Any(entry => entry.MayBe(type));

    private bool IsCache(ITypeSymbol type) =>
        sources.Any(source => graph.Shapes.Of(type).DerivesFrom(source.Method.IsExtensionMethod ? source.Method.Parameters[0].Type : source.Method.ContainingType));

    private IEnumerable<Slot> StorageOf(IMethodSymbol source, int port)
    {
        var bodies = graph.Dispatch.ImplementationsOf(source, source.ContainingType).Select(graph.FunctionOf);
        return from node in Traversal.From(bodies.Select(body => body.Outputs[port]).OfType<Node>(), OriginsOf)
            from edge in node.In
            where edge is { Kind: EdgeKind.Load, Slot.Field: not null }
            select edge.Slot!;
    }

    /// <summary>A source that only forwards another has no storage.</summary>
    private IEnumerable<Node> OriginsOf(Node node)
    {
        var direct = node.In.Where(edge => edge.IsAlias || edge.Kind is EdgeKind.Load or EdgeKind.Wrap or EdgeKind.Collect or EdgeKind.Copy).Select(edge => edge.From);
        var wrapped = node.ArgumentOf.Where(use => use is (Call: { IsConstructor: true }, Port: 0)).SelectMany(use => use.Call.Arguments);
        IEnumerable<Node?> called = node.ResultOf is var (call, port) && graph.Shapes.HasSource(call.Method) && !call.Caller.Project.IsSource(call.Method, port)
            ? [call.Arguments[0], .. graph.Dispatch.TargetsOf(call).Select(target => graph.FunctionOf(target).Outputs[port])]
            : [];
        return direct.Concat(wrapped).Concat(called).OfType<Node>().Where(origin => origin.Shape.Kind != ShapeKind.Number);
    }
}
