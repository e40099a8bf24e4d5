using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>Makes borrows, and finds their lenders.</summary>
/// <remarks>
/// A borrow from a cache is followed as a copy that owes nothing. A borrow from a copy is a part of that copy. In both
/// cases <see cref="Symbol.Copy"/> is the lender.
/// </remarks>
internal static class Borrows
{
    private static readonly Field s_wrapped = new("<wrapped>") { Kind = FieldKind.ReadOnly };

    /// <summary>The result of a <c>[LendsMemory]</c> method of a copy or of another borrow.</summary>
    public static Value Lend(PathRun path, Value lender) =>
        new Symbol(SymbolSource.Input, path.Instruction.Type)
        {
            Parent = path.State.Unwrap(lender) is Symbol { Copy: not null } known ? known : null,
            Field = Field.Lent,
            Role = InputRole.Result,
        };

    /// <summary>Lets the objects that a call makes or gives out hold the borrows that it got. Returns what stands for its result.</summary>
    public static Value Wrap(PathRun path, UnknownCall call, Value result)
    {
        var state = path.State;
        if (
            Array.FindAll(call.Arguments, argument => LendersIn(state, argument).Count > 0)
            is not [var first, ..] borrows
        )
            return result;
        foreach (var cell in call.Arguments.OfType<Symbol>().Where(argument => state[argument].IsReferenceCell))
            state.Set(cell, state[cell].Fields[0].Field, Wrapper(state[cell].Fields[0].Field.Type));
        if (call.Callee.Has(CalleeTraits.Constructor))
            state.Set(call.Receiver!, s_wrapped, state.Create(HeapObject.Empty.WithItems([.. borrows])));
        return call.ResultType?.Has(TypeTraits.Scalar) == false ? Wrapper(call.ResultType) : result;

        Symbol Wrapper(IrType? type)
        {
            var content =
                borrows.Length == 1 && type?.Has(TypeTraits.ByteBuffer) == true
                    ? HeapObject.Empty.With(HeapObject.Target, state.Unwrap(first))
                    : HeapObject.Empty.With(s_wrapped, state.Create(HeapObject.Empty.WithItems([.. borrows])));
            return state.Create(content with { Unread = Unread.Input }, type);
        }
    }

    /// <summary>The lenders of the borrows in a value. Copied payload is included, because keeping it matters too.</summary>
    public static List<Symbol> LendersIn(State state, Value value) =>
        !state.HasCheckedCopy || state.LeadsNowhere(value)
            ? []
            :
            [
                .. state
                    .Contents(value)
                    .Where(part =>
                        state.ObligationOf(part.Copy) is { } lender
                        && !lender.Has(AmountFlags.BorrowsCounted)
                        && Lends(lender, part)
                    )
                    .Select(part => part.Copy!)
                    .Distinct(),
            ];

    /// <summary>The same for a value that is kept. An enumerator keeps what it has yet to read, and not the element that it has given out.</summary>
    public static List<Symbol> LendersKeptBy(State state, Value value)
    {
        List<Value> kept = state.Copies.IsEmpty ? [] : [value];
        var lenders = new List<Symbol>();
        for (var i = 0; i < kept.Count; i++)
        {
            var content = state[kept[i]];
            if (content.Behavior is Iterator or ListCursor or CopySource)
                kept.AddRange([
                    .. (content.Items ?? []).Concat(ReadLaterBy((content.Behavior as Iterator)?.Frame)).Except(kept),
                ]);
            else
                lenders.AddRange(LendersIn(state, kept[i]));
        }

        return [.. lenders.Distinct()];
    }

    /// <summary>The values that an iterator still needs when it is resumed. None if it has ended.</summary>
    public static IEnumerable<Value> ReadLaterBy(Frame? iterator) =>
        iterator?.ValuesLiveAt(iterator.ResumePosition) ?? [];

    public static bool HasBorrow(State state, Value value) =>
        LendersIn(state, value).Exists(lender => !state[lender].Obligation!.IsPayload);

    public static bool HasReleasedLender(this State state, Symbol lender) =>
        state[lender] is { Obligation.IsPayload: false } && state.IsReleased(lender);

    private static bool Lends(Obligation lender, Symbol part) =>
        part.IsLent || (part == part.Copy && (lender.IsBorrow || lender.IsPayload));
}
