using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Decides which calls are followed, and enters and leaves their bodies.</summary>
internal static class Calls
{
    private const int MaxDepth = 8;
    private const int MaxRecursion = 3;
    private const int MaxOptionalDepth = 2;

    private static readonly Callee s_unknownDelegate = new OpaqueCallee("a delegate", CalleeKind.Public)
    {
        Words = "a delegate",
        Traits = CalleeTraits.Instance,
    };

    public static Value Closure(PathRun path, Callee callee)
    {
        path.Coverage.Closures.Add(callee);
        return path.State.Create(new() { Behavior = new Closure(callee), Items = [.. path.Arguments()] });
    }

    public static void Invoke(PathRun path, Value target, Value[] arguments)
    {
        if (path.State[target] is { Behavior: Closure closure, Items: { } bound })
        {
            Call(path, closure.Callee, [.. bound, .. arguments]);
            return;
        }

        if (
            target is Symbol symbol
            && (
                symbol.Doubt is { Reason: not Widening.Reason }
                || symbol.Formula is not null
                || (
                    symbol.Parent?.Parent is not null
                    && (symbol.OwnerField is not null || symbol.Root == path.State.Statics)
                )
            )
        )
            Escapes.Escape(path, arguments, path.DoubtHere("it is passed to a delegate whose target is not known"));
        path.Coverage.PassesToDelegate |= path.State.CopiesBehind(arguments, entersOwner: false).Count > 0;
        SideEffects.Interleave(path);
        UnknownCall.Run(path, s_unknownDelegate, [target, .. arguments]);
    }

    public static void Call(PathRun path, Callee callee, Value[] arguments)
    {
        var state = path.State;
        if (
            path.Explorer.Options.IsCoarse
            && callee.Has(CalleeTraits.Collection)
            && Slice.TrySkip(path, arguments, changesFirst: !callee.Has(CalleeTraits.Pure)) is { } skipped
        )
        {
            path.Advance(skipped);
            return;
        }

        var receiver = callee.Has(CalleeTraits.Instance) ? arguments[0] as Symbol : null;
        var isKnown = receiver is { Source: SymbolSource.Created } or { Role: InputRole.This };
        if (
            callee.Has(CalleeTraits.Virtual)
            && receiver?.Type is { } type
            && (isKnown || !type.Has(TypeTraits.Abstract))
        )
            callee = callee.Resolve(type);

        if (
            receiver is { Copy: null }
            && callee.Kind == CalleeKind.Private
            && state[receiver] is { Items: not null, Behavior: null }
        )
            Escapes.Escape(path, arguments, path.DoubtHere($"'{receiver.Type}' is a collection that has no model"));
        var isNeeded = IsNeeded(path, callee, receiver, arguments);
        var isOptional =
            !isNeeded
            && (
                !path.Explorer.Options.IsCoarse
                || callee.Has(CalleeTraits.Throws | CalleeTraits.Constructor)
                || state.CopiesBehind(arguments, entersOwner: false).Count > 0
                || callee is { Kind: CalleeKind.Public }
                || callee.Property is not null
            )
            && callee.Has(CalleeTraits.Small)
            && state.Frame.OptionalDepth < MaxOptionalDepth
            && (
                callee.Kind == CalleeKind.Private
                || (
                    receiver is null
                    && arguments.Any(argument => argument is Symbol { Source: SymbolSource.Created, Type: not null })
                    && state.CopiesBehind(arguments).Count == 0
                    && callee.Body?.Code.Any(instruction =>
                        instruction.Data is Acquisition or Accounting or Callee { Kind: CalleeKind.Private }
                    ) == false
                )
                || (
                    isKnown
                    && !callee.Has(CalleeTraits.Virtual)
                    && (callee.Property is not null || callee.Has(CalleeTraits.Constructor))
                    && state[receiver!].Unread != Unread.Input
                )
            );
        if ((isNeeded || isOptional) && callee.Body is { } body && (isKnown || !callee.Has(CalleeTraits.Virtual)))
        {
            var recursion =
                body.Kind == FunctionKind.Synthetic ? 0 : state.Frame.Stack.Count(frame => frame.Function == body);
            if (isNeeded && recursion >= MaxRecursion)
            {
                path.Cut();
                return;
            }

            if (
                (isNeeded || recursion == 0)
                && (
                    body.Kind == FunctionKind.Synthetic
                    || state.Frame.Stack.Count(frame => frame.Function.Kind != FunctionKind.Synthetic) < MaxDepth
                )
            )
            {
                if (receiver is not null)
                    Fields.Dereference(path, receiver);
                if (isOptional && callee.Kind == CalleeKind.Private && !EffectSummaries.OnlyAssigns(body))
                    Exceptions.MayThrow(path, callee);
                Enter(path, body, arguments, isOptional);
                return;
            }
        }

        if (isNeeded && callee.Kind != CalleeKind.Public)
            Escapes.Escape(
                path,
                arguments,
                path.DoubtHere($"the call of {callee.Words} is nested too deeply, or its target is not known")
            );
        path.Coverage.Skipped.Add(callee);
        if (path.Explorer.Options.IsCoarse && callee.Kind == CalleeKind.Private && callee.Has(CalleeTraits.Small))
            path.Effort.Take(Shortcuts.Sliced);
        UnknownCall.Run(path, callee, arguments);
    }

