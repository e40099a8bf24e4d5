using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Makes borrows, and the copies that are taken of their bytes.</summary>
/// <remarks>
/// A borrow from a cache is followed as a copy that owes nothing. A borrow from a copy is a part of that copy. In both
/// cases <see cref="Symbol.Copy"/> is the lender.
/// </remarks>
internal static class Borrows
{
    private static readonly Field s_wrapped = new("<wrapped>");

    /// <summary>The result of a <c>[LendsMemory]</c> method of a copy or of another borrow.</summary>
    public static Value Lend(PathRun path, Value lender) =>
        new Symbol(SymbolSource.Input, path.Instruction.Type)
        {
            Parent = path.State.Unwrap(lender) is Symbol { Copy: not null } known ? known : null,
            Field = Field.Lent,
            Role = InputRole.Result,
        };

    /// <summary>Lets a new object hold the borrows that its constructor got.</summary>
    public static void Wrap(State state, Symbol wrapper, Value[] arguments)
    {
        if (Array.FindAll(arguments, argument => LendersIn(state, argument).Count > 0) is { Length: > 0 } borrows)
            state.Set(wrapper, s_wrapped, state.Create(HeapObject.Empty.WithItems([.. borrows])));
    }

    /// <summary>A new copy if the source is borrowed, and otherwise the plain result of the call.</summary>
    public static Value CopyPayload(PathRun path, Value source, Value result)
    {
        var state = path.State;
        if (
            !HasBorrow(state, source)
            || Acquiring.Acquire(path, path.Instruction.Get<Acquisition>())
                is not Symbol { Source: SymbolSource.Copy } copy
        )
            return result;
        state.Set(copy, Field.Count, Sizes.Measure(path, copy, Portion.All));
        return copy;
    }

    /// <summary>The lenders of the borrows in a value. Copied payload is included, because keeping it matters too.</summary>
    public static List<Symbol> LendersIn(State state, Value value) =>
        state.Copies.IsEmpty || value is not Symbol
            ? []
            :
            [
                .. state
                    .Contents(value)
                    .Where(part =>
                        state.ObligationOf(part.Copy) is { } lender
                        && !lender.Has(CopyFlags.BorrowsCounted)
                        && (part.IsLent || (part == part.Copy && (lender.IsBorrow || lender.IsPayload)))
                    )
                    .Select(part => part.Copy!)
                    .Distinct(),
            ];

    public static bool HasBorrow(State state, Value value) =>
        LendersIn(state, value).Exists(lender => !state[lender].Obligation!.IsPayload);

    public static bool HasReleasedLender(this State state, Symbol lender) =>
        state[lender] is { Obligation.IsPayload: false } && state.IsReleased(lender);
}
