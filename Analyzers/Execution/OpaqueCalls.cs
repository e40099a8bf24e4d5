using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Calls that are not followed. They borrow copies, and may change the other objects that they get.</summary>
internal static class OpaqueCalls
{
    public static void Call(PathRun path, Callee callee, Value[] arguments)
    {
        var state = path.State;
        var receiver = callee.Has(CalleeTraits.Instance) ? Fields.Dereference(path, arguments[0]) : null;
        if (callee.Property is { } property)
        {
            if (
                receiver is not null
                && callee.Kind == CalleeKind.Library
                && property.Type?.Element?.Has(TypeTraits.Scalar) == false
                && state[receiver] is { Items: not null, Obligation: null }
            )
                Escapes.Escape(path, [receiver], path.DoubtHere($"{callee.Words} has no model"));
            path.Advance(Fields.Load(path, arguments is [var target] ? target : state.Statics, property));
            return;
        }

        var doubt = path.DoubtHere(
            callee.Kind == CalleeKind.Library
                ? $"it is passed to {callee.Words}, which has no model"
                : $"it is passed to {callee.Words}, whose code is not followed"
        );
        var hasCallback = Escapes.EscapeBehaviors(path, arguments, doubt);
        var copies = callee.Has(CalleeTraits.Annotated) ? [] : state.CopiesBehind(arguments, entersOwner: false);
        var isContainer =
            receiver is not null
            && !callee.Has(CalleeTraits.Pure)
            && !callee.Has(CalleeTraits.Annotated)
            && IsContainer(state, receiver, callee);
        isContainer |=
            callee.Kind == CalleeKind.Library
            && copies.Count > 0
            && !callee.Has(CalleeTraits.Pure)
            && (
                callee.Has(CalleeTraits.Stores)
                    && arguments.Any(argument =>
                        argument != receiver
                        && state.CopiesBehind([argument], entersOwner: false).Count > 0
                        && argument is not Symbol { Type.Element.Range.Max: byte.MaxValue }
                    )
                || callee.Has(CalleeTraits.NeverThrows)
                    && arguments.Any(argument =>
                        state[argument] is { Items: not null, Behavior: null, Obligation: null }
                        && argument is not Symbol { Type.Element.Range.Max: byte.MaxValue }
                    )
            );
        isContainer |=
            callee.Kind == CalleeKind.Library
            && copies.Count > 0
            && receiver is not null
            && state[receiver].Escape is not null;
        if (hasCallback && callee.Kind == CalleeKind.Library && arguments[0] is Symbol { Doubt: not null })
            path.Abandon(state.Copies.Where(copy => path.LoanOf(copy) is not null), doubt);
        if (callee.Has(CalleeTraits.CallsBack) && receiver?.Role == InputRole.This)
            path.Doubt($"{callee.Words} may call an override");
        var wrapper = arguments
            .Select(argument => state[argument] is { Obligation.Layout.IsWrapper: true } content ? content.Doubt : null)
            .FirstOrDefault(known => known is not null);
        if (hasCallback || isContainer)
            Escapes.Escape(path, arguments.Where(argument => argument is not Symbol { Role: InputRole.This }), doubt);
        var canKeep = !(
            callee.Kind == CalleeKind.Library
            && callee.Has(CalleeTraits.NeverThrows)
            && path.Instruction.Type?.Has(TypeTraits.Scalar) != false
            && arguments.All(argument => state[argument].Fields is not [{ Field.Kind: FieldKind.Reference }])
            && !callee.Has(CalleeTraits.Constructor)
        );
        foreach (var copy in canKeep ? copies : [])
            path.Seen.Loans[state[copy].Obligation!.Origin.Source] = doubt;

        for (var i = 0; i < arguments.Length && callee.Kind == CalleeKind.Public; i++)
        {
            if (state.ObligationOf(arguments[i] as Symbol) is { } passed)
                path.Seen.Passes.Add((passed.Origin.Source, callee, i));
        }
        if (callee.Has(CalleeTraits.Constructor))
            KeptCopies.Flag(state, arguments);
        var sizes =
            copies.Count == 0
                ? []
                : state
                    .Reach(arguments, entersOwner: false)
                    .FindAll(symbol => symbol is { Source: SymbolSource.Size, Copy: not null });
        sizes.ForEach(size => state.Flag(size.Copy!, CopyFlags.SizeLent));
        if (callee.Has(CalleeTraits.Waits))
        {
            BackgroundUses.Wait(state);
            Interleave(path);
            if (receiver?.OwnerField is not null)
                path.AssumeOwnerState(PathRun.IdleWorker);
        }

        if (receiver is null || (state[receiver].Progress & Progress.Released) == 0)
            Exceptions.MayThrow(path, callee);
        BackgroundUses.Pass(path, callee, arguments);
        if (callee.Has(CalleeTraits.Unknown) && receiver is { Copy: null, Role: not InputRole.This })
            state.Heap[receiver] = state[receiver] with { Doubt = path.DoubtHere($"{callee.Words} has no model") };
        var result = Result(
            path,
            callee,
            arguments,
            hasCallback || isContainer || (sizes.Count > 0 && path.Instruction.Type?.Range.Max != 1) ? doubt : wrapper
        );
        if (
            !callee.ResultRange.HasNoBounds
            && result is Symbol { Type: { } type } task
            && !type.Has(TypeTraits.Scalar)
            && state[task].Fields.IsEmpty
        )
            state.Set(
                task,
                type.Element is null ? Field.Result : Field.Count,
                new Symbol(SymbolSource.Input)
                {
                    Range = callee.ResultRange,
                    Parent = task,
                    Doubt = task.Doubt,
                }
            );
        if (!callee.Has(CalleeTraits.Pure))
        {
            if (!callee.Has(CalleeTraits.Annotated))
                ForeignValues.ForgetStored(state);
            var changed = path.DoubtHere($"{callee.Words} may change a value that is tested later");
            var passed = arguments
                .OfType<Symbol>()
                .Where(argument => argument == receiver || !callee.Has(CalleeTraits.ReadsArguments))
                .ToList();
            if (
                callee.Kind != CalleeKind.Library
                && passed.Exists(argument => argument is { Source: SymbolSource.Created, Type: not null })
            )
                passed.AddRange([
                    .. state
                        .Reach(passed.Where(argument => argument.Type is not null), entersOwner: false)
                        .Where(inner => inner is { Source: SymbolSource.Created, Type: not null })
                        .Except(passed),
                ]);
            if (callee.Kind == CalleeKind.Private)
                passed.Add(state.Statics);
            foreach (var argument in passed)
                Change(path, callee, argument, argument == receiver, changed);
        }

        if (callee.Has(CalleeTraits.Wraps) && receiver is not null)
            Borrows.Wrap(state, receiver, arguments);
        path.Advance(result);
    }

