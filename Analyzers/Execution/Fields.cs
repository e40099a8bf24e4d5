using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Reads and writes fields. The fields of an input get their values when they are first read.</summary>
internal static class Fields
{
    /// <summary>The function of a formula that stands for a slice of a value without copies.</summary>
    public const string Slice = "slice";

    /// <summary>Ends the walk along a linked structure.</summary>
    private const int MaxDepth = 6;

    public static Symbol Input(State state, InputRole role, Instruction instruction)
    {
        var isOwner = role is InputRole.This or InputRole.NewThis or InputRole.UnfilledThis;
        var input = new Symbol(SymbolSource.Input, instruction.Type)
        {
            Role = isOwner ? InputRole.This : role,
            Site = instruction.Site,
            Range = isOwner ? Interval.NotNull : instruction.Type?.Range ?? Interval.All,
        };
        if (role == InputRole.UnfilledThis)
            state.Heap[input] = new() { Unread = Unread.Input };
        return role == InputRole.NewThis ? Reset(state, input) : input;
    }

    /// <summary>Gives all fields their default values.</summary>
    public static Symbol Reset(State state, Symbol target)
    {
        state.Heap[target] = new() { Unread = target == state.Statics ? Unread.Input : Unread.Default };
        return target;
    }

    public static Value Load(PathRun path, Value target, Field field)
    {
        if (Dereference(path, target) is not { } symbol)
            return Symbol.Unknown(path.DoubtHere($"{field.Words} has no model"), field.Type);
        var state = path.State;
        var content = state[symbol];
        if (
            symbol.Role == InputRole.This
            && field.Owned is null
            && (field.Type?.Element ?? field.Type)?.Has(TypeTraits.Task) == true
        )
            path.AssumeOwnerState(PathRun.IdleWorker);
        if (
            content.Escape is { } escape
            && field.Kind != FieldKind.ReadOnly
            && content[field] is not Symbol { Source: SymbolSource.Created or SymbolSource.Copy }
        )
            return Symbol.Unknown(escape, field.Type);
        if (content[field] is { } known)
        {
            // A loop that polls a field expects it to change.
            var isPolled =
                known is Symbol read
                && read.Parent == symbol
                && read.Site == path.Instruction.Site
                && path.Instruction.Region.IsLoopCondition
                && field is { Owned: null, Kind: not FieldKind.ReadOnly }
                && (read.Doubt is not null || field.Type?.Range is { Min: 0, Max: 1 });
            if (
                !isPolled
                && (
                    field.Kind != FieldKind.Volatile
                    || (path.Explorer.Options.IsHistory && symbol.Role == InputRole.This)
                    || path.Facts.Is(known, 1)
                )
            )
                return known;
        }

        if (
            field.Type?.Has(TypeTraits.HoldsCopies) == true
            && state.Unwrap(symbol) is Symbol { Type: { } inner } wrapped
            && wrapped != symbol
            && inner.IsSubtypeOf(field.Type)
        )
            return wrapped;
        var value = PlainCopies.PropertyOf(path, symbol, field) ?? Initial(path, symbol, field);
        state.Set(symbol, field, value);
        return value;
    }

    public static void Store(PathRun path, Value target, Field field, Value value)
    {
        if (Dereference(path, target) is not { } symbol)
            return;
        var state = path.State;
        var isUnread = state[symbol][field] is null;
        var old = field.Owned is null ? state[symbol][field] : Load(path, symbol, field);
        if (!state.NewLists.IsEmpty)
        {
            // The old content needs its elements first, so the instruction runs again.
            state.Frame.Position--;
            return;
        }

        // Another object may be a recycled one, or a slot for a result. Only a look at its field shows that it is full.
        if (isUnread && old is not null && symbol.Role != InputRole.This && symbol != state.Statics)
            path.Abandon(state.CopiesIn(old), path.DoubtHere("it is overwritten, and the field may have been empty"));
        if (field.Owned is not null && value is Symbol { Doubt: not null } unknown)
            path.Abandon(
                state.Copies.Where(copy =>
                    path.LoanOf(copy)?.Site == unknown.Doubt.Site && unknown.Doubt.Site is not null
                ),
                unknown.Doubt
            );
        if (field.Kind == FieldKind.Computed && symbol.Type?.Has(TypeTraits.Library) != false)
            path.Abandon(
                state.CopiesBehind([value, old ?? Value.Null]),
                path.DoubtHere($"the setter of {field.Words} has no model")
            );
        var isChange = !value.Equals(old);
        if (isChange)
        {
            var maySteerOwner = field is { Owned: null, IsCounter: false, IsStatistic: false };
            state.HasChangedOwner |= maySteerOwner && symbol.Root.Role == InputRole.This;
            Escapes.EscapeInto(path, symbol, value);
        }

        if (field.Kind == FieldKind.Computed && state.CopiesBehind([value]).Count == 0)
            SideEffects.ForgetFields(state, symbol, path.DoubtHere($"the setter of {field.Words} is not followed"), _ =>
                true
            );
        state.Set(symbol, field, value);
        if (isChange)
            RaiseStore(path, new(symbol, field, old, value));
    }

    public static void RaiseStore(PathRun path, Store store)
    {
        CountedCollections.NoteSampledChange(path, store);

        // An empty owner matters too, because it may be filled later.
        var mayMatter =
            !path.State.Copies.IsEmpty
            || store.New?.Has(TypeTraits.Owner) == true
            || path.Explorer.Options.Counter is not null;
        foreach (var check in mayMatter ? path.Checks : [])
            check.OnStore(path, store);
    }

