using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the totals that a gauge, a <c>[CountsMemory]</c> property or a recount computes from the whole content of a field.</summary>
internal sealed class FieldTotals(FlowGraph graph, CountTable counts, CountAmounts amounts, ContentCounts content)
{
    private readonly Dictionary<(AccessSlot, PayloadFact), CountTable> _ofPayload = [];

    /// <summary>The counts of some payload in a field. The sizes of an element's buffers look alike, so each needs a search of its own.</summary>
    public static CountTable Follow(FlowGraph graph, AccessSlot field, PayloadFact payload)
    {
        var solver = new Solver(graph, sources: []) { FollowsSizes = true, IgnoresPayloadAt = SkipsElements };
        solver.StartAtReads(new HolderScope(field), field, payload);
        solver.Run();
        return new(solver, graph);
    }

    /// <summary>Whether a total has each element, and its gauge outlasts the call that registers it.</summary>
    public static bool IsComplete(Count total) =>
        !total.IsOfOneElement
        && total.Function.DisposalsOf(total.Syntax) is []
        && total.Terms.Any(term => PlainSums.IsPlain(total, term));

    /// <summary>A total that has all bytes of a store, for as long as the field has them.</summary>
    public Count? Of(Chain store) => With(store, gap => gap == CountGap.None).FirstOrDefault(IsComplete);

    /// <summary>A total that is not seen to measure something else.</summary>
    public Count? PossibleOf(Chain store) =>
        With(store, gap => gap != CountGap.OtherBuffer).FirstOrDefault(total => !total.IsOfOneElement);

    /// <summary><c>pages.Sum(page => 1)</c>: a .NET method knows only the sizes that its delegate returns.</summary>
    private static bool SkipsElements(Edge edge) =>
        edge
            is {
                Kind: EdgeKind.Measure,
                From.Shape.Kind: ShapeKind.Container,
                To.ResultOf.Call.Method: { AssociatedSymbol: null } method
            }
        && method.IsLibrary();

    private IEnumerable<Count> With(Chain store, Func<CountGap, bool> fits)
    {
        var (field, recount) = (store.Arrival.Field!, content.Recount(store));
        if (recount is null && !counts.TotalsOf(field).Any())
            return [];
        var own = _ofPayload.GetOrCompute((field, store.Arrival.Content), _ =>
            Follow(graph, field, store.Arrival.Content)
        );
        List<Count> totals =
        [
            .. own.TotalsOf(field),
            .. own.OfContent(field).Where(count => count.Syntax == recount?.Syntax),
        ];
        return totals.Where(total => fits(amounts.GapOf(total, totals, store)));
    }
}
