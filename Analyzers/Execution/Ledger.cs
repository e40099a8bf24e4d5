using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Applies reports, releases and transfers, and notices those that happen twice or in the wrong order.</summary>
internal static class Ledger
{
    public static void Account(PathRun path, Value value, Accounting how)
    {
        var (state, op) = (path.State, path.Instruction.Op);
        if (how.Form == ArgumentForm.Number)
        {
            Amounts.Account(path, value, how);
            return;
        }

        if (
            state[value] is { Obligation: null, Items: { } numbers }
            && how.Type?.Element?.Has(TypeTraits.Scalar) == true
            && state.CopiesIn(value).Count == 0
        )
            Amounts.Account(path, numbers.Aggregate(Value.Zero, (sum, number) => sum.Plus(number)), how);
        foreach (
            var symbol in how.IsDisposal || value is Symbol { Role: InputRole.This }
                ? [.. new[] { state.Unwrap(value) }.OfType<Symbol>()]
                : state.Contents(value)
        )
        {
            if (state[symbol].Behavior is Iterator or CopySource { Layout.IsLazy: true } && op != OpCode.Dispose)
                Escapes.Escape(path, [symbol], path.DoubtHere("a lazy sequence is passed inside another value"));
            if (
                op == OpCode.Release
                && state.ObligationOf(symbol.Copy) is null
                && (symbol == value || symbol.Source == SymbolSource.Copy)
                && state.CopiesIn(symbol).Count == 0
            )
                ForeignValues.Release(path, symbol, how);
            if (state.ObligationOf(symbol.Copy) is { IsBorrow: true })
            {
                // Whoever takes a borrow as a copy has to count it.
                state.Flag(symbol.Copy!, CopyFlags.Exempt);
            }
            else if (symbol.Copy is null)
            {
                if (
                    symbol == state.Unwrap(value)
                    || symbol.Type?.Has(TypeTraits.HoldsCopies) != false && symbol.Doubt is not null
                )
                    Escapes.AccountForOther(path, symbol, symbol.Type ?? how.Type);
            }
            else if (
                (symbol.CarriesBytes() || symbol == value)
                && state.ObligationOf(symbol.Copy) is { } copy
                && !state.Facts.Is(symbol, Constants.Null)
            )
            {
                Account(path, symbol, copy, how);
            }
        }
    }

    public static void Report(PathRun path, Symbol part, Portion portion)
    {
        var state = path.State;
        var copy = state[part.Copy!].Obligation!;
        if (copy.Origin.Source.Portion != Portion.None)
            portion &= copy.Origin.Source.Portion;
        if (path.Instruction.Op == OpCode.Report)
            Traces.Report(path, part.Copy!);
        if (Repeated(state, part, Balance.Reported(portion)) is not Progress.None and var twice)
            Fail(path, ViolationKind.ReportedTwice, part, (Portion)twice);
        Mark(path, part, Balance.Reported(portion));
    }

    public static void Subtract(PathRun path, Symbol part, Portion portion)
    {
        var state = path.State;
        var copy = state[part.Copy!].Obligation!;
        Traces.Release(path, copy);
        if (
            Repeated(state, part, Balance.Subtracted(portion)) != Progress.None
            || (copy.Has(CopyFlags.Transferred) && copy.Layout.NeedsRelease)
        )
            Fail(path, ViolationKind.ReleasedTwice, part);
        else if (((Done(state, part) | state.Whole(part)) & Balance.Reported(portion)) != Balance.Reported(portion))
            Fail(path, ViolationKind.ReleasedUnreported, part);
        Mark(path, part, Balance.Subtracted(portion));
    }

    /// <summary>After a refused report, a copy may be dropped or released.</summary>
    public static void Refuse(State state, Value value)
    {
        foreach (var copy in state.CopiesBehind([value]))
            state.Update(copy, obligation =>
                obligation with
                {
                    Flags = (obligation.Flags | CopyFlags.Refused) & ~CopyFlags.Stored,
                }
            );
    }

