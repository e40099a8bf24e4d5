using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>The worklist: carries states along the edges of the graph until no new state appears.</summary>
internal sealed partial class Evaluator
{
    /// <summary>How many states are kept apart where no copy is made: all that can show is that a parameter is reported, on any path.</summary>
    private const int MaximumStatesOfBorrower = 8;

    /// <summary>The same for private code that is followed from its call.</summary>
    private const int MaximumStatesOfCallee = 32;

    /// <summary>Of how many states that differ in what is owed a block takes samples at a time.</summary>
    private const int KindsOfSamples = 32;

    private IOperation? _currentOperation;
    private Walk? _walk;
    private int _work;
    private bool _takesSamples;
    private int _kindsOfSamples;
    public bool OnlyBorrows { get; private set; }

    private Location? CurrentLocation => _currentOperation?.Syntax.GetLocation();

    private int? _entering;

    private bool EndsProcess => Frame is not null && Frame.Body.EndsProcess(_entering ?? Frame.Block);

    private sealed class Walk(Frame frame, int first, int last, BodyResult result, Walk? outer, Thrown? unwinding)
    {
        public Frame Frame { get; } = frame;

        public int First { get; } = first;

        public int Last { get; } = last;

        public BodyResult Result { get; } = result;

        public Walk? Outer { get; } = outer;

        /// <summary>The exception because of which the region runs; it goes on where a handler inside has taken another.</summary>
        public Thrown? Unwinding { get; } = unwinding;

        public Dictionary<int, Disjuncts> Blocks { get; } = new();

        public SortedSet<int> Pending { get; } = new();

        /// <summary>States at the end of the finally or filter region that is walked.</summary>
        public List<State> Ended { get; } = new();

        public bool Contains(int block) => block >= First && block <= Last;
    }

    /// <summary>Paths were joined that differ in what is owed, which may hide a fault.</summary>
    public bool HasBlurred { get; private set; }

    /// <summary>From here on no states are joined: where there are too many, a sample of them goes on. What such a run finds is so; it may overlook the rest.</summary>
    /// <param name="steps">How many it may take.</param>
    /// <param name="isSparing">So few go on that calls within calls, too, come to their end.</param>
    public void TakeSamples(int steps, bool isSparing) => (_takesSamples, _work, _kindsOfSamples) = (true, Context.Options.MaxWork - steps, isSparing ? KindsOfSamples / 8 : KindsOfSamples);

    /// <summary>Another evaluator of the same root, for the same verdict: one that was stopped in the middle of an operation is of no more use.</summary>
    public Evaluator Successor(Frame root)
    {
        var fresh = new Evaluator(Context, Verdict, Ids);
        fresh.Enter(root);
        return fresh;
    }

    private void Spend()
    {
        if (++_work > (OnlyBorrows ? Context.Options.MaxWork / 8 : Context.Options.MaxWork))
            throw new WorkExceededException();
    }

    /// <summary>All ways out of the body from the given states, from its start or from where it yielded.</summary>
    public BodyResult Run(Frame frame, IEnumerable<State> entries, YieldPoint? after = null)
    {
        System.Runtime.CompilerServices.RuntimeHelpers.EnsureSufficientExecutionStack();
        var (outerFrame, outerWalk, outerOperation, outerThrows) = (Frame, _walk, _currentOperation, _throws);
        Frame = frame;
        _throws = new();
        var result = new BodyResult();
        var starts = entries.ToArray();
        var walk = new Walk(frame, 0, frame.Graph.Blocks.Length - 1, result, null, starts.FirstOrDefault()?.Unwinding);
        _walk = walk;
        foreach (var start in starts)
        {
            if (after is null)
                Enqueue(walk, 0, start);
            else
                Process(walk, after.Block, start, after.Operation + 1);
        }

        Drain(walk);
        (Frame, _walk, _currentOperation, _throws) = (outerFrame, outerWalk, outerOperation, outerThrows);
        return result;
    }

    private void Enqueue(Walk walk, int block, State state)
    {
        if (!walk.Blocks.TryGetValue(block, out var disjuncts))
        {
            walk.Blocks[block] = disjuncts = new Disjuncts(
                BoundFor(walk.Frame),
                variable => new UnknownValue(Ids.Of(walk.Frame, variable, block, "joined")),
                walk.Frame.Body.IsLoopHead(block) ? variable => walk.Frame.Body.IsSteady(block, variable) : null,
                variable => walk.Frame.Body.LimitOf(block, variable),
                new Turns(number => Cycles.Of(walk.Frame.Graph.OriginalOperation, number)))
            {
                TakesSamples = _takesSamples,
                DistinctDuties = OnlyBorrows ? 0 : Context.Options.MaxStates / 10,
            };
        }

        if (disjuncts.Add(state, isEntered: block > walk.Frame.Block))
            walk.Pending.Add(block);
        HasBlurred |= disjuncts.HasBlurred;
    }

