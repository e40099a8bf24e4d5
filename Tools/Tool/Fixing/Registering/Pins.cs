using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Tool.Map;
using MemTrace.Tool.Measuring.Source;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>Finds the fields that the map shows as counted only because their pages are unpinned later. No number has their bytes.</summary>
internal sealed class Pins(FlowGraph graph)
{
    private readonly CountTable _counts = new(new Solver(graph, sources: []), graph);

    public bool AreOnlyCountOf(FieldState field) =>
        field.State == MapState.Counted
        && field.OnMap?.Stores.Where(store => store.State == MapState.Counted).ToList() is [_, ..] counted
        && counted.TrueForAll(store => IsUnpinning(store.CounterSymbol));

    /// <summary>It releases an object, and its code subtracts from no counter or trace.</summary>
    private bool IsUnpinning(ISymbol? counter) =>
        counter is IMethodSymbol { IsAbstract: false } release
        && graph.Shapes.ProjectOf(release)?.ContractOf(release).Releases == true
        && !release.Parameters.Any(parameter => NumericTypes.IsNumeric(parameter.Type))
        && !_counts.Subtracts(graph.FunctionOf(release));
}
