using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Numbers of bytes. An amount is a linear sum of size symbols, one for each portion of each copy or entry.</summary>
internal static class Amounts
{
    public const string OtherCopy = "it is the size of another copy";

    public static Value Measure(PathRun path, Value value, Portion portion)
    {
        if (Fields.Dereference(path, path.State.Unwrap(value)) is not { } target)
            return Value.Zero;
        if (
            value is Symbol { Type: { } sliced }
            && value != target
            && target.Type?.IsSubtypeOf(sliced) == true
            && sliced.Element is not null
        )
            return Symbol.Unknown(path.DoubtHere("the size of a slice is not tracked"));
        var parts = path.State.Contents(target).FindAll(part => part.CarriesBytes());
        var total = Value.Zero;
        foreach (var part in parts.Count == 0 ? [target] : parts)
        {
            foreach (var one in (Portion[])[Portion.Dangling, Portion.NonDangling])
            {
                var formula = new Formula(one, [part, path.State[part.Copy ?? part].Obligation?.Version ?? Value.Zero]);
                if ((portion & one) != 0)
                    total = total.Plus(path.Explorer.Intern(formula, () => new(SymbolSource.Size)
                            {
                                Formula = formula,
                                Parent = part,
                                Range = Interval.AtLeast(0),
                                Doubt = part.Doubt,
                            }));
            }
        }

        return total;
    }

    /// <summary>An assignment that does not build on a counter's old value resets it, and reports the new value.</summary>
    public static Value Recount(PathRun path, Value old, Value value)
    {
        var difference = value.Minus(old);
        if (
            !value.Equals(Value.Zero)
            && difference.Terms.All(term => term.Symbol.Source == SymbolSource.Size || value.Terms.Contains(term))
        )
            return difference;
        path.State.Totals |= TotalFlags.WrittenOff;
        return value;
    }

    /// <summary>Reports or releases the copies that a number was computed from.</summary>
    public static void Account(PathRun path, Value amount, Accounting how)
    {
        var state = path.State;
        var isRelease = path.Instruction.Op == OpCode.Release;
        path.Abandon(
            amount
                .Terms.Where(term =>
                    term
                        is {
                            Factor: < 0,
                            Symbol: { Source: SymbolSource.Size, Copy: not null, Parent.Source: not SymbolSource.Copy }
                        }
                )
                .Select(term => term.Symbol.Copy!),
            path.DoubtHere("sizes are subtracted from each other")
        );
        if (amount.Offset < 0 && !isRelease)
            path.Abandon(
                state.CopiesBehind([amount]).Where(copy => state.Unreported(copy) != Portion.None),
                path.DoubtHere("a constant is subtracted from its size")
            );
        if (!isRelease && IsRunningTotal(state, amount))
            path.Abandon(
                state.CopiesBehind([amount]),
                path.DoubtHere("the amount is a running total that may include earlier copies")
            );
        NoteOtherNumbers(path, amount, isRelease);
        var counted = new List<Symbol>();
        var isRepeat = false;
        foreach (
            var sizes in amount
                .Terms.Where(term =>
                    term.Symbol.Source == SymbolSource.Size
                    && state.ObligationOf(term.Symbol.Copy) is { IsBorrow: false }
                )
                .GroupBy(term => term.Symbol.Parent!)
        )
        {
            counted.Add(sizes.Key.Copy!);
            isRepeat |= state.Unreported(sizes.Key.Copy!) == Portion.None;
            AccountSizes(path, sizes.Key, [.. sizes], how);
        }

        foreach (var (symbol, factor) in amount.Terms)
        {
            if (symbol.Source == SymbolSource.Size && symbol.Copy is null)
                Escapes.AccountForOther(path, symbol.Parent!, symbol.Parent!.Type, isNegated: factor < 0);
            else if (symbol.Source != SymbolSource.Size)
                AccountEstimate(path, symbol, counted, how, isNegated: factor < 0);
        }
        if (
            amount.Terms is [({ Source: SymbolSource.Size, Parent: { } whole }, var sign), _]
            && amount.Equals(Measure(path, whole, Portion.All).Times(sign))
        )
        {
            if (whole.Copy is null)
                ForeignValues.Count(path, whole, isRelease != sign < 0, how);
            else if (
                !isRelease
                && sign == 1
                && !path.IsOver
                && state.ObligationOf(whole) is { } copy
                && how.AcceptsCopy?.Invoke(copy.Layout.Type!) == true
            )
                path.Seen.NumberReports[how.Argument!] = copy.Origin;
        }

        if (isRelease || !amount.Terms.Any(term => term.Symbol.Source == SymbolSource.Size))
            return;
        foreach (
            var copy in state.Copies.Where(copy => !counted.Contains(copy) && state.Unreported(copy) != Portion.None)
        )
        {
            if (counted.Exists(other => state[other].Obligation!.Origin == state[copy].Obligation!.Origin))
                state.Flag(
                    copy,
                    copy.Parent is not null && path.Instruction.Region.Handler is null
                        ? CopyFlags.LeftOut
                        : CopyFlags.None
                );
            else if (isRepeat || counted.Count == 0)
                Suspect(path, copy, how, OtherCopy);
        }
    }

