using MemTrace.Analyzers.Findings.Holding;
using MemTrace.CodeFixes.Counting;
using MemTrace.Tool.HeapDumps.Source;
using MemTrace.Tool.Map;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>Tells which fields need no watch, because they are watched, counted or a part of a cache.</summary>
internal sealed class FieldCoverage
{
    private readonly FieldStates _states;
    private readonly TraceInputs _traceInputs;
    private readonly Pins _pins;

    public FieldCoverage(HolderFindings found)
    {
        var graph = found.NewGraph(default);
        _states = new(MapBuilder.Of(new(found)), graph);
        (_traceInputs, _pins) = (new(graph), new(graph));
    }

    public bool Covers(ISymbol field)
    {
        var known = _states.Of(field);
        var isCounted = known.State == MapState.Tracked || (known.State == MapState.Counted && !IsOnlyPinned(known));
        return isCounted || known.IsWatched || known.State == MapState.Cache;
    }

    /// <summary>A covered field is outside the trace if no trace gets its counter, or if it is a cache that nothing counts.</summary>
    public bool IsInTrace(ISymbol field) =>
        _states.Of(field) is { IsWatched: false } known && known.State == MapState.Cache
            ? known.Counters.Any(_traceInputs.Has)
            : Covers(field) && CounterOutsideTrace(field) is null;

    /// <summary>The counter of a counted field, if no gauge or addition gives it to a trace.</summary>
    public ISymbol? CounterOutsideTrace(ISymbol field) =>
        _states.Of(field) is { IsWatched: false } known && known.State == MapState.Counted
            ? known.Counters.FirstOrDefault(counter => !_traceInputs.Has(counter))
            : null;

    private bool IsOnlyPinned(FieldState field) =>
        field.OnMap?.Stores.Where(store => store.State == MapState.Counted).ToList() is [_, ..] counted
        && counted.TrueForAll(store => _pins.IsUnpinning(store.CounterSymbol));
}
