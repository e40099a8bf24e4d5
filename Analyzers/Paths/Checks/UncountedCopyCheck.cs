using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Checks;

/// <summary>A plain copy is not kept once its size is subtracted, or its reservation is released or refused (MT1007).</summary>
/// <remarks>
/// It is kept if a field still has it at the end, or if a task gets it. A variable that merely has it is not enough. Which
/// reservation is for which copy is not tracked: a copy is uncounted when the path has released all of them.
/// </remarks>
internal sealed class UncountedCopyCheck : Check
{
    private static readonly Reason s_mayBeHeld = Remedy.AwaitFirst.For(
        "a task or callback may still have it when nothing counts it"
    );
    private const ReservationFlags Watched = ReservationFlags.Reserved | ReservationFlags.Uncounted;

    public override void OnReserve(PathRun path, Value amount)
    {
        var state = path.State;
        var sources = PayloadCopies.SourcesOf(state, amount.Terms);
        var isMeasured = sources.Exists(source => source.Copy is not null || source.Field == Field.Count);
        foreach (var room in state.CopiesIn(path.Argument(1)))
            state.Flag(
                room,
                ReservationFlags.Reservation | (isMeasured ? ReservationFlags.None : ReservationFlags.Allowance)
            );

        // Code that tests for a refusal may get rid of the copy in any way, such as by writing it to a file.
        var outcome =
            !Ledger.IsRefused(path) ? ReservationFlags.Reserved
            : path.Instruction.Data is true ? ReservationFlags.Uncounted
            : ReservationFlags.None;
        foreach (var copy in state.Copies.Where(copy => IsOwnPlainCopy(state[copy].Obligation!)))
        {
            var needsRoom =
                state.Unreported(copy) != Portion.None || state[copy].Obligation!.Has(ReservationFlags.Uncounted);
            if (!needsRoom || !sources.Exists(source => PayloadCopies.IsPlaceOf(state, copy, source)))
                continue;

            // From now on it is a fault only to keep the copy without the reservation.
            if (state.Unreported(copy) != Portion.None)
                Ledger.Report(path, copy, Portion.All, isNumber: false);
            state.Update(copy, plain => plain.Without(Watched).With(outcome));
        }
    }

    /// <summary>Any amount that is added may count the copies in another way.</summary>
    public override void OnCount(PathRun path, Value amount, Accounting how)
    {
        if (amount.Terms.Any(term => path.Instruction.Op == OpCode.Release == term.Factor < 0))
            StopWatching(path.State, path.State.Copies);
    }

    public override void OnSubtract(PathRun path, Symbol part, Portion portion)
    {
        // An element that is taken out of a collection is commonly subtracted at once, and then used.
        var isFresh = path.State.ObligationOf(part) is { IsKept: false, RemovedAt: null } or { StoredIn: not null };
        if (isFresh && path.State.Unreported(part) == Portion.None)
            Uncount(path, part);
    }

    public override void OnRelease(PathRun path, Symbol part, Accounting how)
    {
        var state = path.State;
        var open = state.Copies.Where(state.IsOpenReservation);
        if (!state.IsOpenReservation(part) || open.Any(room => room != part))
            return;
        foreach (var copy in state.Copies.Where(copy => state[copy].Obligation!.Has(ReservationFlags.Reserved)))
            Uncount(path, copy);
    }

    /// <summary>The new owner counts reserved payload in its own way.</summary>
    public override void OnTransfer(PathRun path, Symbol part, Accounting how)
    {
        if (path.State.ObligationOf(part.Copy) is { IsPayload: true })
            StopWatching(path.State, [part.Copy!]);
    }

    /// <summary>A callee that keeps the copy, or deals with its size, may count it.</summary>
    public override void OnCall(PathRun path, UnknownCall call)
    {
        var state = path.State;
        var isWatching = state.Copies.Any(copy => state[copy].Obligation!.Has(Watched));
        for (var i = 0; isWatching && i < call.Arguments.Length; i++)
        {
            if (call.Callee.Has(CalleeTraits.Annotated) || PlainCopyCheck.MayTakeOver(path, call.Callee, i))
                StopWatching(state, state.CopiesIn(call.Arguments[i]));
        }
    }

    public override void OnExit(PathRun path, Boundary boundary, Value[] values)
    {
        if (boundary != Boundary.Awaited)
            return;

        // A buffer that the code has counted itself is not followed any more, so it may have been emptied since.
        var state = path.State;
        path.Copies.Doubts.AddRange(
            from copy in state.Copies
            let plain = state[copy].Obligation!
            where IsUncounted(state, copy) && !path.IsOver && values.Contains(plain.Destination)
            select ((Origin?)plain.Origin, path.DoubtHere(s_mayBeHeld))
        );
        foreach (var copy in values.SelectMany(value => BytesIn(state, value)))
        {
            if (
                state[copy].Obligation is { Kept.By: not RetainedBy.LateCall } or { Kept: null }
                && IsUncounted(state, copy)
            )
                state.Update(copy, plain =>
                    plain with
                    {
                        Kept = new(path.SiteFor(plain), "held across an await", RetainedBy.LateCall),
                    }
                );
        }
    }