    /// <summary>Long bodies keep fewer states apart, and so do callees, so that the work stays in proportion.</summary>
    private int BoundFor(Frame frame)
    {
        if (_takesSamples)
            return frame.Graph.Blocks.Length <= 120 ? _kindsOfSamples : Math.Min(_kindsOfSamples, KindsOfSamples / 4);
        var most = OnlyBorrows ? Math.Min(MaximumStatesOfBorrower, Context.Options.MaxStates) : Context.Options.MaxStates;
        return frame.Graph.Blocks.Length switch
        {
            _ when frame.Caller is not null => Math.Min(MaximumStatesOfCallee, most),
            <= 120 => most,
            <= 500 => Math.Max(1, most / 6),
            <= 1000 => Math.Max(1, most / 20),
            _ => Math.Max(1, most / 160),
        };
    }

    private void Drain(Walk walk)
    {
        var outer = _walk;
        _walk = walk;
        while (walk.Pending.Count > 0)
        {
            // Samples are followed to their end round by round, since the steps may run out.
            var ordinal = _takesSamples ? walk.Pending.Max : walk.Pending.Min;
            walk.Pending.Remove(ordinal);
            foreach (var state in walk.Blocks[ordinal].TakeNew())
                Process(walk, walk.Frame.Graph.Blocks[ordinal], state);
        }

        _walk = outer;
    }

    private void Process(Walk walk, BasicBlock block, State state, int first = 0)
    {
        Spend();
        walk.Frame.Block = block.Ordinal;
        if (block.Kind == BasicBlockKind.Exit)
        {
            walk.Result.Normal.Add(state);
            return;
        }

        var states = new List<State> { state };
        for (var i = first; i < block.Operations.Length; i++)
        {
            if (walk.Frame.Body.IsCompiledOut(block.Operations[i]))
                continue;
            var outcomes = Evaluated(block.Operations[i], states);
            if (walk.Frame.IsStepped && block.Operations[i].Kind == OperationKind.YieldReturn)
            {
                walk.Result.Yielded.AddRange(outcomes.Select(o => (o.State, o.Value, new YieldPoint(block, i))));
                FlushThrows(block);
                return;
            }

            states = outcomes is [var only] ? [only.State] : Merged(outcomes.Select(r => r.State).Distinct().ToList(), BoundFor(walk.Frame), walk.Frame, block.Ordinal);
            FlushThrows(block);
            if (states.Count == 0)
                return;
            if (walk.Frame.Caller is null && block.Operations[i].Kind == OperationKind.YieldReturn)
                NoteAbandoned(block, block.Operations[i].Syntax, states);
        }

        if (walk.Frame.Body.IsCompiledOut(block.BranchValue))
            SkipBranch(walk, block, states);
        else if (block.ConditionKind != ControlFlowConditionKind.None && block.BranchValue is { } condition)
            Branch(walk, block, condition, states);
        else
            FollowUnconditional(walk, block, states);
    }

    /// <summary>
    /// A consumer that stops at the yield runs the finally blocks around it. What they do to a copy that it was given, they do a second time;
    /// what they do not release stays unreleased, as where any call throws. Nothing else is said of that way.
    /// </summary>
    private void NoteAbandoned(BasicBlock block, SyntaxNode yield, List<State> states)
    {
        var finallies = new List<ControlFlowRegion>();
        for (var region = block.EnclosingRegion; region.EnclosingRegion is { } outer; region = outer)
        {
            if (region.Kind == ControlFlowRegionKind.Try && outer.Kind == ControlFlowRegionKind.TryAndFinally)
                finallies.Add(outer.NestedRegions[1]);
        }

        var missesReleases = Context.Options.AllExceptions && states.Exists(state => state.Copies.Any(copy => copy.NeedsRelease));
        if (!missesReleases && !finallies.Exists(Frame.Body.IsHandWritten))
            return;
        var stop = new Thrown(false, null, yield, []);
        var abandoned = Try(() =>
        {
            var ended = finallies.Aggregate(states.ConvertAll(state => state.Clone()), (left, region) => RunRegion(region, left));
            foreach (var state in missesReleases ? ended : [])
                Within(state, () => Settle(Frame, stop));
        });
        foreach (var (site, record) in abandoned.Records)
        {
            Verdict.NoteAll(Verdict.Of(site).ReportedTwice, record.ReportedTwice);
            Verdict.NoteAll(Verdict.Of(site).ReleasedTwice, record.ReleasedTwice);
            foreach (var loss in record.Losses.Where(loss => missesReleases && loss is { NeedsRelease: true, Missing: MemoryPortion.None, Thrown: null or { IsExplicit: false, IsCaught: false } }))
                Verdict.Lose(site, loss with { Thrown = stop });
        }
    }

