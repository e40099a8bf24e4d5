using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Checks the copies that leave the analyzed member, or that it holds while it is suspended.</summary>
internal static class Boundaries
{
    public static void Check(PathRun path, Boundary boundary, Value[] values)
    {
        var state = path.State;
        Lifetimes.ExemptEmptyCopies(state);
        switch (boundary)
        {
            case Boundary.Awaited:
                Borrows.Hold(path, values);
                break;
            case Boundary.Exposed or Boundary.Lent:
                KeepForOwners(state);
                KeptCopies.Flag(state, values);
                Borrows.Return(path, values[0], mayLend: boundary == Boundary.Lent);
                path.Abandon(
                    state
                        .CopiesIn(values[0])
                        .Where(copy =>
                            state.OwesOnlyNumber(copy) && state[copy].Obligation is { IsContent: false, StoredIn: null }
                        ),
                    new(path.Trail?.Site, "the caller may have its bytes released")
                );
                Escapes.EscapeBehaviors(
                    path,
                    values,
                    new(path.Trail?.Site, "it is left to a delegate or sequence that runs later")
                );
                Settle(
                    path,
                    state
                        .CopiesIn(values[0])
                        .Where(copy =>
                            state.IsOpen(copy)
                            && !state.OwesOnlyNumber(copy)
                            && !IsInCallersObject(state, copy, values[0])
                        ),
                    ViolationKind.Exposed
                );
                break;
            case Boundary.Returned:
                KeepForOwners(state);
                KeptCopies.Flag(state, values);
                Borrows.Return(path, values[0], mayLend: true);
                var returned = state.CopiesBehind(values, entersOwner: false);
                path.Seen.LeavesCopies |=
                    returned.Exists(copy => state[copy].Obligation!.KeptPortion is null || state.IsOpen(copy))
                    || state.Reach(values).Exists(symbol => state[symbol].Behavior is not null);
                foreach (var copy in returned.Where(state.IsOpen))
                {
                    path.Seen.Returned.Add(state[copy].Obligation!.Origin);
                    state.Flag(copy, CopyFlags.Exempt);
                }

                break;
            case Boundary.Visible:
                KeepForOwners(state);
                foreach (var copy in state.CopiesBehind([.. values, state.Statics]))
                {
                    path.Seen.LeavesCopies |=
                        state[copy].Obligation is { IsContent: false, KeptPortion: null } || state.IsOpen(copy);
                    state.Flag(copy, CopyFlags.Visible);
                }

                break;
            case Boundary.Declined:
                KeepForOwners(state);
                var declined = state.CopiesIn(values[0]);
                Settle(path, declined.Where(copy => !state.IsOpen(copy)), ViolationKind.NotDeclined);
                declined.ForEach(copy => state.Flag(copy, CopyFlags.Exempt));
                break;
            case Boundary.Kept:
                Escapes.EscapeBehaviors(
                    path,
                    [.. values, state.Statics],
                    new(null, "it is left to a delegate or sequence that runs later"),
                    onlyWithCopies: true
                );
                foreach (var owner in values.Append(state.Statics))
                    CheckKept(path, owner);
                break;
            case Boundary.Discarded:
                foreach (var (field, copy) in OwnedCopies(state, values[0]))
                {
                    if (state[copy].Obligation!.Origin.Source.Kind == AcquisitionKind.Call)
                        state.Set((Symbol)values[0], field, Value.Null);
                }

                break;
            case Boundary.Constructed or Boundary.Idle:
                var isFilled = OwnedCopies(state, values[0]).Count > 0;
                path.Seen.FillsOwner |= isFilled;
                if (boundary == Boundary.Idle && !isFilled && state.CopiesBehind(values).Count == 0)
                    path.Doubt("the owner may not be meant for use after this call");
                state.HasChangedOwner = false;
                foreach (var (field, copy) in OwnedCopies(state, values[0]))
                    state.Update(copy, obligation =>
                        obligation with
                        {
                            Origin = new(field.Owned!, field.Owned!.Site, 0),
                            RemovedAt = null,
                            KeptPortion = null,
                            Flags = obligation.Flags & ~(CopyFlags.Used | CopyFlags.Stored),
                            LaterUse = null,
                        }
                    );
                break;
            case Boundary.Disposed:
                var content = state.CopiesIn(values[0]);
                path.Abandon(
                    content.Where(copy => state[copy].Obligation!.Has(CopyFlags.Stored)),
                    path.DoubtHere("the disposal stores it elsewhere")
                );
                content.ForEach(copy => state.Update(copy, obligation => obligation with { KeptPortion = null }));
                Settle(path, content.Where(state.IsOpen), ViolationKind.NotDisposed);
                break;
        }
    }

