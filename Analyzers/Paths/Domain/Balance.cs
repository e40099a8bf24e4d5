using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Domain;

/// <summary>Adds up what has happened to a copy and to its entries.</summary>
internal static class Balance
{
    /// <summary>What has happened to all bytes of an object: to the object itself, or to each of its entries.</summary>
    public static Progress Whole(this State state, Symbol symbol)
    {
        var content = state[symbol];
        var progress = content.Progress | state.Needless(symbol);
        var ofItems = content.Items is { Length: > 0 } ? Progress.All : Progress.None;
        foreach (var item in content.Items ?? [])
            ofItems &= IsPart(item, symbol) ? state.Whole((Symbol)item) : Progress.None;
        progress |= ofItems;
        foreach (var (_, value) in content.Fields)
        {
            if (IsPart(value, symbol))
                progress |= state.Whole((Symbol)value);
        }

        return progress;
    }

    /// <summary>What has happened to at least some bytes of an object.</summary>
    public static Progress Partly(this State state, Symbol symbol)
    {
        var progress = state[symbol].Progress;
        foreach (var (_, value) in state[symbol].Fields)
            progress |= IsPart(value, symbol) ? state.Partly((Symbol)value) : Progress.None;
        foreach (var item in state[symbol].Items ?? [])
            progress |= IsPart(item, symbol) ? state.Partly((Symbol)item) : Progress.None;
        return progress;
    }

    /// <summary>What has happened to some bytes of a part, also through the objects around it.</summary>
    public static Progress Done(this State state, Symbol part)
    {
        var done = state.Partly(part);
        for (var outer = part; outer.Source != SymbolSource.Copy; )
            done |= state[outer = outer.Parent!].Progress;
        return done;
    }

    /// <summary>The progress that would happen to some bytes of a part for the second time.</summary>
    public static Progress Repeated(this State state, Symbol part, Progress progress) =>
        state.Done(part) & progress & ~state.Needless(part);

    /// <summary>What the analyzed code has done with a copy. A transfer counts as a report and a release.</summary>
    public static Progress Achieved(this State state, Symbol copy)
    {
        var obligation = state[copy].Obligation!;
        var progress = state.Partly(copy) & ~Reported(Portion.All & ~obligation.Origin.Source.Portion);
        return obligation.KeptPortion is not null || obligation.Has(CopyFlags.Transferred)
            ? progress | Progress.Released | Reported(obligation.KeptPortion ?? Portion.None)
            : progress;
    }

    /// <summary>What need not happen because the object is null or empty, or a portion has no bytes.</summary>
    public static Progress Needless(this State state, Symbol symbol)
    {
        if (
            !symbol.CarriesBytes()
            && !(symbol.Parent?.Source == SymbolSource.Copy && symbol.Type?.Has(TypeTraits.View) == true)
        )
            return Progress.None;
        if (state.Facts.Is(symbol, Constants.Null))
            return
                symbol.Source == SymbolSource.Copy
                || symbol.Field?.Owned is not null
                || state[symbol.Copy!].Obligation?.Layout.IsWrapper == true
                ? Progress.All
                : Progress.Counted;
        if (state.Facts.Is(state[symbol][Field.Count], 0))
            return Progress.Counted;
        var empty = Portion.None;
        foreach (var fact in state.Facts.All)
        {
            if (
                fact.Key is Symbol { Source: SymbolSource.Size } size
                && size.Parent == symbol
                && fact.Value.Range.Max == 0
            )
                empty |= (Portion)size.Formula!.Function;
        }

        return Reported(empty) | Subtracted(empty) | (state[symbol].Obligation?.Waived ?? Progress.None);
    }

    public static bool IsEmpty(this State state, Symbol symbol) =>
        (state.Needless(symbol) & Progress.Counted) == Progress.Counted;

    public static Progress Reported(Portion portion) => (Progress)portion;

    public static Progress Subtracted(Portion portion) => (Progress)((int)portion << 2);

    public static Portion SubtractedIn(Progress progress) => (Portion)((int)progress >> 2) & Portion.All;

    public static Portion Unreported(this State state, Symbol copy) =>
        state.ObligationOf(copy) is { } obligation
            ? Portion.All & ~(Portion)state.Whole(copy) & ~(obligation.KeptPortion ?? Portion.None)
            : Portion.None;

    /// <summary>Whether the copy has no release yet, and needs one once it is reported.</summary>
    public static bool AwaitsRelease(this State state, Symbol copy)
    {
        if (
            state.ObligationOf(copy) is not { KeptPortion: null } obligation
            || !(obligation.Layout.NeedsRelease || state.OwesNumber(obligation))
            || obligation.Has(CopyFlags.Transferred)
        )
            return false;
        if (obligation.Layout.IsOnlyCounted && state.Totals.HasFlag(TotalFlags.SwitchedOff))
            return false;
        if (obligation.Overhead is < 0 or > 0 && state.OwesNumber(obligation))
            return true;
        var whole = state.Whole(copy);
        var due = Subtracted((Portion)(state.Partly(copy) & Progress.Reported));
        if (
            due == Progress.None
                ? (whole & Progress.Reported) == Progress.Reported
                : (whole & due) == due && (obligation.Has(AmountFlags.AsNumber) || (state.Partly(copy) & due) != 0)
        )
            return false;
        return (state.OwesNumber(obligation) && (whole & Progress.Subtracted) == 0) || (whole & Progress.Released) == 0;
    }

    /// <summary>Whether this call is responsible for releasing the copy's byte count.</summary>
    public static bool OwesNumber(this State state, Obligation copy) =>
        copy.Has(AmountFlags.NeedsNumber)
        && !copy.Has(AmountFlags.SizeStored)
        && !state.Totals.HasFlag(TotalFlags.SwitchedOff)
        && !state.IsWrittenOff(copy);

    public static bool OwesOnlyNumber(this State state, Symbol copy) =>
        state.AwaitsRelease(copy)
        && !state[copy].Obligation!.Layout.NeedsRelease
        && state.Unreported(copy) == Portion.None;

    public static bool IsWrittenOff(this State state, Obligation copy) =>
        state.Totals.HasFlag(TotalFlags.WrittenOff) && (copy.IsContent || copy.RemovedAt is not null);

    public static bool IsOpen(this State state, Symbol copy) =>
        state.Unreported(copy) != Portion.None || state.AwaitsRelease(copy);

    public static bool IsStale(this State state, Symbol size) =>
        size.Copy is { } copy
        && state[copy].Obligation is { } obligation
        && !obligation.Version.Equals(size.Formula!.Operands[1]);

    private static bool IsPart(Value value, Symbol parent) =>
        value is Symbol { Source: SymbolSource.Input } part && part.Parent == parent;
}
