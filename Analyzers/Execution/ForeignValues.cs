using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Values that other code acquired, and undecided copies. Only what follows their release is surely wrong.</summary>
internal static class ForeignValues
{
    private static readonly Field s_subtractedFrom = new("<trace>");

    /// <summary>Notes the release of a value whose obligations are not checked.</summary>
    public static void Release(PathRun path, Symbol value, Accounting how)
    {
        var state = path.State;
        if (
            state.Facts.Is(value, Constants.Null)
            || value.Role is InputRole.This or InputRole.OtherCopy
            || (how.MayRepeat && KnownCopy(state, value) is null)
            || (value.Copy is not null && KnownCopy(state, value) is null)
        )
            return;
        if (IsReleased(state, value))
            Fail(path, ViolationKind.ReleasedTwice, value, how.Argument);
        else
            path.Seen.Releases.Add((path.Site, path.Node));
        path.Seen.ReleasesArguments |= value.IsArgument;
        state.Heap[value] = state[value] with { Progress = Progress.Released };
    }

    /// <summary>Notes that the whole size of a value is subtracted from a trace, or added to one.</summary>
    public static void Count(PathRun path, Symbol value, bool isRelease, Accounting how)
    {
        var trace = isRelease && how.Counter is null ? Traces.Current(path)?.Holder : null;
        if (trace is not null && path.State[value][s_subtractedFrom] == trace)
            Fail(path, ViolationKind.ReleasedTwice, value, how.Argument);
        path.State.Set(value, s_subtractedFrom, trace);
    }

    public static void Use(PathRun path, Symbol value)
    {
        if (value.Copy is null && IsReleased(path.State, value))
            Fail(path, ViolationKind.UsedAfterRelease, value, null);
    }

    /// <summary>Code that is not followed may put new values into the fields and elements that held released ones.</summary>
    public static void ForgetStored(State state)
    {
        foreach (
            var value in state
                .Heap.Keys.Where(value =>
                    IsReleased(state, value) && value is { Copy: null } and not { Parent: null, Formula: null }
                )
                .ToList()
        )
            state.Heap[value] = state[value] with { Progress = Progress.None };
    }

    private static bool IsReleased(State state, Symbol value) => (state[value].Progress & Progress.Released) != 0;

    /// <summary>A copy that is undecided, or in an owner whose state is not known.</summary>
    private static Obligation? KnownCopy(State state, Symbol value) =>
        value is { Copy: null, Field.Owned: { Layout: CopyLayout layout } source }
            ? new(new(source, source.Site, 0), layout)
        : state[value].Obligation is { Origin.Source.Layout: CopyLayout } copy && copy.Has(CopyFlags.Abandoned) ? copy
        : null;

    private static void Fail(PathRun path, ViolationKind kind, Symbol value, Site? written)
    {
        var layout = new CopyLayout(value.Type!, NeedsRelease: true, Disposal.None, IsWrapper: false);
        var source = new Acquisition(AcquisitionKind.Call, written ?? path.Site, "", Portion.None, layout);
        var copy = KnownCopy(path.State, value) ?? new(new(source, source.Site, path.State.Frame.Depth), layout);
        path.Record(path.Violation(kind, copy, Ledger.SiteFor(path, copy)) with { IsSelfContained = true });
    }
}
