using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Makes the copies that are taken of borrowed payload, or of a copy of it that is not reported.</summary>
/// <remarks>A copy that is written to a destination is in a hidden field of that object, so it goes wherever the object goes.</remarks>
internal static class PayloadCopies
{
    private static readonly Field s_payload = new("<payload>") { Kind = FieldKind.ReadOnly };

    private static readonly Field s_bounded = new("<bounded>") { Kind = FieldKind.ReadOnly };

    /// <summary>The stream or buffer that a writer writes to.</summary>
    private static readonly Field s_output = new("<output>") { Kind = FieldKind.ReadOnly };

    /// <summary>The value of <see cref="s_payload"/> once the code has reported an amount of the destination.</summary>
    private static readonly Value s_counted = Value.Of(1);

    /// <summary>A new copy if a source has such bytes, and otherwise the plain result of the call.</summary>
    public static Value Copy(PathRun path, Value result, Value[] sources) => Acquire(path, sources) ?? result;

    public static void Write(PathRun path, Value target, Value[] sources)
    {
        var state = path.State;
        if (path.Instruction.Get<Acquisition>().Loan == Loan.Parsed)
        {
            if (Acquire(path, sources) is { } parsed)
                state.Update(parsed, copy => copy with { Destination = target as Symbol });
            return;
        }

        if (!HasUncountedBytes(state, sources) || DestinationOf(state, target) is not { } destination)
            return;
        if (destination.Has(TypeTraits.Growing))
            ForgetSizes(state, destination);
        if (destination.Root is { IsArgument: true, Role: not InputRole.This })
        {
            path.Copies.FillsArgument = true;
        }
        else if (IsNewPlace(state, destination, sources) && Acquire(path, sources) is { } written)
        {
            state.Update(written, copy => copy with { Destination = destination });
            state.Set(destination, s_payload, written);
            Fields.RaiseStore(path, new(destination, s_payload, null, written));
        }
    }

    /// <summary>Lets a new writer stand for its destination. A writer may dispose a stream, which matters unless that is a plain buffer.</summary>
    public static Value Attach(PathRun path, Value destination, Value writer)
    {
        var state = path.State;
        var isPlainBuffer = DestinationOf(state, destination) is { Copy: null } end && end.Has(TypeTraits.Growing);
        if (!isPlainBuffer && destination.Has(TypeTraits.Disposable))
            Escapes.Escape(path, [destination], path.DoubtHere($"'{path.Instruction.Type}' may dispose it"));
        if (writer is Symbol made && destination is Symbol { Copy: null })
            state.Set(made, s_output, destination);
        return writer;
    }

    /// <summary>A property such as <c>WrittenMemory</c> of a buffer that holds copied payload. Null for any other read.</summary>
    public static Value? ViewOf(State state, Symbol? buffer, Field property)
    {
        if (buffer is null || state[buffer][s_payload] is not Symbol || property.Type?.Has(TypeTraits.View) != true)
            return null;
        var view = new Symbol(SymbolSource.Created, property.Type);
        state.Heap[view] = HeapObject.Empty.With(HeapObject.Target, buffer) with { Unread = Unread.Input };
        return view;
    }

    /// <summary>The objects that the numbers in an amount were read from. A view or a writer stands for its buffer.</summary>
    public static List<Symbol> SourcesOf(State state, IEnumerable<(Symbol Symbol, double Factor)> terms) =>
        [
            .. terms
                .SelectMany(term => term.Symbol.Inputs)
                .SelectMany(number => number.Holders)
                .Select(holder => state[holder][s_output] is null ? state.Unwrap(holder) : DestinationOf(state, holder))
                .OfType<Symbol>()
                .Distinct(),
        ];

    /// <summary>Whether a value is the copy, its destination, or the length of that.</summary>
    public static bool IsPlaceOf(State state, Symbol copy, Symbol value) =>
        value == copy
        || (
            state[copy].Obligation!.Destination is { } destination
            && (value == destination || value == state[destination][Field.Count])
        );

