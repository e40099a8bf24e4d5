using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>Finds the copies whose bytes a span, memory, segment or pointer shows. Such a view is good until the copy is released.</summary>
/// <remarks>
/// A slice has its buffer as <see cref="HeapObject.Target"/>. The <c>Memory</c> of an owner is a part of that owner. So is a pointer,
/// which cannot release its buffer and therefore does not stand for it.
/// </remarks>
internal static class Views
{
    /// <summary>The function of a formula that stands for the difference of two pointers.</summary>
    public const string Distance = "distance";

    /// <summary>The length of a view that is no collection. Fields with one name are the same field.</summary>
    private static readonly Field s_length = new(nameof(Array.Length));

    public static Value Point(PathRun path, Value bytes) => Into(path.State, bytes, path.Instruction.Type);

    /// <summary>The copies whose bytes the value itself shows. An array shows its own.</summary>
    public static List<Symbol> ShownBy(State state, Value value)
    {
        var copies = new List<Symbol>();
        foreach (var (view, _) in state.Copies.IsEmpty ? [] : value.Terms)
        {
            foreach (var copy in IsEmpty(state, view) ? [] : Behind(state, view))
            {
                if (state.ObligationOf(copy) is { Origin.Source.Loan: Loan.None } && !copies.Contains(copy))
                    copies.Add(copy);
            }
        }

        return copies;
    }

    /// <summary>The same for a value and for all the objects and collections in it.</summary>
    public static List<Symbol> ShownIn(State state, Value value)
    {
        if (!state.HasCheckedCopy || state.LeadsNowhere(value))
            return [];
        var holders = state.Contents(value).FindAll(holder => holder.Copy is null);
        var inner = holders.SelectMany(holder =>
            state[holder]
                .Fields.Where(entry => !Reachability.Owns(holder, entry.Field) && entry.Field != Field.Count)
                .Select(entry => entry.Value)
                .Concat(state[holder].Items ?? [])
        );
        return [.. inner.Prepend(value).SelectMany(part => ShownBy(state, part)).Distinct()];
    }

    /// <summary>Whether code gets a buffer only as a span or pointer, and so can neither keep it nor release it.</summary>
    public static bool IsOnlySpan(State state, Value argument, IrType? parameter)
    {
        var value = state.Referent(argument);
        if (!value.Has(TypeTraits.Span) && parameter?.Has(TypeTraits.Span) != true)
            return false;

        // The elements of a span may be copies, and the length of a plain copy is its size.
        var shown = ShownBy(state, value).FindAll(buffer => state[buffer].Obligation is { Layout.IsPlain: false });
        return Borrows.LendersIn(state, value).Count == 0 && state.CopiesBehind([value]).TrueForAll(shown.Contains);
    }

    /// <summary>Whether the bytes of a copy are gone, through its own release or that of the buffer in it.</summary>
    public static bool IsGone(State state, Symbol buffer) =>
        state.IsReleased(buffer) || (state[buffer].Items is null && (state.Partly(buffer) & Progress.Released) != 0);

    /// <summary>Lets what a call without a body gives out show the bytes that it got.</summary>
    public static void Pass(State state, UnknownCall call, Value result, Value? cursor)
    {
        if (cursor is null && !call.Callee.Has(CalleeTraits.Wraps))
            return;
        var cells = call.Arguments.OfType<Symbol>().Where(argument => state[argument].IsReferenceCell).ToList();
        if (cursor is not null)
        {
            foreach (var cell in cells.Where(cell => CellOf(state, cell).Field.Type?.Has(TypeTraits.Pointer) == true))
                state.Set(cell, CellOf(state, cell).Field, Into(state, cursor, CellOf(state, cell).Field.Type));
        }

        if (!call.Callee.Has(CalleeTraits.Wraps))
            return;
        if (Array.Find(call.Arguments, argument => ShownBy(state, argument).Count > 0) is not { } bytes)
            return;
        var wrappers = cells
            .Select(cell => CellOf(state, cell).Value)
            .Append(call.Callee.Has(CalleeTraits.Constructor) ? call.Receiver : result);
        foreach (var wrapper in wrappers.OfType<Symbol>().Where(wrapper => !wrapper.Has(TypeTraits.Scalar)))
            state.Set(wrapper, Field.Viewed, Into(state, bytes, null));
    }

    /// <summary>
    /// A pointer into a buffer that a call gets by reference. The callee may move it, and the pointers that it gives out are presumed
    /// to stay in that buffer, because pointer arithmetic never leaves one.
    /// </summary>
    public static Value? CursorOf(State state, UnknownCall call) =>
        !state.HasCheckedCopy
            ? null
            : call
                .Arguments.Where(argument => state[argument].IsReferenceCell)
                .Select(cell => CellOf(state, cell))
                .Where(cell => cell.Field.Type?.Has(TypeTraits.Pointer) == true && ShownBy(state, cell.Value).Count > 0)
                .Select(cell => cell.Value)
                .FirstOrDefault();

    private static bool IsEmpty(State state, Symbol view) =>
        (state[view][Field.Count] ?? state[view][s_length]) is { } length && state.Facts.RangeOf(length).Max <= 0;

    private static (Field Field, Value Value) CellOf(State state, Value cell) => state[cell].Fields[0];

    private static Symbol Into(State state, Value bytes, IrType? type) =>
        ShownBy(state, bytes) is [var buffer, ..]
            ? new(SymbolSource.Input, type) { Parent = buffer, Field = Field.Viewed }
            : new(SymbolSource.Input, type);

    private static IEnumerable<Symbol> Behind(State state, Symbol symbol)
    {
        if (symbol.Source == SymbolSource.Copy)
            return symbol.Type is { Element: not null } array && array.Has(TypeTraits.Library) ? [symbol] : [];
        if (symbol.Copy is { } whole)
            return symbol.Field == Field.Viewed || IsViewProperty(state, symbol) ? [whole] : [];
        if (state[symbol][Field.Viewed] is { } kept)
            return ShownBy(state, kept);
        var target = symbol.Formula is { Function: Fields.Slice, Operands: [var sliced, ..] }
            ? sliced
            : state.Unwrap(symbol);
        if (target == symbol)
            return [];

        // An attribute may say that a span shows the bytes of an object, which has them from a copy in one of its fields.
        var parts = symbol.Has(TypeTraits.View) ? state.Contents(target) : [];
        return parts
            .Where(part =>
                part is { Copy: not null, IsLent: false } && (part.CarriesBytes() || part.Field?.Owned is not null)
            )
            .Select(part => part.Copy!)
            .Concat(ShownBy(state, target));
    }

    /// <summary>A borrow has its own check. And an object that only owns a copy may give out bytes that are not those of the copy.</summary>
    private static bool IsViewProperty(State state, Symbol part) =>
        part.Has(TypeTraits.View) && !part.IsLent && state.ObligationAround(part).Layout.Disposal != Disposal.Completes;
}
