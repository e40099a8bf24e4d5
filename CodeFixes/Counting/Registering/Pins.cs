using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>The analysis takes a page as counted if it is unpinned later. No number has its bytes, so a trace still needs a watch.</summary>
internal sealed class Pins(FlowGraph graph)
{
    private readonly CountTable _counts = new(new Solver(graph, sources: []), graph);

    /// <summary>Whether a member releases an object, and subtracts from no counter or trace.</summary>
    public bool IsUnpinning(ISymbol? counter) =>
        counter is IMethodSymbol { IsAbstract: false } release
        && graph.Shapes.ProjectOf(release)?.ContractOf(release).Releases == true
        && !release.Parameters.Any(parameter => NumericTypes.IsNumeric(parameter.Type))
        && !_counts.Subtracts(graph.FunctionOf(release));
}
