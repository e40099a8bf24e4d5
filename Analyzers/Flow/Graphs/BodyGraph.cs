using System;
using System.Collections.Concurrent;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Flow;

/// <summary>A control-flow graph with what is computed of it once: liveness, handlers, loop heads, blocks that end the process.</summary>
internal sealed class BodyGraph
{
    private readonly bool[] _observesExceptions;
    private readonly bool[] _isLoopHead;
    private readonly Lazy<bool[]> _endsProcess;
    private readonly bool[] _neverLeaves;
    private readonly Lazy<bool[]> _neverReturns;
    private readonly ConcurrentDictionary<ControlFlowRegion, bool> _handWritten = new(concurrencyLevel: 1, capacity: 1);
    private readonly ConcurrentDictionary<ControlFlowRegion, bool> _failing = new(concurrencyLevel: 1, capacity: 1);
    private readonly Lazy<VariableUses> _uses;
    private readonly Lazy<ImmutableArray<YieldPoint>> _yields;
    private readonly Lazy<HashSet<ISymbol>> _callees;
    private readonly Lazy<bool> _throws;
    private readonly TextSpan[] _compiledOut;

    /// <param name="graph">The graph.</param>
    /// <param name="isFatal">Whether a private method ends the process; asked once the graph is used.</param>
    public BodyGraph(ControlFlowGraph graph, Func<IMethodSymbol, bool> isFatal)
    {
        Graph = graph;
        Liveness = Liveness.Of(graph);
        _observesExceptions = new bool[graph.Blocks.Length];
        _isLoopHead = new bool[graph.Blocks.Length];
        IsIterator = graph.Blocks.Any(b => b.Operations.Any(o => o.Kind is OperationKind.YieldReturn or OperationKind.YieldBreak));
        _yields = new Lazy<ImmutableArray<YieldPoint>>(() => FindYields(graph));
        _uses = new Lazy<VariableUses>(() => new VariableUses(graph));
        _callees = new Lazy<HashSet<ISymbol>>(() => new HashSet<ISymbol>(
            VariableUses.OperationsIn(graph).OfType<IInvocationOperation>().Select(call => call.TargetMethod.OriginalDefinition), SymbolEqualityComparer.Default));
        _throws = new Lazy<bool>(() => graph.OriginalOperation.Syntax.DescendantTokens().Any(token =>
            token.IsKind(SyntaxKind.ThrowKeyword) || (token.IsKind(SyntaxKind.IdentifierToken) && token.ValueText.StartsWith("ThrowIf", StringComparison.Ordinal))));
        _endsProcess = new Lazy<bool[]>(() => FindEnds(graph, method => EndsProcess(method) || isFatal(method)));
        _compiledOut = CompiledOut.WithBranchesIn(graph);
        _neverLeaves = FindTraps(graph, byFinally: true);
        _neverReturns = new Lazy<bool[]>(() => FindTraps(graph, byFinally: false));
        foreach (var block in graph.Blocks)
        {
            _observesExceptions[block.Ordinal] = ObserversOf(block).Any();
            foreach (var predecessor in block.Predecessors)
                _isLoopHead[block.Ordinal] |= predecessor.Source.Ordinal >= block.Ordinal;
        }
    }

    public ControlFlowGraph Graph { get; }

    /// <summary>The body has a <c>yield</c>: it runs when its result is enumerated.</summary>
    public bool IsIterator { get; }

    /// <summary>Where the body yields an element, in order.</summary>
    public ImmutableArray<YieldPoint> Yields => _yields.Value;

    /// <summary>The locals and parameters that the body mentions, in functions within it too.</summary>
    public ImmutableArray<ISymbol> Variables => _uses.Value.Variables;

    /// <summary>The fields and properties that the body gives a value, in functions within it too.</summary>
    public ImmutableArray<ISymbol> WrittenMembers => _uses.Value.WrittenMembers;

    /// <summary>Where the body, or a function within it, gives the variable or member a value.</summary>
    public IEnumerable<SyntaxNode> WritesOf(ISymbol variable) => _uses.Value.WritesOf(variable);