    public static Value Clone(PathRun path, Value value, bool isWith)
    {
        if (value is not Symbol symbol || symbol.Copy is not null || (symbol.Source != SymbolSource.Created && !isWith))
            return value;
        var content = path.State[symbol];
        var clone = new Symbol(SymbolSource.Created, symbol.Type);
        path.State.Heap[clone] =
            symbol.Source == SymbolSource.Created
                ? content
                : content with
                {
                    Unread = Unread.Input,
                    Doubt = path.DoubtHere("the fields of the original are not known"),
                };
        return clone;
    }

    /// <summary>A slice or wrapper. Its length and elements are its own.</summary>
    public static Value Share(PathRun path, Value value)
    {
        var state = path.State;
        var target = state.Unwrap(value);
        var doubt = path.DoubtHere("the content of a slice or wrapper is not tracked");
        if (state.CopiesBehind([target]).Count == 0 && target is not Symbol { Root.Role: InputRole.Borrowed })
        {
            if (target is Symbol { Source: SymbolSource.Created } list && !list.Has(TypeTraits.ByteBuffer))
                Escapes.Escape(path, [list], doubt);
            return Arithmetic.Compute(path, Slice, path.Arguments(), path.Instruction.Type, Interval.NotNull);
        }

        var view = new Symbol(SymbolSource.Created, path.Instruction.Type);
        var isBuffer =
            view.Type?.Element?.Has(TypeTraits.Scalar) == true && target is Symbol { Copy: not null }
            || target is Symbol { IsLent: true };
        state.Heap[view] = HeapObject.Empty.With(HeapObject.Target, target) with
        {
            Unread = Unread.Input,
            Doubt = isBuffer ? null : doubt,
        };
        PayloadCopies.NoteSlice(state, view, path.Arguments());
        return view;
    }

    /// <summary>The object behind a reference. A path that uses a null reference does not continue.</summary>
    public static Symbol? Dereference(PathRun path, Value value)
    {
        if (path.Facts.Is(value, Constants.Null))
            Lifetimes.Crash(path);
        else if (value is Symbol symbol && symbol.Range.Contains(Constants.Null) && !path.Facts.All.ContainsKey(symbol))
            path.Facts.All[symbol] = new(Interval.NotNull, IsImplied: true);
        return value as Symbol;
    }

    public static Value Default(State state, IrType? type) =>
        type?.Has(TypeTraits.Nullable) != false ? Value.Null
        : type.Has(TypeTraits.Scalar) ? Value.Zero
        : state.Create(HeapObject.Empty, type);

    private static Value Initial(PathRun path, Symbol parent, Field field)
    {
        if (parent.Depth > MaxDepth && parent.Copy is not null)
            path.Cut();
        if (parent.Depth > MaxDepth)
            return Symbol.Unknown(parent.Doubt ?? Doubt.Merged(path.Site), field.Type);
        var content = path.State[parent];
        var isStored =
            field.Kind is not (FieldKind.Computed or FieldKind.Volatile or FieldKind.Preset)
            || parent.Role == InputRole.This && field.Kind != FieldKind.Computed;
        if (content.Unread == Unread.Default && isStored && content.Behavior is not Thrown)
            return Default(path.State, field.Type);
        var doubt = parent.Doubt ?? content.Doubt;
        // If other code has had the object, it may have dealt with the content.
        if (
            field.Owned is { } source
            && parent.Copy is null
            && content.Unread == Unread.Full
            && doubt is null
            && parent.Root is { Role: not InputRole.Result, Source: SymbolSource.Input } root
            && path.State[root].Unread == Unread.Full
        )
            return Acquiring.Content(path, source, parent, field);
        if (field.Type?.Has(TypeTraits.Boolean) == true && parent.Copy is { } owner && parent.Has(TypeTraits.Owner))
            path.State.Flag(owner, CopyFlags.MayBeEmpty);
        var describesCopies =
            field.Type?.Has(TypeTraits.Boolean | TypeTraits.HoldsCopies) == true
            && parent.Copy is null
            && path.State.CopiesIn(parent)
                .Exists(copy => field.Kind == FieldKind.Computed || copy.Range.Contains(Constants.Null));
        if (parent.Role == InputRole.Captured && path.Instruction.Type?.Has(TypeTraits.Boolean) == true)
            doubt = path.DoubtHere("the value of a captured variable is not known");
        if (
            content.Unread == Unread.Default
            || field.Kind == FieldKind.Preset
            || describesCopies
            || (
                field.Kind == FieldKind.Volatile
                && content[field] is Symbol earlier
                && earlier.Site != path.Instruction.Site
                && earlier.Range.Max > 1
                && path.Facts.Mentions(earlier)
            )
        )
            doubt ??= path.DoubtHere($"the value of {field.Words} is not tracked") with
            {
                Kind = field.Kind == FieldKind.Preset ? DoubtKind.Constant : DoubtKind.NotModeled,
            };
        return new Symbol(SymbolSource.Input, field.Type ?? path.Instruction.Type)
        {
            Range = field.Range.Intersect((field.Type ?? path.Instruction.Type)?.Range ?? Interval.All),
            Parent = parent,
            Field = field,
            Doubt = doubt,
            Site = path.Instruction.Site,
        };
    }
}