    /// <summary>While the member waits or runs a callback, other members may change the analyzed object.</summary>
    public static void Interleave(PathRun path)
    {
        var state = path.State;
        ForeignValues.ForgetStored(state);
        if (
            path.Explorer.Options.IsHistory
            || state.Heap.Keys.FirstOrDefault(symbol => symbol.Role == InputRole.This) is not { } owner
        )
            return;
        var doubt = path.DoubtHere("other code may change a field here that is tested later");
        Invalidate(path, owner, doubt, field =>
            field.Type?.Has(TypeTraits.Boolean) == true && state[owner][field] is Symbol
        );
        foreach (var (field, value) in state[owner].Fields)
        {
            if (
                field.Owned is null
                && value is Symbol list
                && state[list][Field.Count] is not null
                && list.Type?.Has(TypeTraits.Resizable) == true
                && state.CopiesBehind([list]).Count == 0
            )
                state.Heap[list] = state[list].WithoutItems(doubt);
        }
    }

    /// <summary>Forgets the values of mutable fields that hold no copies.</summary>
    public static void Invalidate(PathRun path, Symbol target, Doubt doubt, Func<Field, bool> mayChange)
    {
        var state = path.State;
        foreach (var (field, value) in state[target].Fields)
        {
            if (
                field.Kind is FieldKind.ReadOnly or FieldKind.Preset or FieldKind.Volatile
                || field.Owned is not null
                || field == Field.Count
                || field == HeapObject.Target
                || !mayChange(field)
                || state[value].Behavior is not null
                || state.CopiesBehind([value]).Count > 0
            )
            {
                continue;
            }

            // A value that no test has looked at is as good as a new one.
            if (
                value is Symbol { Source: SymbolSource.Input } old
                && old.Parent == target
                && !state.Facts.Mentions(old)
            )
                continue;
            state.Set(
                target,
                field,
                new Symbol(SymbolSource.Input, field.Type)
                {
                    Doubt = doubt,
                    Parent = target,
                    Field = field,
                    Site = (value as Symbol)?.Site,
                }
            );
        }
    }

