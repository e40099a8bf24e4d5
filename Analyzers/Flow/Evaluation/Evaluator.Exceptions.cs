using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>The way of an exception: through the handlers that may take it and the finally blocks that it runs, out of the body.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The end of a finally goes on where the way into it leads; a filter that does not hold passes the exception on.</summary>
    private void EndOfHandler(Walk walk, BasicBlock from, State state)
    {
        if (BodyGraph.HandlerAround(from) is { Kind: ControlFlowRegionKind.Filter } filter)
        {
            var handler = filter.EnclosingRegion!;
            var thrown = state.InFlight ?? new Thrown(true, null, Syntax(from), ImmutableArray<ControlFlowRegion>.Empty);
            RaiseFrom(state, handler.EnclosingRegion!, thrown, after: handler);
            return;
        }

        walk.Ended.Add(state);
    }

    /// <summary>Carries an exception outwards: through catch blocks that may take it, finally blocks that it runs, out of the body.</summary>
    private void Raise(State state, ControlFlowRegion region, Thrown thrown)
    {
        for (var current = region; current.Kind != ControlFlowRegionKind.Root; current = current.EnclosingRegion!)
        {
            if (current.Kind == ControlFlowRegionKind.Try)
            {
                RaiseFrom(state, current.EnclosingRegion!, thrown, after: null);
                return;
            }
        }

        LeaveBody(state, thrown);
    }

    private void RaiseFrom(State state, ControlFlowRegion group, Thrown thrown, ControlFlowRegion? after)
    {
        if (group.Kind == ControlFlowRegionKind.TryAndCatch)
        {
            foreach (var handler in group.NestedRegions.Skip(after is null ? 1 : group.NestedRegions.IndexOf(after) + 1))
            {
                var catches = Catches(handler, thrown);
                if (catches == false)
                    continue;
                if (handler.Kind == ControlFlowRegionKind.FilterAndHandler)
                    EnterHandler(state.Clone(), handler, thrown);
                else
                    Unwind(state.Clone(), thrown).ForEach(unwound => EnterHandler(unwound, handler, thrown with { Passed = [] }));
                // A filter that does not hold passes it on at its end.
                if (catches == true)
                    return;
                thrown = thrown.Tested(handler.ExceptionType!, outcome: false);
            }
        }
        else if (group.Kind == ControlFlowRegionKind.TryAndFinally)
        {
            thrown = thrown with { Passed = thrown.Passed.Add(group) };
        }

        var states = new List<State> { state };
        if (!thrown.Passed.IsEmpty && !HandlersAround(group.EnclosingRegion, thrown).Any(handler => handler.Kind == ControlFlowRegionKind.FilterAndHandler && _walk!.Contains(handler.FirstBlockOrdinal)))
            (states, thrown) = (Unwind(state, thrown), thrown.Passed.Aggregate(thrown with { Passed = [] }, Through));
        foreach (var result in states)
        {
            if (group.EnclosingRegion is { } enclosing)
                Raise(result, enclosing, thrown);
            else
                LeaveBody(result, thrown);
        }
    }

    private void EnterHandler(State state, ControlFlowRegion handler, Thrown thrown)
    {
        state.InFlight = thrown with { Type = thrown.Type ?? handler.ExceptionType, Finallies = ImmutableArray<ControlFlowRegion>.Empty };
        if (handler.Locals.IsEmpty && handler.Kind != ControlFlowRegionKind.FilterAndHandler)
            state.Remove(Carrier);
        state.Unwinding = WalkOf(_walk!, handler.FirstBlockOrdinal).Unwinding;
        state.Path = new PathNode(state.Path, PathNodeKind.Exception, thrown.Source);
        Enter(_walk!, handler.FirstBlockOrdinal, state);
    }

    /// <summary>Runs the finally blocks that the exception has passed.</summary>
    private List<State> Unwind(State state, Thrown thrown)
    {
        var (states, passed) = (new List<State> { state }, thrown.Passed);
        thrown = thrown with { Passed = [] };
        foreach (var group in passed)
        {
            var region = group.NestedRegions[1];
            thrown = Through(thrown, group);
            states = states.ConvertAll(before => before.Clone());
            foreach (var unwinding in states)
            {
                unwinding.Unwinding = thrown with { IsCaught = HandlersAround(group.EnclosingRegion, thrown).Any(), Finallies = thrown.Finallies.AddRange(FinalliesAround(group)) };
                if (unwinding.Unwinding is { IsExplicit: false, IsCaught: false } && Frame.Body.IsHandWritten(region))
                    Within(unwinding, NoteThoseToCome);
            }

            states = RunRegion(region, states);
        }

        return states;
    }

    /// <summary>What is lost while a finally runs is lost in it.</summary>
    private Thrown Through(Thrown thrown, ControlFlowRegion group) =>
        Frame.Body.IsHandWritten(group.NestedRegions[1]) ? thrown with { Finallies = thrown.Finallies.Add(group.NestedRegions[1]) } : thrown;

    /// <summary>A filter that holds leads to its catch through the finally blocks that have waited for it; what it has declared outlives them.</summary>
    private List<State> BehindFilter(State state, ControlFlowBranch branch)
    {
        if (state.InFlight is not { Passed.IsEmpty: false } thrown || branch.LeavingRegions.FirstOrDefault(region => region.Kind == ControlFlowRegionKind.Filter)?.EnclosingRegion is not { } handler)
            return [state];
        foreach (var local in handler.Locals)
            Shift(state, Variable.Of(local), new Variable(handler, local));
        var states = Unwind(state, thrown);
        foreach (var unwound in states)
        {
            (unwound.InFlight, unwound.Unwinding) = (thrown with { Passed = [] }, state.Unwinding);
            foreach (var local in handler.Locals)
                Shift(unwound, new Variable(handler, local), Variable.Of(local));
        }

        return states;

        static void Shift(State state, Variable from, Variable to)
        {
            if (state.Get(from) is { } value)
                state.Set(to, value);
            state.Remove(from);
        }
    }

    /// <summary>Of the copies that one place has made, those that a loop has not come to are alike, whether they are known one by one or not.</summary>
    private void NoteThoseToCome()
    {
        foreach (var loop in S.Objects.Values.OfType<IterationObject>().Where(loop => loop.Current is not null).ToArray())
        {
            var toCome = loop.HasGroups ? loop.ToCome : S.Object<ContainerObject>(Underlying(loop.Source))?.AllItems.Skip(loop.Position) ?? [];
            foreach (var copy in toCome.SelectMany(CopiesIn).Where(copy => !copy.IsMany && CopiesIn(loop.Current).Exists(current => current.Site == copy.Site)).ToArray())
                S.Put(copy with { IsBeforeItsTurn = true });
        }
    }

    /// <summary>The hand-written finally blocks around the region, in the same body: what is lost on the way to them they might have discharged.</summary>
    private IEnumerable<ControlFlowRegion> FinalliesAround(ControlFlowRegion inner)
    {
        for (var region = inner.EnclosingRegion; region is not null; region = region.EnclosingRegion)
        {
            if (region is { Kind: ControlFlowRegionKind.Try, EnclosingRegion: { Kind: ControlFlowRegionKind.TryAndFinally, NestedRegions: [_, var around] } } && Frame.Body.IsHandWritten(around))
                yield return around;
        }
    }

    /// <summary>The catches around the region, in the same body, that may take the exception.</summary>
    private IEnumerable<ControlFlowRegion> HandlersAround(ControlFlowRegion? region, Thrown thrown)
    {
        for (; region is not null; region = region.EnclosingRegion)
        {
            if (region is not { Kind: ControlFlowRegionKind.Try, EnclosingRegion: { Kind: ControlFlowRegionKind.TryAndCatch } group })
                continue;
            foreach (var handler in group.NestedRegions.Skip(1).Where(handler => Catches(handler, thrown) != false))
                yield return handler;
        }
    }

    /// <summary>The exception on its way, where its members are known: <c>throw new FullException(batch);</c></summary>
    private Variable Carrier => new(Frame.Root, "thrown");

    /// <returns>Its type, as closely as that is known.</returns>
    private ITypeSymbol? Carry(Value exception, ITypeSymbol? declared)
    {
        if (S.Object<InstanceObject>(exception) is { } made && S.MembersOf(made.Id).Any())
            S.Set(Carrier, exception);
        return MadeAs(exception) ?? (FoundToBe(exception) is { } found && IsDerived(found, declared) ? found : declared is null ? null : Bound(declared, Frame));
    }

    /// <summary>What a method that does not return throws, where its source says so, or the exception that it is a member of; else one of any type.</summary>
    private ITypeSymbol?[] ThrownBy(IMethodSymbol method)
    {
        var thrown = Context.Graphs.Of(method, Context.CancellationToken)?.Graph.Blocks.Where(block => block.FallThroughSuccessor?.Semantics == ControlFlowBranchSemantics.Throw && block.BranchValue is not null)
            .Select(block => ThrownType(block.BranchValue!)).Distinct<ITypeSymbol?>(SymbolEqualityComparer.Default).ToArray();
        return thrown is { Length: > 0 } && thrown.All(type => type is { TypeKind: TypeKind.Class }) ? thrown : [IsException(method.ContainingType) ? method.ContainingType : null];
    }

    /// <summary>What a handler is given: of the type that was thrown, whatever the handler asks for.</summary>
    private Value Caught(ICaughtExceptionOperation caught)
    {
        if (S.Get(Carrier) is { } carrier)
        {
            S.Remove(Carrier);
            return carrier;
        }

        var exception = Unknown(caught);
        MarkNotNull(exception);
        if (S.InFlight is not { } thrown)
            return exception;
        S.InFlight = thrown with { CaughtAs = exception };
        if (thrown.Type is { } type)
            S.Learn(new TermValue(TermKind.IsType, type, exception), true);
        foreach (var other in thrown.OtherThan)
            S.Learn(new TermValue(TermKind.IsType, other, exception), false);
        return exception;
    }

    /// <summary>Whether the handler surely, never, or perhaps takes the exception.</summary>
    private bool? Catches(ControlFlowRegion handler, Thrown thrown)
    {
        var caught = handler.ExceptionType is { } declared ? Bound(declared, Frame) : null;
        if (caught is null || caught.SpecialType == SpecialType.System_Object || caught is { Name: "Exception", ContainingNamespace.Name: "System" })
            return true;
        if (thrown.OtherThan.Any(other => IsDerived(caught, other)))
            return false;
        if (thrown.Type is null)
            return null;
        if (IsDerived(thrown.Type, caught))
            return true;
        return IsDerived(caught, thrown.Type) ? null : false;
    }

    private bool IsDerived(ITypeSymbol? type, ITypeSymbol? ancestor) =>
        type is not null && ancestor is not null && Context.Compilation.ClassifyCommonConversion(type, ancestor).IsImplicit;

    private void LeaveBody(State state, Thrown thrown)
    {
        var walk = _walk!;
        while (walk.Outer is { } outer)
            walk = outer;
        walk.Result.Thrown.Add((state, thrown));
    }
}
