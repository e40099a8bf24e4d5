using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Goes back from the result of a source to the fields that it returns from. The search ends at the result of another source.</summary>
internal sealed class StorageSearch(FlowGraph graph)
{
    /// <summary>For the result of each helper, the ports of the inputs that it comes from.</summary>
    private readonly Dictionary<Node, List<int>> _inputs = [];

    /// <summary>One for each implementation of the source.</summary>
    public IEnumerable<LenderBody> BodiesOf(Source source) =>
        source.Member is IMethodSymbol method
            ? BodiesOf(source, method)
            : [new(source, source.Member.ContainingType, Loads: [], Forwarded: [])];

    private IEnumerable<LenderBody> BodiesOf(Source source, IMethodSymbol method) =>
        from result in ResultsOf(graph.Dispatch.ImplementationsOf(method, method.ContainingType), source.Port)
        let origins = Graphs.Closure([result], Before)

        select new LenderBody(
            source,
            result.Function.Symbol.ContainingType,
            [.. origins.SelectMany(origin => origin.In).Where(edge => edge.Kind == EdgeKind.Load)],
            [.. origins.Where(origin => origin.IsFromSource()).Select(origin => origin.ResultOf!.Value.Call)]
        );

    private List<Node> ResultsOf(IEnumerable<IMethodSymbol> methods, int port) =>
        [.. methods.Select(method => graph.FunctionOf(method).Outputs[port]).OfType<Node>()];

    private IEnumerable<Node> Before(Node node)
    {
        var direct = node
            .In.Where(edge =>
                edge.IsAlias || edge.Kind is EdgeKind.Load or EdgeKind.Wrap or EdgeKind.Collect or EdgeKind.Copy
            )
            .Select(edge => edge.From);
        var wrapped = node.Construction?.Arguments ?? [];
        var called =
            node.ResultOf is var (call, port) && graph.Shapes.HasSource(call.Method) && !node.IsFromSource()
                ? Behind(call, port)
                : [];
        return direct
            .Concat(wrapped)
            .Concat(called)
            .OfType<Node>()
            .Where(origin => origin.Shape.Kind != ShapeKind.Number);
    }

    /// <summary>A call without a body in sight is presumed to return from its receiver.</summary>
    private List<Node?> Behind(FlowCall call, int port) =>
        ResultsOf(graph.Dispatch.TargetsOf(call), port) is [_, ..] results
            ? [.. results, .. results.SelectMany(InputsOf).Select(input => call.Arguments[input])]
            : [call.Arguments[0]];

    /// <summary>
    /// In <c>Find(_pages, key)</c>, the collection is storage. In <c>_table.Find(cache, key)</c>, the table is none if it returns only
    /// what the cache lends to it.
    /// </summary>
    private List<int> InputsOf(Node result)
    {
        if (_inputs.TryGetValue(result, out var known))
            return known;
        System.Runtime.CompilerServices.RuntimeHelpers.EnsureSufficientExecutionStack();

        // A recursive call searches a tree, whose links are storage too.
        _inputs[result] = [0];
        var origins = Graphs.Closure([result], Before);
        var inputs =
            from origin in origins
            where origin.Function == result.Function
            where
                origin.InputPort == 0
                || (origin.InputPort > 0 && origin.Shape.Kind is ShapeKind.Container or ShapeKind.Object)
            select origin.InputPort;
        return _inputs[result] = [.. origins.Exists(origin => origin.IsFromSource()) ? inputs : inputs.Append(0)];
    }
}

/// <summary>What one implementation of a source returns.</summary>
/// <param name="Source">The annotated member.</param>
/// <param name="Class">The class that has the implementation.</param>
/// <param name="Loads">The reads of fields and tuples that its result comes from.</param>
/// <param name="Forwarded">The calls of other sources whose results it can return.</param>
internal sealed record LenderBody(Source Source, INamedTypeSymbol Class, List<Edge> Loads, List<FlowCall> Forwarded)
{
    public IEnumerable<AccessSlot> Fields =>
        Source.Field is { } annotated
            ? [annotated]
            : Loads.Select(load => load.Slot!).Where(slot => slot.Field is not null).Distinct();
}