    private static void NoteOtherNumbers(PathRun path, Value amount, bool isRelease)
    {
        var state = path.State;
        if (amount is { IsConstant: true, Offset: not 0 })
            state.Totals |= TotalFlags.Adjusted;
        foreach (var (symbol, factor) in amount.Terms)
        {
            var isSubtracted = isRelease != factor < 0;
            foreach (var input in isSubtracted ? [] : symbol.Inputs)
                Borrows.CountByHand(state, input);
            if (symbol is not { Source: SymbolSource.Size, Parent.Source: SymbolSource.Copy })
                state.Totals |= TotalFlags.Adjusted;
            if (isSubtracted && CopyWithOtherNumber(path, symbol) is { } copy)
            {
                if (state[copy].Obligation is { Flags: var flags } && !flags.HasFlag(CopyFlags.NeedsNumber))
                    path.Abandon(
                        [copy],
                        path.DoubtHere($"{symbol.Field!.Words} is subtracted, which is not its byte count")
                    );
            }
            else if (
                isSubtracted
                && symbol.Source != SymbolSource.Size
                && symbol.Field is not { Kind: FieldKind.Preset }
                && symbol.Field != Field.Count
                && symbol.Inputs.All(input => input.Source != SymbolSource.Size)
            )
                state.Totals |= TotalFlags.WrittenOff;
        }
    }

    /// <summary>The counted copy that a number was read from, if its class never stores a byte count there.</summary>
    private static Symbol? CopyWithOtherNumber(PathRun path, Symbol number) =>
        number is { Source: SymbolSource.Input, Field: not null, Parent: { Type: { } type } copy }
        && path.State.ObligationOf(copy) is { Resize: null, Layout.NeedsRelease: false } counted
        && counted.Has(CopyFlags.AsNumber)
        && !path.Explorer.Options.SizeUses(type).HasFlag(SizeUses.ReleasesStored)
            ? copy
            : null;