    /// <summary>The body mentions the local or parameter, but no round of the loop gives it another value.</summary>
    public bool IsSteady(int loopHead, ISymbol variable)
    {
        if (!Variables.Contains(variable, SymbolEqualityComparer.Default))
            return false;
        var last = Graph.Blocks[loopHead].Predecessors.Max(p => p.Source.Ordinal);
        var loop = Graph.Blocks.Skip(loopHead).Take(last - loopHead + 1).SelectMany(OperationsOf).Select(o => o.Syntax.Span).ToArray();
        return !WritesOf(variable).Any(write => IsInFunction(write) || loop.Any(span => span.Contains(write.Span)));
    }

    /// <summary>The code stands in a lambda or local function within the body: it runs when that is called.</summary>
    public bool IsInFunction(SyntaxNode code) =>
        code.Ancestors().TakeWhile(node => node != Graph.OriginalOperation.Syntax).Any(node => node is AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax);

    /// <summary>The constant that a condition which ends the loop keeps a local up to: 16 for <c>while (i &lt; 16)</c> and for <c>if (++i > 15) break;</c>. Null where it is no constant.</summary>
    public long? LimitOf(int loopHead, ISymbol variable)
    {
        var last = Graph.Blocks[loopHead].Predecessors.Max(p => p.Source.Ordinal);
        foreach (var block in Graph.Blocks.Skip(loopHead).Take(last - loopHead + 1))
        {
            if (block.BranchValue is IBinaryOperation { Bound.ConstantValue: { HasValue: true, Value: int limit } } condition &&
                (condition.Subject is IIncrementOrDecrementOperation { IsPostfix: false } raised ? raised.Target : condition.Subject) is ILocalReferenceOperation { Local: var counted } &&
                SymbolEqualityComparer.Default.Equals(counted, variable) && (Leaves(block.ConditionalSuccessor) || Leaves(block.FallThroughSuccessor)))
            {
                return condition.Relation is BinaryOperatorKind.LessThanOrEqual or BinaryOperatorKind.GreaterThan ? limit + 1L : limit;
            }
        }

        return null;

        bool Leaves(ControlFlowBranch? branch) => branch?.Destination is not { } next || next.Ordinal > last || (next.ConditionalSuccessor is null && !(next.FallThroughSuccessor?.Destination?.Ordinal <= last));
    }

    /// <summary>The body, or a function within it, calls the method by name.</summary>
    public bool Calls(IMethodSymbol method) => _callees.Value.Contains(method.OriginalDefinition);

    /// <summary>The methods that the body, or a function within it, calls by name.</summary>
    public IEnumerable<IMethodSymbol> Callees => _callees.Value.Cast<IMethodSymbol>();

    /// <summary>The body, or a function within it, mentions its instance.</summary>
    public bool UsesThis => _uses.Value.UsesThis;

    /// <summary>The local functions that the body, or a function within it, names.</summary>
    public ImmutableArray<IMethodSymbol> LocalFunctions => _uses.Value.Functions;

    /// <summary>The body, or a function within it, has a <c>throw</c> or a <c>ThrowIf…</c>.</summary>
    public bool Throws => _throws.Value;

    /// <summary>It computes an argument of a call that the compiler leaves out.</summary>
    public bool IsCompiledOut(IOperation? operation) => _compiledOut.Length > 0 && operation is not null && _compiledOut.Any(call => call.Contains(operation.Syntax.Span));

    /// <summary>The body has a finally that somebody wrote.</summary>
    public bool HasFinally => Graph.Blocks.Any(block => ObserversOf(block).Contains(Graph.Blocks.Length - 1));

    public bool HasLoop => _isLoopHead.Contains(true);

    /// <summary>A few branches, or one expression, and no loop: little to follow.</summary>
    public bool IsShort => Graph.Blocks.Length <= (Graph.OriginalOperation.Syntax.Result is null ? 8 : 20) && !HasLoop;

    /// <summary>Every way on from the block ends the process.</summary>
    public bool EndsProcess(int block) => _endsProcess.Value[block];

    /// <summary>Every way through the body comes to a call of such a method. A loop with a condition is taken to end.</summary>
    public bool AlwaysComesTo(Func<IMethodSymbol, bool> isMeant)
    {
        var ends = FindEnds(Graph, isMeant);
        var before = new List<BasicBlock>(Graph.Blocks.Take(ends[0] ? 0 : 1));
        for (var i = 0; i < before.Count; i++)
        {
            if (before[i].FallThroughSuccessor?.Destination is not { } next)
                return false;
            before.AddRange(new[] { next, before[i].ConditionalSuccessor?.Destination ?? next }.Where(block => !ends[block.Ordinal]).Except(before).ToArray());
        }

        return !before.Exists(block => IsLoopHead(block.Ordinal) && block.BranchValue is null or { ConstantValue.HasValue: true });
    }