    /// <summary>Whether the receiver holds copies, or is meant to, in a way that has no model.</summary>
    private static bool IsContainer(State state, Symbol receiver, Callee callee) =>
        receiver.Copy is null
            ? state.Unwrap(receiver) == receiver
                && state[receiver].Items is not null
                && (
                    receiver.OwnerField?.Owned is not null
                    || (callee.Kind == CalleeKind.Library && state.CopiesBehind([receiver]).Count > 0)
                )
            : state[receiver].Obligation is { IsContent: true, Layout.IsWrapper: true };

    private static Value Result(PathRun path, Callee callee, Value[] arguments, Doubt? doubt)
    {
        var (state, type) = (path.State, path.Instruction.Type);
        var range = (type?.Range ?? Interval.All).Intersect(
            type?.Has(TypeTraits.Scalar) == true ? callee.ResultRange : Interval.All
        );
        var symbols = arguments.SelectMany(argument => argument.Terms).Select(term => term.Symbol).ToList();
        var isLibrary = callee.Kind == CalleeKind.Library;
        if (callee.Has(CalleeTraits.Annotated))
            return new Symbol(SymbolSource.Input, type) { Range = range, Role = InputRole.Result };
        if (
            symbols.Exists(symbol =>
                isLibrary
                && (
                    state[symbol] is { Items: not null, Behavior: null } or { Behavior: Iterator }
                    || (state[symbol] is { Behavior: Closure } && type?.Has(TypeTraits.Scalar) == true)
                    || state[symbol].Fields is [{ Field.Kind: FieldKind.Reference }]
                        && type?.Has(TypeTraits.Boolean) != true
                )
            )
            || callee.Has(CalleeTraits.Unknown)
            || (
                type?.Has(TypeTraits.ValueEquality) == true
                && !type.Has(TypeTraits.Scalar | TypeTraits.Library)
                && symbols.Exists(symbol => symbol.Source == SymbolSource.Copy)
            )
            || (callee.Kind == CalleeKind.Private && callee.Has(CalleeTraits.Small))
            || (
                isLibrary
                && type is not null
                && (
                    type.Has(TypeTraits.HoldsCopies | TypeTraits.Lazy)
                    || type.Element is { Range.Max: not byte.MaxValue } && !type.Has(TypeTraits.Scalar)
                )
                && state.CopiesBehind(arguments, entersOwner: false).Count > 0
            )
        )
        {
            doubt ??= path.DoubtHere(
                isLibrary ? $"{callee.Words} has no model" : $"the code of {callee.Words} is not followed"
            );
        }

        if (isLibrary)
            doubt ??= symbols
                .Select(symbol =>
                    symbol.Doubt
                    ?? (
                        callee.Has(CalleeTraits.Pure)
                        || symbol.Type?.Element is not null && symbol.Type.Element.Range.Max != byte.MaxValue
                            ? state[symbol].Doubt
                            : null
                    )
                )
                .FirstOrDefault(known => known is { IsConstant: false });
        if (
            doubt is null
            && type?.Has(
                TypeTraits.Scalar
                    | TypeTraits.ValueEquality
                    | (callee.Has(CalleeTraits.Pure) ? TypeTraits.Library : TypeTraits.None)
            ) == true
            && (
                callee.Has(CalleeTraits.Stable)
                || (
                    type.Has(TypeTraits.Scalar)
                    && type.Range.Max > 1
                    && symbols.Exists(symbol => symbol.Source == SymbolSource.Copy)
                    && !isLibrary
                )
            )
        )
            return Arithmetic.Compute(
                path,
                callee.Name,
                [.. arguments.Where(argument => state[argument].Fields is not [{ Field.Kind: FieldKind.Reference }])],
                type,
                range
            );
        if (doubt is not null && type?.Has(TypeTraits.Boolean) == true)
            return Arithmetic.Unknown(path, arguments, doubt);
        return new Symbol(SymbolSource.Input, type)
        {
            Range = range,
            Doubt = doubt,
            Role = InputRole.Result,
            HasHiddenRange = isLibrary,
        };
    }