    private static void AccountSizes(PathRun path, Symbol part, (Symbol Symbol, double Factor)[] sizes, Accounting how)
    {
        var state = path.State;
        var copy = state[part.Copy!].Obligation!;
        var isReported = (state.Partly(part) & Progress.Reported) != 0;

        if (copy.Resize is { } resize && part == part.Copy)
        {
            var sum = sizes.Aggregate(Value.Zero, (all, size) => all.Plus(size.Symbol, size.Factor));
            Resizing.Add(path, part, resize, path.Instruction.Op == OpCode.Release ? sum.Times(-1) : sum);
            return;
        }

        // The difference between two versions of a size brings an earlier report up to date.
        if (isReported && sizes.Any(size => state.IsStale(size.Symbol)) && sizes.Sum(size => size.Factor) == 0)
            return;
        var portion = sizes.Aggregate(Portion.None, (all, size) => all | (Portion)size.Symbol.Formula!.Function);
        var isNegative = sizes.All(size => size.Factor < 0);
        var isMixed = sizes.Any(size => size.Factor < 0) != isNegative;
        if (isMixed && isReported)
        {
            path.Abandon([part.Copy!], path.DoubtHere("sizes are subtracted from each other"));
            return;
        }

        if (path.Instruction.Op == OpCode.Release != isNegative)
        {
            if (!isReported && (isNegative || !copy.Layout.NeedsRelease))
                Suspect(path, part.Copy!, how, "it is subtracted where it should be added");
            Ledger.Subtract(path, part, portion);
            return;
        }

        // Such as the total plus one of its portions.
        var overlap = sizes.Any(size => size.Factor == 1) ? Array.Find(sizes, size => size.Factor == 2).Symbol : null;
        var problem =
            sizes.Any(size => state.IsStale(size.Symbol)) ? "it was read before the copy changed"
            : isMixed ? "one portion is subtracted from the other"
            : overlap is null && sizes.Any(size => Math.Abs(size.Factor) != 1) ? "it counts bytes more than once"
            : (portion & how.Portion) == 0 ? "it is the size of the other portion"
            : null;
        if (problem is not null && !state.IsEmpty(part))
        {
            path.Record(
                path.Violation(ViolationKind.WrongAmount, copy, Ledger.SiteFor(path, copy, how.Argument)) with
                {
                    Reason = problem,
                    Portion = how.Portion,
                }
            );
            state.Flag(part.Copy!, CopyFlags.Exempt);
            return;
        }

        // Bytes that were subtracted may be added again, for example to another trace.
        var undone =
            (state.Totals.HasFlag(TotalFlags.WrittenOff) ? Progress.Subtracted : state[part].Progress)
            & Balance.Subtracted(portion & (Portion)state[part].Progress);
        state.Heap[part] = state[part] with
        {
            Progress = state[part].Progress & ~undone & ~(Progress)((int)undone >> 2),
        };
        Ledger.Report(path, part, portion & how.Portion);
        if (overlap is not null)
            Ledger.Report(path, part, (Portion)overlap.Formula!.Function & how.Portion);
        var needsNumber =
            (copy.Layout.NeedsRelease && how.NeedsNumberBack?.Invoke(copy.Layout.Type!) == true)
            || (part.Type is { } type && path.Explorer.Options.SizeUses(type).HasFlag(SizeUses.Releases));
        state.Flag(part.Copy!, CopyFlags.AsNumber | (needsNumber ? CopyFlags.NeedsNumber : CopyFlags.None));
    }

    /// <summary>Whether the amount is a field that has grown by a size, and that the running code never resets.</summary>
    private static bool IsRunningTotal(State state, Value amount) =>
        amount.Terms.Any(term =>
            term
                is {
                    Factor: 1,
                    Symbol:
                    {
                        Source: SymbolSource.Input,
                        Doubt: null,
                        Copy: null,
                        Parent: { } holder,
                        Field: { Type: not null } field
                    }
                }
            && amount.Equals(state[holder][field])
            && state.Frame.Stack.All(frame =>
                !frame
                    .Function.Code.Skip(frame.Position)
                    .Any(later => later.Op == OpCode.Store && later.Get<Field>().Id == field.Id)
            )
        );

    /// <summary>Handles a summand that is not a size.</summary>
    private static void AccountEstimate(
        PathRun path,
        Symbol summand,
        List<Symbol> counted,
        Accounting how,
        bool isNegated
    )
    {
        var state = path.State;
        if (
            summand.Doubt is not null
            || summand.Role == InputRole.Borrowed
            || (
                summand is { Source: not SymbolSource.Computed, Copy: null, Root.Role: not InputRole.Borrowed }
                && summand.Field != Field.Count
            )
        )
            Escapes.AccountForOther(path, summand, null, isNegated);
        foreach (var input in summand.Inputs)
        {
            var reason =
                input.Source != SymbolSource.Size ? "it does not come from a byte count of the copy"
                : summand.Formula!.Function is "narrow" ? "it is narrowed without an overflow check"
                : "it is scaled or rounded";
            var copies = input.Copy is { } whole
                ? [whole]
                : state.CopiesIn(input.Field == Field.Count ? input.Parent! : input);
            if (input.Source == SymbolSource.Size)
                path.Abandon(
                    copies.Where(copy =>
                        state[copy].Obligation?.WrongAmount is { } earlier
                        && earlier.Site != Ledger.SiteFor(path, state[copy].Obligation!, how.Argument)
                        && path.Instruction.Op == OpCode.Report
                    ),
                    path.DoubtHere("its size is reported in several shares")
                );
            foreach (var copy in copies.Except(counted))
                Suspect(path, copy, how, reason);
        }
    }

    /// <summary>Remembers a number as the likely cause, in case the copy is never reported or released.</summary>
    private static void Suspect(PathRun path, Symbol copy, Accounting how, string reason)
    {
        if (path.State.IsOpen(copy))
            path.State.Update(copy, obligation =>
                obligation with
                {
                    WrongAmount = obligation.WrongAmount ?? new(Ledger.SiteFor(path, obligation, how.Argument), reason),
                }
            );
    }
}