    public static bool EndsProcess(IMethodSymbol method) =>
        method is { Name: "FailFast" or "Exit", ContainingType: { Name: "Environment", ContainingNamespace: { Name: "System", ContainingNamespace.IsGlobalNamespace: true } } };

    public Liveness Liveness { get; }

    /// <summary>A call in the block that throws reaches a catch, or a finally that somebody wrote.</summary>
    public bool ObservesExceptions(int block) => _observesExceptions[block];

    public bool IsLoopHead(int block) => _isLoopHead[block];

    /// <summary>Whether somebody wrote the finally block; else it comes from <c>using</c>, <c>lock</c> or <c>foreach</c>.</summary>
    public bool IsHandWritten(ControlFlowRegion region) => _handWritten.TryGetValue(region, out var known) ? known : _handWritten[region] =
        BlocksIn(region).SelectMany(OperationsOf).SelectMany(o => o.DescendantsAndSelf()).Any(d => !d.IsImplicit && d is not ILocalReferenceOperation and not IFlowCaptureReferenceOperation);

    /// <summary>What the block runs: its operations and the value that it branches on or returns.</summary>
    public static IEnumerable<IOperation> OperationsOf(BasicBlock block) =>
        block.BranchValue is { } value ? block.Operations.Append(value) : block.Operations;

    private static ImmutableArray<YieldPoint> FindYields(ControlFlowGraph graph) => graph.Blocks
        .SelectMany(b => b.Operations.Select((o, i) => (Operation: o, At: new YieldPoint(b, i))))
        .Where(p => p.Operation.Kind == OperationKind.YieldReturn)
        .Select(p => p.At)
        .ToImmutableArray();

    private static bool[] FindEnds(ControlFlowGraph graph, Func<IMethodSymbol, bool> endsProcess)
    {
        var ends = new bool[graph.Blocks.Length];
        foreach (var block in graph.Blocks)
        {
            ends[block.Ordinal] = block.Operations.Any(o => o.DescendantsAndSelf().OfType<IInvocationOperation>().Any(i => endsProcess(i.TargetMethod)));
        }

        for (var changed = ends.Any(e => e); changed;)
        {
            changed = false;
            foreach (var block in graph.Blocks)
            {
                var next = new[] { block.FallThroughSuccessor?.Destination, block.ConditionalSuccessor?.Destination }.Where(b => b is not null).ToArray();
                if (!ends[block.Ordinal] && next.Length > 0 && next.All(b => ends[b!.Ordinal]))
                    changed = ends[block.Ordinal] = true;
            }
        }

        return ends;
    }

