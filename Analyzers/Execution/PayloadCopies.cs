using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Makes the copies that are taken of borrowed payload, or of a copy of it that is not reported.</summary>
/// <remarks>A copy that is written to a destination is in a hidden field of that object, so it goes wherever the object goes.</remarks>
internal static class PayloadCopies
{
    private static readonly Field s_payload = new("<payload>") { Kind = FieldKind.ReadOnly };

    private static readonly Field s_bounded = new("<bounded>") { Kind = FieldKind.ReadOnly };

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
        return copy;
    }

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

    /// <summary>The object behind a slice, or behind the writer of a pipe.</summary>
    private static Symbol? DestinationOf(State state, Value target) =>
        state.Unwrap(target) switch
        {
            Symbol { Formula: { Function: Fields.Slice, Operands: [var whole, ..] } } => DestinationOf(state, whole),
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
