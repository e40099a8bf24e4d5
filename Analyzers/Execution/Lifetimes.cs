using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Ends the lives of copies, and records what was left undone.</summary>
internal static class Lifetimes
{
    /// <summary>Runs before facts are dropped, because only the facts say that a copy is null or empty.</summary>
    public static void ExemptEmptyCopies(State state)
    {
        foreach (var copy in state.Copies)
        {
            if (state.ObligationOf(copy) is not { } obligation)
                continue;
            if (
                IsAbsent(state, copy)
                || ((!obligation.Layout.NeedsRelease || copy.Type!.Has(TypeTraits.Library)) && state.IsEmpty(copy))
            )
                state.Flag(copy, CopyFlags.Exempt);
            else if (
                ((state.Whole(copy) & ~state.Partly(copy)) | state.Needless(copy)) is var waived
                && waived != obligation.Waived
            )
                state.Heap[copy] = state[copy] with { Obligation = obligation with { Waived = waived } };
        }
    }

    /// <summary>Leaves the content of unreachable owners to them. Returns whether there was any.</summary>
    public static bool KeepForDeadOwners(State state, Func<Symbol, bool> isLive)
    {
        if (state.Copies.IsEmpty)
            return false;
        List<(Field, Value)>? owned = null;
        foreach (var pair in state.Heap)
        {
            foreach (var entry in pair.Value.Fields)
            {
                if (entry.Field.Owned is not null && !isLive(pair.Key))
                    (owned ??= []).Add(entry);
            }
        }

        var found = false;
        foreach (var (field, value) in owned ?? [])
            found |= Keep(state, field, value);
        return found;
    }

    /// <summary>Makes an owned field responsible for whatever is not done with its copies later.</summary>
    public static bool Keep(State state, Field field, Value value)
    {
        var copies = state.Contents(value).FindAll(part => part.CarriesBytes());
        foreach (var part in copies)
            state.Update(part.Copy!, obligation =>
                obligation with
                {
                    KeptPortion = (obligation.KeptPortion ?? Portion.None) | field.Owned!.Portion,
                    KeptBy = field.Owned,
                }
            );
        return copies.Count > 0;
    }

    /// <summary>Drops unreachable copies that owe nothing. The others wait, because the path may still end the process.</summary>
    public static Fingerprint Collect(PathRun path)
    {
        var print = path.Explorer.Fingerprint;
        ExemptEmptyCopies(path.State);
        print.Read(path.State);
        if (KeepForDeadOwners(path.State, print.IsLive))
            print.Read(path.State);
        foreach (var copy in print.Unreachable)
        {
            if (path.State.IsOpen(copy))
                path.State.Flag(copy, CopyFlags.Unreachable);
            else
                Judge(path, copy, null);
        }

        return print;
    }

    /// <summary>Ends the path at the exit of the entry function.</summary>
    public static void Finish(PathRun path, Thrown? exception)
    {
        ExemptEmptyCopies(path.State);
        KeepForDeadOwners(path.State, _ => false);
        KeptCopies.FlagAtExit(path.State);
        foreach (var copy in path.State.Copies)
            Judge(path, copy, exception);
        path.End();
    }

    /// <summary>Ends a path that uses a null reference. Only what it has lost already counts.</summary>
    public static void Crash(PathRun path)
    {
        Collect(path);
        foreach (var copy in path.State.Copies.Where(copy => path.State[copy].Obligation!.Has(CopyFlags.Unreachable)))
            Judge(path, copy, null);
        path.End();
    }