    /// <summary>Every way through code that is not there leads to the same; a <c>throw</c> in it leads nowhere.</summary>
    private void SkipBranch(Walk walk, BasicBlock block, List<State> states)
    {
        foreach (var next in new[] { block.FallThroughSuccessor?.Destination, block.ConditionalSuccessor?.Destination }.OfType<BasicBlock>())
            states.ForEach(state => Enqueue(walk, next.Ordinal, state.Clone()));
    }

    /// <summary>The states themselves up to a bound; beyond it, those that agree in what is owed are joined.</summary>
    private List<State> Merged(List<State> states, int bound, Frame frame, object place)
    {
        if (states.Count <= bound)
            return states;
        var disjuncts = new Disjuncts(bound, variable => new UnknownValue(Ids.Of(frame, variable, place, "merged"))) { TakesSamples = _takesSamples };
        foreach (var state in states)
            disjuncts.Add(state);
        HasBlurred |= disjuncts.HasBlurred;
        return disjuncts.TakeNew().ToList();
    }

    private List<(State State, Value Value)> Evaluated(IOperation operation, List<State> states, bool byReference = false)
    {
        _currentOperation = operation;
        return EvaluateAll(states, operation, byReference);
    }

    private void Branch(Walk walk, BasicBlock block, IOperation condition, List<State> states)
    {
        foreach (var (state, value) in Evaluated(condition, states))
        {
            foreach (var outcome in new[] { true, false })
            {
                var takesConditional = outcome == (block.ConditionKind == ControlFlowConditionKind.WhenTrue);
                var branch = takesConditional ? block.ConditionalSuccessor : block.FallThroughSuccessor;
                foreach (var narrowed in Assumptions.Assume(state.Clone(), value, outcome))
                {
                    if ((!outcome && IsPastEveryCase(condition, narrowed)) || IsPastEveryName(condition, value, outcome, narrowed))
                        continue;
                    if (!condition.ConstantValue.HasValue)
                        narrowed.Path = new PathNode(narrowed.Path, PathNodeKind.Branch, condition.Syntax, outcome);
                    Go(walk, block, branch, narrowed);
                }
            }
        }

        FlushThrows(block);
    }

    private void FollowUnconditional(Walk walk, BasicBlock block, List<State> states)
    {
        var branch = block.FallThroughSuccessor;
        if (block.BranchValue is not { } operation)
        {
            foreach (var state in states)
                Go(walk, block, branch, state);
            return;
        }

        var returnsPlace = walk.Frame is { Caller: not null, Method.ReturnsByRef: true } && branch?.Semantics == ControlFlowBranchSemantics.Return;
        var outcomes = Evaluated(operation, states, returnsPlace);
        if (walk.Frame.Caller is null && branch?.Semantics == ControlFlowBranchSemantics.Return)
            outcomes = outcomes.SelectMany(o => Delivered(o.State, o.Value, operation)).Select(o => (o.State, TakenOut(o.State, o.Value, operation))).ToList();
        foreach (var (state, value) in outcomes)
        {
            if (branch?.Semantics == ControlFlowBranchSemantics.Throw)
            {
                var type = ThrownType(operation);
                Within(state, () => type = Carry(value, type));
                Raise(state, block.EnclosingRegion, new Thrown(true, type, operation.Syntax, ImmutableArray<ControlFlowRegion>.Empty));
                continue;
            }

            if (branch?.Semantics == ControlFlowBranchSemantics.Return)
            {
                state.Set(Variable.Result(walk.Frame), value);
                Within(state, () => NoteReturned(operation, value));
                state.LeftAt = operation.Syntax;
                if (walk.Frame.Caller is null && !IsHandedOutLast(walk.Frame, branch))
                    Within(state, () => HandOut(value, operation.Syntax.GetLocation()));
            }

            Go(walk, block, branch, state);
        }

        FlushThrows(block);
    }

    private static ITypeSymbol? ThrownType(IOperation operation) =>
        operation is IConversionOperation conversion ? ThrownType(conversion.Operand) : operation.Type;

    private void FlushThrows(BasicBlock block)
    {
        if (_throws.Count == 0)
            return;
        var thrown = _throws;
        _throws = new();
        foreach (var (state, exception) in thrown)
        {
            DropCutOff(state);
            Raise(state, block.EnclosingRegion, exception);
        }
    }