    public static void Use(PathRun path, Value value, UseKind kind)
    {
        var state = path.State;
        if (kind != UseKind.Scalar && state.Unwrap(value) is Symbol used)
        {
            ForeignValues.Use(path, used);
            foreach (var lender in kind == UseKind.Whole || used.IsLent ? Borrows.LendersIn(state, used) : [])
            {
                if (Borrows.IsReleased(state, lender))
                    Fail(path, ViolationKind.UsedAfterRelease, lender);
            }
        }
        if (
            value is Symbol { Copy: { } viewed, Type: { } type }
            && (
                type.Has(TypeTraits.View)
                || (
                    type.Element?.Range.Max == byte.MaxValue
                    && state[viewed].Obligation?.Layout.Disposal == Disposal.Releases
                    && ((Symbol)value).Parent == viewed
                    && kind == UseKind.Whole
                )
            )
        )
            value = viewed;
        foreach (
            var copy in kind == UseKind.Whole ? state.CopiesIn(value)
            : state.Unwrap(value) is Symbol one && state.ObligationOf(one) is not null ? [one]
            : []
        )
        {
            if (
                (state[copy].Progress & Progress.Released) != 0
                && state[copy].Obligation is { IsContent: true, RemovedAt: null }
                && copy.Parent?.Role != InputRole.This
                && state[copy].Obligation!.Origin.Source.Layout is ListLayout
            )
                path.Abandon([copy], path.DoubtHere("it is read after its release, perhaps only for its key"));
            else if ((state[copy].Progress & Progress.Released) != 0)
                Fail(path, ViolationKind.UsedAfterRelease, copy);
            if (
                state.Frame.Stack.LastOrDefault(frame =>
                    frame.HasSuspended && frame.Depth > state[copy].Obligation!.Origin.Depth
                ) is
                { } started
            )
                BackgroundUses.Start(
                    state,
                    copy,
                    started.Caller!.Stack.First(frame => frame.Instruction.Site is not null).Instruction.Site!
                );
            if (
                state[copy].Obligation!.Origin.Source
                is { Kind: AcquisitionKind.Parameter }
                    or { Kind: AcquisitionKind.Field, Portion: Portion.None, Layout: CopyLayout }
            )
                state.Flag(copy, CopyFlags.Used);
            if (kind != UseKind.Scalar && state[copy].Obligation!.Has(CopyFlags.Refused))
                state.Update(copy, obligation => obligation with { Flags = obligation.Flags & ~CopyFlags.Refused });
        }
    }

    /// <summary>Where to show an event. What a private method does with its caller's copy is shown at the call.</summary>
    public static Site SiteFor(PathRun path, Obligation copy, Site? innermost = null)
    {
        var site = innermost ?? path.Site;
        for (var frame = path.State.Frame; !copy.IsContent && frame.Depth > copy.Origin.Depth; frame = frame.Caller!)
        {
            if (
                frame.Function.Kind == FunctionKind.Member
                && frame.Caller!.Stack.FirstOrDefault(caller => caller.Function.Kind != FunctionKind.Synthetic)
                    is { } caller
            )
                site = caller.Instruction.Site!;
        }

        return site;
    }