    public override void OnEnd(PathRun path, Symbol copy, Thrown? exception)
    {
        var state = path.State;

        // A reservation that is not released here has an owner, and may go on counting the copies.
        if (state.IsOpenReservation(copy))
            StopWatching(state, state.Copies.Where(other => !IsUncounted(state, other)));
        if (state.ObligationOf(copy) is not { KeptPortion: null } plain || exception is { IsExplicit: false })
            return;

        // '_last = bytes; trace.Subtract(bytes.Length);'
        if (plain.Kept is { By: RetainedBy.Object } stored && IsSubtractedPayload(state, copy))
            BorrowCheck.Fail(path, copy, stored);
        if (!IsUncounted(state, copy) || plain.Has(CopyFlags.Transferred) || plain.Has(AmountFlags.SizeStored))
            return;
        if (plain.Kept is { By: RetainedBy.LateCall } late)
            Fail(path, copy, late);
        else if (KeeperOf(state, copy) is { } field && !IsSubtractedPayload(state, copy))
            Fail(path, copy, new(plain.Origin.Site, "still in " + field.Words) { Field = field });
    }

    /// <summary>The copies in a value, and the one whose bytes it shows.</summary>
    private static IEnumerable<Symbol> BytesIn(State state, Value value) =>
        state.Unwrap(value) is Symbol { Copy: { } whole } part && part.Has(TypeTraits.ByteBuffer)
            ? state.CopiesIn(whole)
            : state.CopiesIn(value);

    /// <summary>Whether the path has made the copy. Other members may count the content of a field, and an argument, in other ways.</summary>
    private static bool IsOwnPlainCopy(Obligation copy) =>
        copy is { Layout.NeedsRelease: false, Origin.Source.Kind: AcquisitionKind.Call }
        && (copy.Layout.IsPlain || copy.Layout.IsOnlyCounted)
        && !copy.Has(CopyFlags.Exempt);

    private static bool IsUncounted(State state, Symbol copy) =>
        state.ObligationOf(copy)?.Has(ReservationFlags.Uncounted) == true;

    /// <summary>Payload is followed into fields, so the finding can name its store.</summary>
    private static bool IsSubtractedPayload(State state, Symbol copy) =>
        state[copy].Obligation!.IsPayload && state[copy].Progress.HasFlag(Progress.Counted);

    /// <summary>A static field, or one of the analyzed object, that leads to the copy and does not own it.</summary>
    private static Field? KeeperOf(State state, Symbol copy) =>
        state
            .Heap.Where(holder => holder.Key.Role == InputRole.This || holder.Key == state.Statics)
            .SelectMany(holder => holder.Value.Fields)
            .FirstOrDefault(entry => entry.Field.Owned is null && state.Contents(entry.Value).Contains(copy))
            .Field;

    private static void StopWatching(State state, IEnumerable<Symbol> copies)
    {
        foreach (var lender in copies.Where(copy => state[copy].Obligation!.Has(BorrowFlags.Reserved)))
            state.Update(lender, reserved => reserved.Without(BorrowFlags.Reserved));
        foreach (var copy in copies.Where(copy => state[copy].Obligation!.Has(Watched)))
        {
            // Reserved payload may be counted by its source or its destination too, so further amounts prove nothing.
            var isReservedPayload =
                state[copy].Obligation!.IsPayload && !state[copy].Progress.HasFlag(Progress.Counted);
            state.Update(copy, plain =>
                plain.Without(Watched).With(isReservedPayload ? CopyFlags.Exempt : CopyFlags.None)
            );
        }
    }

    private static void Uncount(PathRun path, Symbol copy)
    {
        var state = path.State;
        if (state[copy].Obligation is not { } plain || !IsOwnPlainCopy(plain))
            return;

        state.Update(copy, counted => counted.Without(Watched).With(ReservationFlags.Uncounted));
        if (BackgroundUseCheck.SurelyRunsOn(path, plain) && !state.IsEmpty(copy))
            Fail(path, copy, new(plain.LaterUse!, "held by a task that is not awaited", RetainedBy.Task));
        else if (BackgroundUseCheck.PendingUse(path, plain) is { } call && !state.IsEmpty(copy))
            path.Copies.Doubts.Add((plain.Origin, new(call, s_mayBeHeld)));
    }

    /// <summary>The finding is the one for copied payload, whatever has made the copy.</summary>
    private static void Fail(PathRun path, Symbol copy, Retention kept)
    {
        var plain = path.State[copy].Obligation!;
        var origin = plain.Origin with { Source = plain.Origin.Source with { Loan = Loan.Payload } };
        path.Record(
            path.Violation(ViolationKind.BorrowKept, plain with { Origin = origin, Kept = kept }, kept.Site) with
            {
                Reason = $"it is {kept.How} when nothing counts it any more",
            }
        );
        path.State.Update(copy, obligation => obligation.Without(Watched) with { Kept = null });
    }
}