    private void Go(Walk walk, BasicBlock from, ControlFlowBranch? branch, State state)
    {
        if (branch is null)
            return;
        switch (branch.Semantics)
        {
            case ControlFlowBranchSemantics.StructuredExceptionHandling:
                EndOfHandler(walk, from, state);
                return;
            case ControlFlowBranchSemantics.Rethrow:
                Raise(state, from.EnclosingRegion, new Thrown(true, state.InFlight?.Type, Syntax(from), []) { OtherThan = state.InFlight?.OtherThan ?? [] });
                return;
            case ControlFlowBranchSemantics.Throw:
                Raise(state, from.EnclosingRegion, new Thrown(true, null, Syntax(from), ImmutableArray<ControlFlowRegion>.Empty));
                return;
            case ControlFlowBranchSemantics.ProgramTermination or ControlFlowBranchSemantics.Error:
                return;
        }

        if (branch.Destination is not { } destination)
            return;
        var states = BehindFilter(state, branch);
        foreach (var region in branch.FinallyRegions)
            states = RunRegion(region, states);
        if (IsHandedOutLast(walk.Frame, branch))
            states.ForEach(left => Within(left, () => HandOut(left.Get(Variable.Result(walk.Frame)) ?? Value.Null, Syntax(from).GetLocation())));
        foreach (var result in states)
        {
            ForgetLeft(walk.Frame, branch, result);
            Enter(walk, destination.Ordinal, result);
        }
    }

    /// <summary>
    /// What an unmarked member returns through a finally that somebody wrote is judged as it is after that: <c>try { return batch; } finally { trace.Report(batch); }</c>.
    /// So is what a marked member returns through one that may throw: then nobody gets it.
    /// </summary>
    private bool IsHandedOutLast(Frame frame, ControlFlowBranch branch) =>
        branch.Semantics == ControlFlowBranchSemantics.Return && frame is { Caller: null, Method: { } method } && branch.FinallyRegions.Any(frame.Body.IsHandWritten) &&
        ((!IsPrivate(method) && RootContract(frame).Tracks is null) || branch.FinallyRegions.Any(region => frame.Body.MayFail(region, called => Discharges(Contracts.For(called)))));

    /// <summary>A struct that is declared in a loop is another one in each round, also where it is filled field by field; nobody else has been given a new variable.</summary>
    private static void ForgetLeft(Frame frame, ControlFlowBranch branch, State state)
    {
        foreach (var local in branch.LeavingRegions.SelectMany(region => region.Locals))
        {
            state.Remove(new Variable(SetByOthers, local));
            if (local is { IsRef: false } && IsLookedInto(local.Type) && !frame.Body.Liveness.IsCaptured(local))
                state.Remove(Variable.Of(local));
        }
    }

    private void Within(State state, Action action)
    {
        var outer = S;
        S = state;
        action();
        S = outer;
    }

    private SyntaxNode Syntax(BasicBlock block) =>
        block.BranchValue?.Syntax ?? block.Operations.LastOrDefault()?.Syntax ?? _currentOperation?.Syntax ?? Frame.Graph.OriginalOperation.Syntax;

    private void Enter(Walk walk, int block, State state)
    {
        if (IsNoMatch(walk.Frame.Graph.Blocks[block]))
            return;

        // Until a filter holds, the try block has not been left.
        if (BodyGraph.HandlerAround(walk.Frame.Graph.Blocks[block]) is not { Kind: ControlFlowRegionKind.Filter })
        {
            _entering = block;
            Prune(walk.Frame, state, block);
            _entering = null;
        }

        if (walk.Frame.Body.IsLoopHead(block))
            Within(state, () => ForgetKeys(local => walk.Frame.Body.IsSteady(block, local)));
        if (walk.Frame.Body.IsLoopHead(block) && block <= walk.Frame.Block && IsTrap(walk.Frame.Body, block) && walk.Blocks.TryGetValue(block, out var before))
            JudgeTrapped(state, before);
        Enqueue(WalkOf(walk, block), block, state);
    }

    private static Walk WalkOf(Walk walk, int block)
    {
        while (!walk.Contains(block) && walk.Outer is { } outer)
            walk = outer;
        return walk;
    }

    /// <summary>A <c>finally</c> that has nothing to do with copies makes no way out of an endless loop.</summary>
    private bool IsTrap(BodyGraph body, int block) => body.NeverLeaves(block) ||
        (body.NeverReturns(block) && !body.Graph.OriginalOperation.Syntax.DescendantNodes().OfType<FinallyClauseSyntax>().Any(MayDischarge));