    /// <summary>Notes the unreported copies that variables of the suspended method hold.</summary>
    public static void Suspend(PathRun path)
    {
        var (state, frame) = (path.State, path.State.Frame);
        frame.HasSuspended = frame.Function.IsAsync && frame.Enumerator is null && frame.Depth > 1;
        if (frame.Function.Kind == FunctionKind.Synthetic)
            return;
        OpaqueCalls.Interleave(path);
        foreach (var register in state.Copies.IsEmpty ? [] : frame.Function.Liveness.At(frame.Position))
        {
            if (!frame.Registers.TryGetValue(register, out var value) || state[value][Field.Result] is not null)
                continue;
            Borrows.Hold(path, [value]);
            foreach (var (symbol, _) in state.Unwrap(state[value][Field.Value] ?? value).Terms)
            {
                if (
                    symbol.Source is SymbolSource.Copy or SymbolSource.Size
                    && symbol.Copy is { } copy
                    && !path.Arguments().Any(passed => state.CopiesIn(passed).Contains(copy))
                    && state.Unreported(copy) is not Portion.None and var portion
                    && state[copy].Obligation is { IsContent: false } obligation
                    && !obligation.Has(CopyFlags.Stored)
                )
                {
                    path.Record(
                        path.Violation(ViolationKind.HeldAcrossSuspension, obligation, path.Site) with
                        {
                            Portion = portion,
                        }
                    );
                }
            }
        }
    }

    /// <summary>A field of a <c>ref</c> argument is like any other field, and not a result.</summary>
    private static bool IsInCallersObject(State state, Symbol copy, Value result) =>
        result is Symbol { Source: SymbolSource.Input } && state[copy].Obligation!.StoredIn is not null;

    private static void KeepForOwners(State state) => Lifetimes.KeepForDeadOwners(state, _ => false);

    private static List<(Field Field, Symbol Copy)> OwnedCopies(State state, Value owner) =>
        [
            .. state[owner]
                .Fields.Where(entry => entry.Field.Owned is not null)
                .SelectMany(entry => state.CopiesIn(entry.Value).Select(copy => (entry.Field, copy))),
        ];

    private static void Settle(PathRun path, IEnumerable<Symbol> copies, ViolationKind kind)
    {
        foreach (var copy in copies)
        {
            path.Record(
                path.Violation(kind, path.State[copy].Obligation!, path.Site) with
                {
                    Portion = path.State.Unreported(copy),
                }
            );
            path.State.Flag(copy, CopyFlags.Exempt);
        }
    }

    /// <summary>An owner will report and release what it holds. That must not have happened already.</summary>
    private static void CheckKept(PathRun path, Value owner)
    {
        var state = path.State;
        var seen = new Dictionary<Symbol, Portion>();
        foreach (var (field, copy) in OwnedCopies(state, owner))
        {
            var obligation = state[copy].Obligation!;
            var isHeldTwice = seen.TryGetValue(copy, out var other);
            seen[copy] = field.Owned!.Portion;
            var due = obligation.Origin.Source.Portion is Portion.None ? Portion.All : obligation.Origin.Source.Portion;
            var reported = ((Portion)state.Partly(copy) | other) & field.Owned.Portion & due;
            var isReleased =
                obligation.Layout.NeedsRelease
                && (
                    isHeldTwice
                    || obligation.Has(CopyFlags.Transferred)
                    || (state[copy].Progress & Progress.Released) != 0
                );
            isReleased |= state.OwesNumber(obligation) && state[copy].Progress.HasFlag(Progress.Subtracted);
            // A task that is returned and kept may be completed for the caller only later.
            if (
                (reported == Portion.None && !isReleased)
                || (copy.Field == Field.Result && obligation.Has(CopyFlags.Transferred))
                || obligation.LastEvent is not { } site
            )
                continue;
            var (kind, verb) =
                reported != Portion.None
                    ? (ViolationKind.ReportedTwice, "reports")
                    : (ViolationKind.ReleasedTwice, "releases");
            path.Record(
                path.Violation(kind, obligation, site) with
                {
                    Portion = reported == Portion.None ? Portion.All : reported,
                    Reason = obligation.Has(CopyFlags.Stored) ? null : $"it stays in its owner, which {verb} it again",
                    StaysInOwner = !obligation.Has(CopyFlags.Stored),
                    NeedsHistory =
                        state.HasChangedOwner
                        && (
                            obligation.IsContent
                            || obligation.RemovedAt is not null
                            || isHeldTwice && field.Owned.Layout is ListLayout { Element.MayBeNull: true }
                            || !obligation.Has(CopyFlags.Stored)
                        ),
                }
            );
        }
    }
}