    private static void Change(PathRun path, Callee callee, Symbol target, bool isReceiver, Doubt doubt)
    {
        var state = path.State;
        var isOwner = target.Role == InputRole.This || target == state.Statics;
        if (target.Type?.Has(TypeTraits.Scalar) == true || state[target].Behavior is not null)
            return;
        if (isOwner && callee.Kind != CalleeKind.Private && (!isReceiver || callee.Has(CalleeTraits.Virtual)))
            Invalidate(path, target, doubt, field => field.Type?.Has(TypeTraits.Scalar) == true);
        if (isOwner && !isReceiver && callee.Kind != CalleeKind.Private)
            return;
        if (
            target is { Source: SymbolSource.Created, Type: null }
            && state[target].Fields is [(var cell, var held)]
            && cell.Kind == FieldKind.Reference
        )
        {
            // A ref or out argument. A struct is usually passed that way only to avoid copying it.
            var isBorrowed =
                callee.Has(CalleeTraits.Annotated)
                || (callee.Kind == CalleeKind.Public && cell.Type?.Has(TypeTraits.Nullable) == false);
            if (
                (held is Symbol { Source: SymbolSource.Copy } && !isBorrowed)
                || state[held].Items is not null
                || held.Terms.Any(term => term.Symbol.Source == SymbolSource.Size)
            )
                Escapes.Escape(
                    path,
                    [held],
                    path.DoubtHere($"it is passed by reference to {callee.Words}, whose code is not followed")
                );
            var value = new Symbol(SymbolSource.Input, cell.Type)
            {
                Doubt =
                    cell.Type?.Has(TypeTraits.Scalar) == false
                        && state.Copies.Any(copy => path.LoanOf(copy)?.Site == path.Site)
                    || (
                        callee.Kind == CalleeKind.Library
                            ? path.Instruction.Type?.Has(TypeTraits.Boolean) != true
                            : callee.Kind == CalleeKind.Private && callee.Has(CalleeTraits.Small)
                    )
                        ? doubt
                        : null,
                Role = InputRole.Result,
            };
            if (state.CopiesIn(held).Count == 0)
                state.Set(target, cell, value);
            return;
        }

        if (target.Copy is null)
            Invalidate(path, target, doubt, field => !isOwner || callee.MayAccess(field));
        foreach (var (field, value) in state[target].Fields)
        {
            if (field.Owned is not null && (!isOwner || callee.MayAccess(field)))
            {
                Lifetimes.Keep(state, field, value);
                state.Set(
                    target,
                    field,
                    isOwner ? new Symbol(SymbolSource.Input, field.Type) { Parent = target, Field = field } : null
                );
            }
            else if (
                value is Symbol list
                && state[list] is { Items: not null, Behavior: null }
                && list.Copy is null
                && field.Owned is null
                && (!isOwner || callee.MayAccess(field))
                && state.CopiesBehind([list]).Count == 0
            )
            {
                state.Heap[list] = state[list].WithoutItems(doubt);
            }
        }

        var content = state[target];
        if (isOwner || target.Copy is not null)
            return;
        if (
            content.Items is { } items
            && (target.Source == SymbolSource.Created || isReceiver || target.Type?.Has(TypeTraits.Resizable) == true)
            && state.CopiesBehind(items).Count == 0
        )
            state.Heap[target] = content.WithoutItems(
                items.IsEmpty && target.Source == SymbolSource.Created && callee.Kind != CalleeKind.Library
                    ? null
                    : doubt
            );
        else if (
            content.Items is null
            && (content.Unread == Unread.Default || target.Type?.Has(TypeTraits.Owner) == true)
        )
            state.Heap[target] = content with
            {
                Unread = Unread.Input,
                Doubt =
                    callee.Has(CalleeTraits.Constructor) && isReceiver
                        ? path.DoubtHere($"the code of {callee.Words} is not followed")
                        : content.Doubt,
            };
    }
}