    /// <summary>It names something that matters, or calls a function or delegate of the code around it.</summary>
    private bool MayDischarge(FinallyClauseSyntax clause) =>
        clause.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not { } member || Contracts.MentionsIn(member).Any(clause.Span.Contains) ||
        clause.DescendantNodes().Any(node => node is InvocationExpressionSyntax { Expression: SimpleNameSyntax } or IdentifierNameSyntax { Identifier.ValueText: "Invoke" });

    /// <summary>A loop that is never left holds what it came with for ever; that of a worker, what the worker can name.</summary>
    private void JudgeTrapped(State state, Disjuncts before)
    {
        var held = WaitingWith(Frame, state);
        foreach (var copy in state.Copies.Where(c => c.IsPending && !c.IsMany && held?.Contains(c.Id) != false).ToArray())
        {
            if (before.Any(s => s.Object(copy.Id) is CopyObject { IsPending: true } known && ReferenceEquals(known.Site, copy.Site)))
                Judge(state, copy, null, null);
        }
    }

    /// <summary>Forgets what cannot be read from the block on, and judges what nobody can reach any more.</summary>
    private void Prune(Frame frame, State state, int block)
    {
        var liveness = frame.Body.Liveness;

        // What the member was passed is judged by the exception with which it leaves.
        var throws = frame.Caller is null && frame.Graph.Blocks[block].FallThroughSuccessor?.Semantics == ControlFlowBranchSemantics.Throw;
        var unnamed = new List<TermValue>();
        foreach (var variable in state.Variables.Keys.ToArray())
        {
            var isOwn = variable.Owner switch
            {
                Frame owner => ReferenceEquals(owner, frame),
                ISymbol symbol => frame.Method is not null && SymbolEqualityComparer.Default.Equals(symbol.ContainingSymbol, frame.Method.OriginalDefinition),
                _ => false,
            };
            if (!isOwn || liveness.IsLive(block, variable) || Variable.Result(frame).Equals(variable) || Carrier.Equals(variable) || (throws && variable.Owner is IParameterSymbol))
                continue;
            unnamed.AddRange(NowUnnamed(state, state.Get(variable)!));
            state.Remove(variable);
        }

        LeaveUnnamed(state, frame, unnamed, () => Collect(state, null, null));
        ForgetAnswers(state, frame, block);
        if (frame.Caller is null)
        {
            state.Forget(key => key is TermValue { Kind: TermKind.Member, Data: ISymbol member } &&
                                SymbolEqualityComparer.Default.Equals(member.ContainingSymbol, frame.Method?.ContainingType) &&
                                !frame.IsOwnerRun && !IsReadLater(frame.Body, block, member.OriginalDefinition) && !state.Variables.Values.Any(held => held.Contains(key.Equals)));
        }
    }

    /// <summary>By the body itself, or by private code that it is still to call.</summary>
    private bool IsReadLater(BodyGraph body, int block, ISymbol member) => body.Liveness.IsRead(block, member) ||
        body.Callees.Any(callee => callee.MethodKind == MethodKind.Ordinary && IsPrivate(callee) && body.Liveness.IsRead(block, callee) && Context.Graphs.NamesReachedFrom(callee).Contains(member.Name));

    private List<State> RunRegion(ControlFlowRegion region, List<State> states)
    {
        var outer = _walk!;
        var walk = new Walk(outer.Frame, region.FirstBlockOrdinal, region.LastBlockOrdinal, outer.Result, outer, states.FirstOrDefault()?.Unwinding);
        var finallies = _finallies;

        // An exception that leaves a finally runs those around it, not in it.
        _finallies = _finallies.RemoveAll(f => ReferenceEquals(f.Frame, outer.Frame) && !IsWithin(region, f.Region));
        if (outer.Frame.Body.IsHandWritten(region))
            _finallies = _finallies.Add((outer.Frame, region));
        var (throws, operation, block) = (_throws, _currentOperation, outer.Frame.Block);
        _throws = new();
        foreach (var state in states)
        {
            Prune(outer.Frame, state, region.FirstBlockOrdinal);
            Enqueue(walk, region.FirstBlockOrdinal, state);
        }

        Drain(walk);
        (_throws, _currentOperation, outer.Frame.Block) = (throws, operation, block);
        _finallies = finallies;
        return walk.Ended.Distinct().ToList();
    }

    private static bool IsWithin(ControlFlowRegion inner, ControlFlowRegion outer) =>
        inner.FirstBlockOrdinal >= outer.FirstBlockOrdinal && inner.LastBlockOrdinal <= outer.LastBlockOrdinal;
}
