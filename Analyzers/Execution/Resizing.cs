using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Follows a reported copy whose size has changed, until the trace has its new size or nothing of it.</summary>
internal static class Resizing
{
    public static void Change(PathRun path, Value value)
    {
        var state = path.State;
        if (state.Unwrap(value) is not Symbol { Copy: { } copy })
            return;
        if (
            state.ObligationOf(copy) is { Resize: null } counted
            && (counted.Has(CopyFlags.AsNumber) || counted.Trace is not null)
            && state[copy].Progress == Progress.Reported
        )
            state.Update(copy, obligation =>
                obligation with
                {
                    Resize = new(path.Site, Amounts.Measure(path, copy, Portion.All)),
                }
            );
        if (state[copy].Items is null)
            state.Set(copy, Field.Count, null);
        state.Update(copy, obligation => obligation with { Version = new Symbol(SymbolSource.Input) });
    }

    /// <summary>Adds to what the trace has of a changed copy. A release adds a negative amount.</summary>
    public static void Add(PathRun path, Symbol copy, Resize resize, Value amount)
    {
        var charged = resize.Charged.Plus(amount);
        var isSettled = charged.IsConstant || charged.Equals(Amounts.Measure(path, copy, Portion.All));
        path.State.Update(copy, obligation =>
            obligation with
            {
                Resize = isSettled ? null : resize with { Charged = charged },
            }
        );
        if (charged.IsConstant)
            Ledger.Subtract(path, copy, Portion.All);
    }

    /// <summary>Runs at the end of a copy's life. Returns whether the trace may be left with a wrong size.</summary>
    public static bool Judge(PathRun path, Symbol copy, Obligation obligation)
    {
        var state = path.State;
        if (
            obligation.Resize is not { } resize
            || state.Totals.HasFlag(TotalFlags.SwitchedOff)
            || (
                !state.OwesNumber(obligation)
                && (obligation.NeedsRelease && !state.AwaitsRelease(copy))
                && obligation.KeptPortion is null
                && !obligation.Has(CopyFlags.Transferred)
            )
        )
            return false;
        var missing = Amounts.Measure(path, copy, Portion.All).Minus(resize.Charged);
        var growth = path.Facts.RangeOf(missing);
        if (growth is { Min: 0, Max: 0 })
            return false;
        if ((growth.Min == 0 || growth.Max == 0) && missing.Terms.Sum(term => term.Factor) == 0)
            path.Abandon([copy], new(resize.Site, "it is not known whether this call can both add and remove bytes"));
        else if (state.Totals != TotalFlags.None || obligation.Has(CopyFlags.SizeLent))
            path.Abandon([copy], new(resize.Site, "its size changes, and another number may be the difference"));
        else
            path.Record(path.Violation(ViolationKind.Resized, obligation, resize.Site));
        return true;
    }
}
