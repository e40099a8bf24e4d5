using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Flows;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Checks;

/// <summary>Decides what a plain copy owes, such as an array or a string. Other checks find its faults.</summary>
/// <remarks>
/// Its type says little, because a class may use that type for anything. So a missing subtraction is a fault only if no other
/// code may make it.
/// </remarks>
internal sealed class PlainCopyCheck : Check
{
    /// <summary>A class that counts the lengths of a type, and neither rents nor returns a buffer, has no rented ones.</summary>
    public override void OnAcquire(PathRun path, Symbol copy)
    {
        var (layout, options) = (path.State[copy].Obligation!.Layout, path.Explorer.Options);
        if (layout.MayBePlain && options.SizeUses(copy.Type!) != SizeUses.None && !options.UsesPool())
            path.State.Update(copy, obligation => obligation with { Layout = CopyLayout.Plain(copy.Type!) });
    }

    /// <summary>The reservation stands for the bytes from now on, and is checked as a copy of its own.</summary>
    public override void OnReserve(PathRun path, Value amount)
    {
        foreach (var copy in PlainCopies.MeasuredBy(path.State, amount))
        {
            if (path.State.Unreported(copy) != Portion.None && !path.State[copy].Obligation!.Layout.NeedsRelease)
                path.State.Flag(copy, CopyFlags.Exempt);
        }
    }

    public override void OnCall(PathRun path, UnknownCall call)
    {
        for (var i = 0; i < call.Arguments.Length && call.Copies.Count > 0; i++)
        {
            var counted = path
                .State.CopiesBehind([call.Arguments[i]], entersOwner: false)
                .FindAll(copy => OwesSubtraction(path.State, copy));
            if (counted.Count > 0 && MayTakeOver(path, call.Callee, i))
                counted.ForEach(copy => path.State.Flag(copy, CopyFlags.MayBeCounted));
        }
    }

    /// <summary>A caller in sight that gets only the length may subtract it.</summary>
    public override void OnExit(PathRun path, Boundary boundary, Value[] values)
    {
        var isForCaller = boundary is Boundary.Returned or Boundary.ReturnedByDelegate;
        foreach (var copy in isForCaller ? path.State.CopiesBehind(values, entersOwner: false) : [])
        {
            if (OwesSubtraction(path.State, copy))
                path.State.Flag(copy, CopyFlags.MayBeCounted);
        }
    }

    public override void OnEnd(PathRun path, Symbol copy, Thrown? exception)
    {
        var state = path.State;
        if (state.ObligationOf(copy) is not { Layout.IsPlain: true } plain || !state.IsOpen(copy))
            return;

        // The check of the counter compares a collection with what is subtracted for its elements.
        var isStored = plain.StoredIn is not null || plain.Has(CopyFlags.InExistingObject);
        if (state.OwesOnlyNumber(copy) && isStored)
            state.Flag(copy, CopyFlags.Exempt);
        else if (exception is not { IsExplicit: false } && DoubtAbout(path, copy, plain) is { } reason)
            path.Abandon([copy], new(plain.LossSite, reason));
    }

    private static string? DoubtAbout(PathRun path, Symbol copy, Obligation plain)
    {
        if (!path.State.OwesOnlyNumber(copy))
            return plain.Has(CopyFlags.MayBeCounted) ? "the amount that is reported may be its size" : null;
        var mayBeAcknowledged = path.Explorer.Options.SizeUses(copy.Type!).HasFlag(SizeUses.ReleasesAnyNumber);
        return plain.Has(CopyFlags.MayBeCounted) || mayBeAcknowledged ? "its length may be subtracted elsewhere" : null;
    }

    private static bool OwesSubtraction(State state, Symbol copy) =>
        state[copy].Obligation!.Layout.IsPlain && state.OwesOnlyNumber(copy);

    /// <summary>Whether an implementation in the project keeps or counts an argument of a virtual call.</summary>
    private static bool MayTakeOver(PathRun path, Callee callee, int argument) =>
        callee.Has(CalleeTraits.Virtual)
        && !callee.IsLibrary
        && path.Explorer.Options.Flows is { } flows
        && callee.Implementations.Any(target =>
            flows.OfArgument(target, argument).Has(Effect.Keeps | Effect.Settles | Effect.Escapes)
        );
}