    private static void Account(PathRun path, Symbol part, Obligation copy, Accounting how)
    {
        var state = path.State;
        var isReleased = (state[part].Progress & Progress.Released) != 0;
        var isWhole = part.Source == SymbolSource.Copy;
        switch (path.Instruction.Op)
        {
            case OpCode.Report:
                if (isReleased && state.Unreported(part.Copy!) != Portion.None)
                    Fail(path, ViolationKind.UsedAfterRelease, part);
                Report(path, part, how.Portion);
                // A member of the same class counts the copy in the way that the class does.
                if (isWhole && !copy.Layout.NeedsRelease && Traces.Current(path)?.Holder.Role == InputRole.This)
                    state.Flag(part, Acquiring.FlagsOfReported(path, copy.Layout));
                break;
            case OpCode.Transfer:
                if (isReleased && how.Form == ArgumentForm.Result)
                    path.Record(path.Violation(ViolationKind.ReleasedTwice, copy, copy.LastEvent!));
                else if (isReleased)
                    Fail(path, ViolationKind.UsedAfterRelease, part);
                else if (copy.Has(CopyFlags.Transferred) && copy.Layout.NeedsRelease && how.Portion == Portion.None)
                    Fail(path, ViolationKind.ReleasedTwice, part);
                if (
                    how.Form == ArgumentForm.Result
                    && copy.LastEvent is { } last
                    && copy.Origin.Source.Portion != Portion.None
                    && Repeated(state, part, Balance.Reported(how.Portion & copy.Origin.Source.Portion))
                        is not 0
                            and var twice
                )
                    path.Record(
                        path.Violation(
                            ViolationKind.ReportedTwice,
                            copy,
                            path.Trail is { Step: TrailStep.Leave } exit && exit.Site.Position > last.Position
                                ? exit.Site
                                : last
                        ) with
                        {
                            Portion = (Portion)twice,
                        }
                    );
                else
                    Report(path, part, how.Portion);
                Mark(path, part, Balance.Reported(how.Portion) | (isWhole ? Progress.None : Progress.Released));
                state.Update(part, obligation =>
                    how.MayLeaveOpen
                        ? obligation with
                        {
                            KeptPortion = how.Portion,
                        }
                        : obligation.With(CopyFlags.Transferred)
                );
                break;
            case OpCode.Dispose when isWhole && copy.Layout.Disposal == Disposal.Completes:
                Mark(path, part, Progress.Reported | Progress.Released);
                break;
            case OpCode.Dispose when isWhole && copy.Layout.Disposal == Disposal.Releases:
            case OpCode.Release:
                if (isReleased || (isWhole && copy.Has(CopyFlags.Transferred)))
                    Fail(path, ViolationKind.ReleasedTwice, part);
                else if (
                    how.Form == ArgumentForm.Argument
                    && isWhole
                    && !copy.Has(CopyFlags.Refused)
                    && ((state.Partly(part) | state.Whole(part)) & Progress.Reported) == 0
                )
                    Fail(path, ViolationKind.ReleasedUnreported, part);
                if (!isReleased)
                    path.Seen.Releases.Add((SiteFor(path, copy), path.Node));
                BackgroundUses.CheckRelease(path, part);
                Traces.Release(path, copy);
                Mark(path, part, Progress.Released);
                break;
        }
    }

    /// <summary>What has happened to some bytes of a part, also through the objects around it.</summary>
    private static Progress Done(State state, Symbol part)
    {
        var done = state.Partly(part);
        for (var outer = part; outer.Source != SymbolSource.Copy; )
            done |= state[outer = outer.Parent!].Progress;
        return done;
    }

    private static Progress Repeated(State state, Symbol part, Progress progress) =>
        Done(state, part) & progress & ~state.Needless(part);

    private static void Mark(PathRun path, Symbol part, Progress progress)
    {
        var state = path.State;
        state.Heap[part] = state[part] with { Progress = state[part].Progress | progress };
        state.Update(part.Copy!, copy =>
            copy with
            {
                LastEvent = SiteFor(path, copy, ResultSite(path)),
                Flags = copy.Flags & ~CopyFlags.Stored,
            }
        );
        path.Seen.Settle(state[part.Copy!].Obligation!.Origin.Source, progress);
        foreach (var frame in state.Frame.Stack)
        {
            if (frame.Instruction.Region.Finally is { } block)
                path.Seen.Cleanups.Add((state[part.Copy!].Obligation!.Origin.Source, block));
        }
    }

    private static Site? ResultSite(PathRun path) =>
        path.State.Frame.Stack.All(frame => frame.Function.Kind == FunctionKind.Synthetic)
        && path.Trail is { Step: TrailStep.Leave } exit
            ? exit.Site
            : null;

    private static void Fail(PathRun path, ViolationKind kind, Symbol part, Portion portion = Portion.All)
    {
        var copy = path.State[part.Copy!].Obligation!;
        if (path.State.Needless(part.Copy!) != Progress.All)
            path.Record(
                path.Violation(kind, copy, SiteFor(path, copy, ResultSite(path))) with
                {
                    Portion = portion,
                    IsSelfContained =
                        kind is ViolationKind.ReleasedTwice
                        || (
                            kind is ViolationKind.UsedAfterRelease
                            && copy is { IsContent: true, Origin.Source.Layout: CopyLayout }
                        ),
                }
            );
    }
}