    /// <summary>Marks a slice of a borrow whose end or length is a constant, such as a header. Its copy does not grow with the payload.</summary>
    public static void NoteSlice(State state, Symbol slice, Value[] operands)
    {
        var isBounded =
            state[operands[0]][s_bounded] is not null
            || (operands is [_, var start, var end] && (end.IsConstant || end.Minus(start).IsConstant));
        if (isBounded && Borrows.HasBorrow(state, slice))
            state.Set(slice, s_bounded, Value.Zero);
    }

    /// <summary>Notes that the code counts an object itself, so that later writes to it are no new copies.</summary>
    public static void NoteCounted(State state, Symbol holder)
    {
        if (holder.Has(TypeTraits.Growing))
            state.Set(holder, s_payload, s_counted);
    }

    private static Symbol? Acquire(PathRun path, Value[] sources)
    {
        var state = path.State;
        var made = HasUncountedBytes(state, sources)
            ? Acquiring.Acquire(path, path.Instruction.Get<Acquisition>())
            : null;
        if (made is not Symbol { Source: SymbolSource.Copy } copy)
            return null;
        state.Set(copy, Field.Count, Sizes.Measure(path, copy, Portion.All));
        foreach (var buffered in sources.Select(source => state[state.Unwrap(source)][s_payload]).OfType<Symbol>())
            state.Update(buffered, AfterCopy);
        return copy;
    }

    /// <summary>The new copy answers for the bytes. The buffer in which they were put together matters only if it is stored.</summary>
    private static Obligation AfterCopy(Obligation buffered) =>
        buffered.With(CopyFlags.CopiedOn) with
        {
            Kept = buffered.Kept is { By: RetainedBy.Object } stored ? stored : null,
        };

    private static bool HasUncountedBytes(State state, Value[] sources) =>
        sources
            .Where(source => state[source][s_bounded] is null)
            .SelectMany(source => Borrows.LendersIn(state, source))
            .Any(lender => !state[lender].Obligation!.IsPayload || state.Unreported(lender) != Portion.None);

    /// <summary>The length and the capacity are new numbers after a write, so that their growth is an amount of the destination.</summary>
    private static void ForgetSizes(State state, Symbol destination)
    {
        foreach (
            var (field, _) in state[destination]
                .Fields.Where(entry => entry.Field == Field.Count || entry.Value.Has(TypeTraits.Number))
        )
            state.Set(destination, field, null);
    }

    /// <summary>The object behind a slice, or behind a writer.</summary>
    private static Symbol? DestinationOf(State state, Value target) =>
        state.Unwrap(target) switch
        {
            Symbol { Formula: { Function: Fields.Slice, Operands: [var whole, ..] } } => DestinationOf(state, whole),
            var writer when state[writer][s_output] is { } output => DestinationOf(state, output),
            Symbol { Field.Member: null, Field: not null, Parent: { } holder } when holder.Has(TypeTraits.Growing) =>
                holder,
            var other => other as Symbol,
        };

    /// <summary>Whether a write takes memory that nothing counts. One copy stands for all the writes to a destination.</summary>
    private static bool IsNewPlace(State state, Symbol destination, Value[] sources)
    {
        var isCopyAlready =
            destination.Copy is not null
            || state[destination][s_payload] is { } held
                && (held == s_counted || state.ObligationOf(held as Symbol) is not null);
        return !isCopyAlready && (destination.Has(TypeTraits.Growing) || IsMadeToFit(state, destination, sources));
    }

    /// <summary>Whether the path has made an array whose length comes from the lender. A span that it has made is on the stack.</summary>
    private static bool IsMadeToFit(State state, Symbol array, Value[] sources)
    {
        if (
            array.Source != SymbolSource.Created
            || array.Has(TypeTraits.View)
            || state[array][Field.Count] is not { } length
        )
            return false;
        var lenders = sources.SelectMany(source => Borrows.LendersIn(state, source)).ToList();
        return length is Symbol { Doubt.Kind: DoubtKind.SizeAsLength }
            || length
                .Terms.SelectMany(term => term.Symbol.Inputs)
                .SelectMany(number => number.Holders)
                .Any(holder => state.Unwrap(holder) is Symbol { Copy: { } copy } && lenders.Contains(copy));
    }
}