    public static void Judge(PathRun path, Symbol copy, Thrown? exception)
    {
        var state = path.State;
        state.Copies = state.Copies.Remove(copy);
        KeptCopies.Record(path, copy);
        if (state.ObligationOf(copy) is not { } obligation || path.IsOver)
            return;
        if (exception is not { IsExplicit: false })
        {
            Borrows.Judge(path, copy, obligation);
            if (Resizing.Judge(path, copy, obligation))
                return;
        }
        if (obligation.IsBorrow || IsExcused(path, copy, obligation))
            return;
        var progress = state.Partly(copy) & ~Balance.Reported(Portion.All & ~obligation.Origin.Source.Portion);
        if (obligation.IsContent && IsMet(state, copy, obligation))
            path.Seen.Emptied.Add(obligation.Origin.Source);
        if (obligation.KeptPortion is not null || obligation.Has(CopyFlags.Transferred))
            progress |= Progress.Released | Balance.Reported(obligation.KeptPortion ?? Portion.None);

        // A call transfers ownership only if it returns, so a member may reject its parameter by throwing.
        if (
            exception is not null
            && obligation.Origin.Source.Kind == AcquisitionKind.Parameter
            && progress == Progress.None
            && !obligation.Has(CopyFlags.Used)
        )
            return;
        path.Seen.Ends.Add(new(obligation, progress, !state.IsOpen(copy), path.Trail, path.Node));
        var loss = path.Violation(
            ViolationKind.Unreported,
            obligation,
            obligation.RemovedAt ?? obligation.Origin.Site
        ) with
        {
            Exception = exception,
        };
        var missing = state.Unreported(copy);
        if (missing != Portion.None)
            path.Record(
                loss with
                {
                    Portion = missing,
                    IsPartial =
                        missing != obligation.Origin.Source.Portion
                        || (progress & Progress.Reported) != 0
                        || obligation.Has(CopyFlags.LeftOut),
                }
            );
        if (
            state.AwaitsRelease(copy)
            && (missing == Portion.None || ((progress & Progress.Reported) != 0 && (progress & Progress.Released) == 0))
        )
        {
            var reason =
                (progress & Progress.Released) != 0 && obligation.Has(CopyFlags.NeedsNumber)
                    ? "its bytes were reported as a number, and must be released as a number"
                    : null;
            path.Record(
                loss with
                {
                    Kind = ViolationKind.Unreleased,
                    Reason = reason,
                    IsSelfContained =
                        obligation is { IsContent: true, Origin.Source.Layout: CopyLayout }
                        && obligation.Has(CopyFlags.Used),
                }
            );
        }
    }

    private static bool IsExcused(PathRun path, Symbol copy, Obligation obligation)
    {
        var state = path.State;
        if (
            obligation.Has(CopyFlags.Refused)
            && !obligation.Has(CopyFlags.Stored | CopyFlags.Transferred)
            && obligation.KeptPortion is null
            && (state.Partly(copy) & Progress.Reported) == 0
        )
            return true;
        // An array has no byte count that would tie a later release to the field.
        if (state.OwesOnlyNumber(copy) && obligation is { IsPayload: true, StoredIn: not null })
            return true;
        if (
            state.OwesOnlyNumber(copy)
            && path.LoanOf(copy) is { } loan
            && path.Explorer.Options.SizeUses(copy.Type!).HasFlag(SizeUses.ReleasesForCallers)
        )
        {
            path.Abandon([copy], loan);
            return true;
        }
        return false;
    }

    /// <summary>Whether this call did what the copy needs, even if a field still holds it.</summary>
    private static bool IsMet(State state, Symbol copy, Obligation obligation) =>
        obligation.KeptPortion is null
            ? !state.IsOpen(copy)
            : obligation.RemovedAt is not null
                || obligation.Has(CopyFlags.Transferred)
                || (
                    state.Whole(copy) is var done
                    && done.HasFlag(Progress.Reported)
                    && (!obligation.NeedsRelease || done != Progress.Reported)
                    && obligation.LastEvent is not null
                );

    private static bool IsAbsent(State state, Symbol copy)
    {
        for (var holder = copy; holder is not null; holder = holder.Parent)
        {
            if (state.Facts.Is(holder, Constants.Null))
                return true;
        }

        return false;
    }
}
