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
            if (op == OpCode.Release && Unchecked(state, symbol) is { } known)
            {
                if ((state[symbol].Progress & Progress.Released) != 0)
                    path.Record(
                        path.Violation(ViolationKind.ReleasedTwice, known, SiteFor(path, known)) with
                        {
                            IsSelfContained = true,
                        }
                    );
                else
                    path.Seen.Releases.Add((SiteFor(path, known), path.Node));
                state.Heap[symbol] = state[symbol] with { Progress = Progress.Released };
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
        if (Repeated(state, part, Balance.Reported(portion)) is not Progress.None and var twice)
            Fail(path, ViolationKind.ReportedTwice, part, (Portion)twice);
        Mark(path, part, Balance.Reported(portion));
    }

    public static void Subtract(PathRun path, Symbol part, Portion portion)
    {
        var state = path.State;
        if (
            Repeated(state, part, Balance.Subtracted(portion)) != Progress.None
            || state[part.Copy!].Obligation!.Has(CopyFlags.Transferred)
                && state[part.Copy!].Obligation!.Layout.NeedsRelease
        )
            Fail(path, ViolationKind.ReleasedTwice, part);
        else if (((Done(state, part) | state.Whole(part)) & Balance.Reported(portion)) != Balance.Reported(portion))
            Fail(path, ViolationKind.ReleasedUnreported, part);
        Mark(path, part, Balance.Subtracted(portion));
    }

    public static void Use(PathRun path, Value value)
    {
        var state = path.State;
        if (
            value is Symbol { Copy: { } viewed, Type: { } type }
            && (
                type.Has(TypeTraits.View)
                || (
                    type.Element?.Range.Max == byte.MaxValue
                    && state[viewed].Obligation?.Layout.Disposal == Disposal.Releases
                    && ((Symbol)value).Parent == viewed
                    && path.Instruction.Data is true
                )
            )
        )
            value = viewed;
        foreach (
            var copy in path.Instruction.Data is true ? state.CopiesIn(value)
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
                state.Flag(part, CopyFlags.Transferred);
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
                    && ((state.Partly(part) | state.Whole(part)) & Progress.Reported) == 0
                )
                    Fail(path, ViolationKind.ReleasedUnreported, part);
                if (!isReleased)
                    path.Seen.Releases.Add((SiteFor(path, copy), path.Node));
                BackgroundUses.CheckRelease(path, part);
                Mark(path, part, Progress.Released);
                break;
        }
    }

    /// <summary>A copy that is undecided, or in an owner whose state is not known. Only a second release is surely wrong.</summary>
    private static Obligation? Unchecked(State state, Symbol symbol) =>
        state.Facts.Is(symbol, Constants.Null) ? null
        : symbol is { Copy: null, Role: not InputRole.OtherCopy, Field.Owned: { Layout: CopyLayout layout } source }
            ? new(new(source, source.Site, 0), layout)
        : state[symbol].Obligation is { Origin.Source.Layout: CopyLayout } copy && copy.Has(CopyFlags.Abandoned) ? copy
        : null;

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
        path.Seen.Settled.Add(state[part.Copy!].Obligation!.Origin.Source);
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
