using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>The code of the project that a library collection calls by itself. No flow shows what that code gets.</summary>
internal static class CollectionHooks
{
    public static IEnumerable<FlowFunction> Of(AccessSlot field, FlowGraph graph)
    {
        // class Frames : Collection<byte[]> { protected override void InsertItem(…) }
        var overrides =
            from type in field.Type!.SelfAndBases().Where(graph.Shapes.HasSource)
            from method in type.GetMembers().OfType<IMethodSymbol>()
            where method.OverriddenMethod is { } hook && !graph.Shapes.HasSource(hook)
            select graph.FunctionOf(method);
        // _items.CollectionChanged += OnChange;
        var handlers =
            from read in graph.UsesOf(field, EdgeKind.Load)
            from use in read.To.ArgumentOf
            where use.Call.Method.MethodKind == MethodKind.EventAdd && !graph.Shapes.HasSource(use.Call.Method)
            select use.Call.Arguments[1]?.Lambda;
        return overrides.Concat(handlers).OfType<FlowFunction>();
    }
}
