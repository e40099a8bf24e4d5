using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Rules.Holding;
using MemTrace.Tool.Map;
using MemTrace.Tool.Measuring.Source;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>Tells which fields need no watch, because they are watched, counted or a part of a cache.</summary>
internal sealed class FieldCoverage
{
    private readonly FlowGraph _graph;
    private readonly FieldStates _states;
    private readonly TraceInputs _traceInputs;
    private readonly CountTable _counts;

    public FieldCoverage(HolderFindings found)
    {
        _graph = found.NewGraph(default);
        _states = new(MapBuilder.Of(found, name: "", folder: ""), _graph);
        (_traceInputs, _counts) = (new(_graph), new(new Solver(_graph, sources: []), _graph));
    }

    public bool Covers(ISymbol field)
    {
        var known = _states.Of(field);
        var isCounted = known.State == MapState.Tracked || (known.State == MapState.Counted && !IsOnlyPinned(known));
        return isCounted || known.IsWatched || known.State == MapState.Cache;
    }

    /// <summary>The counter of a counted field, if no gauge or addition gives it to a trace.</summary>
    public ISymbol? CounterOutsideTrace(ISymbol field) =>
        _states.Of(field) is { IsWatched: false } known && known.State == MapState.Counted
            ? known.Counters.FirstOrDefault(counter => !_traceInputs.Has(counter))
            : null;

    /// <summary>The map shows a field as counted if its pages are unpinned later. No number has its bytes.</summary>
    private bool IsOnlyPinned(FieldState field) =>
        field.OnMap?.Stores.Where(store => store.State == MapState.Counted).ToList() is [_, ..] counted
        && counted.TrueForAll(store => IsUnpinning(store.CounterSymbol));

    /// <summary>It releases an object, and its code subtracts from no counter or trace.</summary>
    private bool IsUnpinning(ISymbol? counter) =>
        counter is IMethodSymbol { IsAbstract: false } release
        && _graph.Shapes.ProjectOf(release)?.ContractOf(release).Releases == true
        && !release.Parameters.Any(parameter => NumericTypes.IsNumeric(parameter.Type))
        && !_counts.Subtracts(_graph.FunctionOf(release));
}