    /// <summary>The region reports, releases or hands on what the local holds, on some way through it.</summary>
    public bool Discharges(ControlFlowRegion region, ISymbol? local, MemTrace.Analyzers.Contracts.MemoryContracts contracts) =>
        local is not null && IsOf(region) &&
        BlocksIn(region)
            .Where(b => b.IsReachable)
            .SelectMany(b => b.Operations)
            .SelectMany(o => o.DescendantsAndSelf())
            .OfType<IInvocationOperation>()
            .Where(i => contracts.For(i.TargetMethod) is { Bytes: null } and ({ Reports: true } or { Releases: true }))
            .Any(i => i.Syntax.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name => name.Identifier.ValueText == local.Name || name.Meant.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().Any(meant => meant.Identifier.ValueText == local.Name)));

    /// <summary>The region has a <c>throw</c>, or calls. One that discharges something and has no <c>throw</c> does not count: what that does shows at its call.</summary>
    public bool MayFail(ControlFlowRegion region, Func<IMethodSymbol, bool> discharges) => _failing.GetOrAdd(region, _ =>
    {
        var calls = BlocksIn(region).SelectMany(block => block.Operations).SelectMany(step => step.Descendants()).OfType<IInvocationOperation>().Where(call => !call.IsImplicit).ToArray();
        return BlocksIn(region).Any(block => block.FallThroughSuccessor?.Semantics == ControlFlowBranchSemantics.Throw) || (calls.Length > 0 && !calls.Any(call => discharges(call.TargetMethod)));
    });

    /// <summary>There is a loop in the region.</summary>
    public bool Repeats(ControlFlowRegion region) =>
        BlocksIn(region).Any(b => b.Predecessors.Any(p => p.Source.Ordinal >= b.Ordinal && p.Source.Ordinal <= region.LastBlockOrdinal));

    private IEnumerable<BasicBlock> BlocksIn(ControlFlowRegion region) =>
        Graph.Blocks.Skip(region.FirstBlockOrdinal).Take(region.LastBlockOrdinal - region.FirstBlockOrdinal + 1);

    /// <summary>Whether the region is this body's, and not one of a callee that the exception came through.</summary>
    private bool IsOf(ControlFlowRegion region)
    {
        // The root of a lambda's graph stands in a region of the graph around it.
        while (region.Kind != ControlFlowRegionKind.Root)
            region = region.EnclosingRegion!;
        return ReferenceEquals(region, Graph.Root);
    }

    /// <summary>The body cannot be left any more from the block on.</summary>
    public bool NeverLeaves(int block) => _neverLeaves[block];

    /// <summary>From the block on the body is left, if at all, by an exception that no <c>catch</c> of its own takes.</summary>
    public bool NeverReturns(int block) => _observesExceptions[block] && _neverReturns.Value[block];

    /// <summary>The branches that can be taken: of <c>while (true)</c> only the one into the loop.</summary>
    private static ControlFlowBranch?[] TakenFrom(BasicBlock block)
    {
        if (block.BranchValue?.ConstantValue is not { HasValue: true, Value: bool value } || block.ConditionKind == ControlFlowConditionKind.None)
            return new[] { block.FallThroughSuccessor, block.ConditionalSuccessor };
        return new[] { value == (block.ConditionKind == ControlFlowConditionKind.WhenTrue) ? block.ConditionalSuccessor : block.FallThroughSuccessor };
    }

    /// <summary>A loop that has no other end is left by an exception where somebody waits for one: <c>try { while (true) await Step(); } catch (OperationCanceledException) { }</c>.</summary>
    private bool[] FindTraps(ControlFlowGraph graph, bool byFinally)
    {
        var leaves = new bool[graph.Blocks.Length];
        for (var end = graph.Blocks[graph.Blocks.Length - 1]; end is not null; end = graph.Blocks.FirstOrDefault(b => !leaves[b.Ordinal] && ObserversOf(b).Any(observer => leaves[observer] && (byFinally || observer != graph.Blocks.Length - 1)) && MayThrow(b)))
        {
            leaves[end.Ordinal] = true;
            for (var changed = true; changed;)
            {
                changed = false;
                foreach (var block in graph.Blocks.Reverse().Where(b => !leaves[b.Ordinal]))
                {
                    if (TakenFrom(block).Any(branch => branch is not null && (branch.Destination is { } next ? leaves[next.Ordinal] : branch.Semantics != ControlFlowBranchSemantics.None)))
                        changed = leaves[block.Ordinal] = true;
                }
            }
        }

        return leaves.Select(l => !l).ToArray();

        static bool MayThrow(BasicBlock block) => OperationsOf(block).Any(o => o.DescendantsAndSelf().Any(d => d is IInvocationOperation or IAwaitOperation));
    }

    /// <summary>The finally or filter that the block is in; null outside of both.</summary>
    public static ControlFlowRegion? HandlerAround(BasicBlock block)
    {
        var region = block.EnclosingRegion;
        while (region is not null && region.Kind is not (ControlFlowRegionKind.Finally or ControlFlowRegionKind.Filter))
            region = region.EnclosingRegion;
        return region;
    }

    /// <summary>Where code of the body goes on if a call in the block throws: its catch blocks, and the end of the graph behind a finally that somebody wrote.</summary>
    private IEnumerable<int> ObserversOf(BasicBlock block)
    {
        for (var region = block.EnclosingRegion; region.Kind != ControlFlowRegionKind.Root; region = region.EnclosingRegion!)
        {
            if (region.Kind != ControlFlowRegionKind.Try)
                continue;
            var group = region.EnclosingRegion!;
            if (group.Kind == ControlFlowRegionKind.TryAndCatch)
            {
                foreach (var handler in group.NestedRegions.Skip(1))
                    yield return handler.FirstBlockOrdinal;
            }
            else if (IsHandWritten(group.NestedRegions[1]))
            {
                yield return Graph.Blocks.Length - 1;
            }
        }
    }
}