    public static void Return(PathRun path, Value result)
    {
        var frame = path.State.Frame;
        if (frame.Caller is null)
        {
            Lifetimes.Finish(path, null);
            return;
        }

        Leave(path, result);
        if (!frame.Function.IsAsync && frame.Enumerator is null)
            NoteAnswer(path, result);
        if (frame.Enumerator is not null)
            path.Advance(Value.Zero);
        else
            path.Advance(
                frame.Function.IsAsync ? path.State.Create(HeapObject.Empty.With(Field.Result, result)) : result
            );
    }

    /// <summary>Goes back to the caller. The copies that the caller gets now come from the call.</summary>
    public static void Leave(PathRun path, Value result, Site? call = null)
    {
        var state = path.State;
        var callee = state.Frame;
        var caller = state.Frame = callee.Caller!.Clone(callee.Caller.Caller);
        List<Symbol>? returned = null,
            reachable = null;
        foreach (var copy in state.Copies)
        {
            if (state[copy].Obligation is not { } obligation || obligation.Origin.Depth <= caller.Depth)
                continue;
            var site = obligation.Origin.Site;
            if (
                (callee.Function.Kind != FunctionKind.Synthetic || callee.Instruction.Site is not null)
                && (call is not null || caller.Function.Kind != FunctionKind.Synthetic)
            )
            {
                returned ??= state.Reach(
                    [result, .. callee.Enumerator is null ? path.Arguments() : []],
                    entersOwner: false
                );
                reachable ??= callee.Enumerator is null ? state.CopiesBehind(path.Arguments()) : [];
                if (returned.Contains(copy) || reachable.Contains(copy))
                    site = call ?? caller.Instruction.Site!;
                if (!returned.Contains(copy) && reachable.Contains(copy))
                    obligation = obligation.With(CopyFlags.LeftInField);
                else if (callee.Enumerator is not null && !returned.Contains(copy))
                    continue;
            }

            state.Update(copy, _ => obligation with { Origin = new(obligation.Origin.Source, site, caller.Depth) });
        }
    }

    /// <summary>The <c>bool</c> result of a call that gets a copy usually says whether the call took it.</summary>
    private static void NoteAnswer(PathRun path, Value result)
    {
        var state = path.State;
        if (path.Instruction is not { Site: not null, Type: { } type } || !type.Has(TypeTraits.Boolean))
            return;
        if (path.Facts.RangeOf(result) is { IsPoint: true } answer && path.Arguments().Any(IsOffered))
            path.NoteResult(answer.Min != 0);

        // The collection that is called, and the variable behind an out argument, only hold copies.
        bool IsOffered(Value argument) =>
            state[argument]
                is { Items: null, Fields: not [{ Field.Kind: FieldKind.Reference }] }
                    or { Obligation: not null }
            && state.CopiesIn(argument).Count > 0;
    }

    private static void Enter(PathRun path, Function body, Value[] arguments, bool isOptional)
    {
        var caller = path.State.Frame;
        var frame = new Frame(body, body.IsIterator ? null : caller.Clone(caller.Caller))
        {
            OptionalDepth = caller.OptionalDepth + (isOptional ? 1 : 0),
        };
        for (var i = 0; i < Math.Min(body.ParameterCount, arguments.Length); i++)
            frame.Registers[i] = arguments[i];
        if (body.IsIterator)
            path.Advance(
                path.State.Create(
                    new()
                    {
                        Behavior = new Iterator(
                            frame,
                            body.Kind == FunctionKind.Synthetic || caller.Function.Kind == FunctionKind.Synthetic
                                ? null
                                : path.Site
                        ),
                    }
                )
            );
        else
            path.State.Frame = frame;
    }

    /// <summary>Whether the body may change an obligation.</summary>
    private static bool IsNeeded(PathRun path, Callee callee, Symbol? receiver, Value[] arguments)
    {
        if (callee.Kind is CalleeKind.Inline or CalleeKind.Library || callee.Has(CalleeTraits.Annotated))
            return callee.Kind == CalleeKind.Inline;
        var (state, options) = (path.State, path.Explorer.Options);
        var isOwn = receiver?.Role == InputRole.This;
        if (callee.Kind == CalleeKind.Public && !callee.Has(CalleeTraits.Constructor))
            return isOwn
                && (
                    options.AffectsCaller(callee)
                    || state.CopiesBehind(arguments, entersOwner: false).Exists(state.OwesOnlyNumber)
                );
        if (
            (callee.Kind == CalleeKind.Private || isOwn)
            && (options.AffectsCaller(callee) || (isOwn && callee.Has(CalleeTraits.Constructor)))
        )
            return true;
        if (UsesFieldsOf(state.Statics))
            return true;
        for (var i = 0; i < arguments.Length; i++)
        {
            if (
                arguments[i] is Symbol { Role: InputRole.This } owner
                    ? callee.Kind == CalleeKind.Private && UsesFieldsOf(owner)
                    : Matters(arguments[i])
                        && !(
                            callee.Body is { } body
                            && !callee.Has(CalleeTraits.Virtual)
                            && options.Summaries.OnlyUses(body, i)
                        )
            )
            {
                return true;
            }
        }

        return false;

        bool UsesFieldsOf(Symbol owner) =>
            state[owner].Fields.Any(entry => Matters(entry.Value) && callee.MayAccess(entry.Field));

        bool Matters(Value value) =>
            !value.IsConstant
            && state
                .Reach([value], entersOwner: false)
                .Exists(symbol =>
                    state[symbol].Behavior is not null
                    || symbol.Role == InputRole.Borrowed
                    || (symbol.LeadsToCopy() && state.ObligationOf(symbol.Copy) is not null)
                );
    }
}
