using MemTrace.Analyzers;
using MemTrace.Analyzers.Holders.Control;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.CodeFixes.Counting;

/// <summary>
/// The orders in which some code can have its effects. It is a nondeterministic automaton over the compiler's control flow graphs:
/// each test may go either way, and each function, <c>catch</c> block and <c>finally</c> block may start at any time.
/// </summary>
internal sealed class EffectGraph
{
    private static readonly Effect s_end = new(Member: null, Code: "return");

    private readonly Dictionary<BasicBlock, List<Effect>> _effects = [];
    private readonly List<State> _starts = [];
    private readonly ObservableEffects _observable;

    public EffectGraph(IEnumerable<SyntaxNode> bodies, ObservableEffects observable)
    {
        _observable = observable;
        foreach (
            var graph in bodies
                .Select(body => ControlFlowGraph.Create(body, observable.Model))
                .OfType<ControlFlowGraph>()
        )
            Add(graph);
    }

    /// <summary>Compares two automata by the subset construction.</summary>
    /// <returns>An effect that only this one can have next after some others, and one that only the other can. Both are null if they are equal.</returns>
    public (Effect? OnlyHere, Effect? OnlyThere) FirstDifference(EffectGraph other)
    {
        List<(HashSet<State> Here, HashSet<State> There)> pairs = [([.. _starts], [.. other._starts])];
        for (var i = 0; i < pairs.Count; i++)
        {
            var (here, there) = (Moves(pairs[i].Here), other.Moves(pairs[i].There));
            var (onlyHere, onlyThere) = (FirstMissing(here, there), FirstMissing(there, here));
            if ((onlyHere ?? onlyThere) is not null)
                return (onlyHere, onlyThere == s_end && onlyHere is not null ? null : onlyThere);
            foreach (
                var next in here.Where(next =>
                    !pairs.Exists(pair => pair.Here.SetEquals(next) && pair.There.SetEquals(there[next.Key]))
                )
            )
                pairs.Add(([.. next], [.. there[next.Key]]));
        }

        return default;

        static Effect? FirstMissing(ILookup<Effect, State> moves, ILookup<Effect, State> others) =>
            moves.FirstOrDefault(move => !others.Contains(move.Key))?.Key;
    }

    private void Add(ControlFlowGraph graph)
    {
        foreach (var block in graph.Blocks)
            _effects[block] = [.. _observable.In(block)];

        // A function without effects, such as a new size, adds no order.
        if (graph.Blocks.Any(block => _effects[block].Count > 0))
        {
            _effects[graph.Blocks[^1]].Add(s_end);
            var starts = Graphs.Closure([graph.Root], region => region.NestedRegions).Where(StartsByItself);
            _starts.AddRange(starts.Select(region => new State(graph, region.FirstBlockOrdinal, Done: 0, Then: null)));
        }

        var lambdas = graph.Blocks.SelectMany(PointGraph.StatementsOf).SelectMany(code => code.DescendantsAndSelf());
        foreach (var lambda in lambdas.OfType<IFlowAnonymousFunctionOperation>())
            Add(graph.GetAnonymousFunctionControlFlowGraph(lambda));
        foreach (var function in graph.LocalFunctions)
            Add(graph.GetLocalFunctionControlFlowGraph(function));
    }

    private static bool StartsByItself(ControlFlowRegion region) =>
        region.Kind
            is ControlFlowRegionKind.Root
                or ControlFlowRegionKind.Catch
                or ControlFlowRegionKind.Filter
                or ControlFlowRegionKind.Finally;

    /// <summary>The effects that can come next, each with the states after it.</summary>
    private ILookup<Effect, State> Moves(HashSet<State> states) =>
        Graphs
            .Closure(states, state => NextEffect(state) is null ? Successors(state) : [])
            .Where(state => NextEffect(state) is not null)
            .ToLookup(state => NextEffect(state)!, state => state with { Done = state.Done + 1 });

    private Effect? NextEffect(State state) => _effects[state.Graph.Blocks[state.Block]].ElementAtOrDefault(state.Done);

    /// <summary>A branch runs the <c>finally</c> blocks that it leaves before it reaches its destination.</summary>
    private static IEnumerable<State> Successors(State state)
    {
        var block = state.Graph.Blocks[state.Block];
        foreach (var branch in new[] { block.ConditionalSuccessor, block.FallThroughSuccessor })
        {
            if (branch is { Destination: { } destination })
                yield return branch
                    .FinallyRegions.Reverse()
                    .Aggregate(new State(state.Graph, destination.Ordinal, Done: 0, state.Then), (then, region) =>
                        new(state.Graph, region.FirstBlockOrdinal, Done: 0, then)
                    );
            else if (
                branch?.Semantics == ControlFlowBranchSemantics.StructuredExceptionHandling
                && state.Then is { } next
            )
                yield return next;
        }
    }

    /// <param name="Graph">The function.</param>
    /// <param name="Block">The ordinal of a block.</param>
    /// <param name="Done">How many of its effects are over.</param>
    /// <param name="Then">Where the running <c>finally</c> block leads, or null.</param>
    private sealed record State(ControlFlowGraph Graph, int Block, int Done, State? Then);
}
