using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Checks;

/// <summary>
/// Checks values that other code acquired, and undecided copies. Only what follows their release is surely wrong (MT2003, MT2005).
/// </summary>
internal sealed class ForeignValueCheck : Check
{
    private static readonly Field s_subtractedFrom = new("<trace>");

    public override void OnReleaseForeign(PathRun path, Symbol value, Accounting how)
    {
        var state = path.State;
        if (state.IsNull(value) || value.Role is InputRole.This or InputRole.OtherCopy)
            return;

        // Any disposable may be disposed twice, and an exempt copy may be empty.
        if ((how.MayRepeat || value.Copy is not null) && KnownCopy(state, value) is null)
            return;

        if (state.IsReleased(value))
            Fail(path, ViolationKind.ReleasedTwice, value, how.Argument);
        else
            path.Copies.FirstReleases.Add((path.Site, path.Node));

        state.Heap[value] = state[value] with { Progress = Progress.Released };
    }

    /// <summary>The whole size of a value may be subtracted from a trace only once, unless it is added in between.</summary>
    public override void OnCount(PathRun path, Value amount, Accounting how)
    {
        if (Sizes.AsWholeSize(path, amount) is not ({ Copy: null } value, var factor))
            return;

        var isSubtracted = path.Instruction.Op == OpCode.Release != factor < 0;
        var trace = isSubtracted && how.Counter is null ? TraceCheck.Current(path)?.Holder : null;
        if (trace is not null && path.State[value][s_subtractedFrom] == trace)
            Fail(path, ViolationKind.ReleasedTwice, value, how.Argument);
        path.State.Set(value, s_subtractedFrom, trace);
    }

    public override void OnUse(PathRun path, Value value, UseKind kind, IReadOnlyList<Symbol> copies)
    {
        if (
            kind != UseKind.Scalar
            && path.State.Unwrap(value) is Symbol { Copy: null } used
            && path.State.IsReleased(used)
        )
            Fail(path, ViolationKind.UsedAfterRelease, used, null);
    }

    public override void OnCallReturn(PathRun path, UnknownCall call)
    {
        if (!call.Callee.Has(CalleeTraits.Pure | CalleeTraits.Annotated))
            OnInterleave(path);
    }

    /// <summary>Code that is not followed may put new values into the fields and elements that held released ones.</summary>
    public override void OnInterleave(PathRun path)
    {
        var state = path.State;
        foreach (var value in state.Heap.Keys.Where(value => state.IsReleased(value) && IsStored(value)).ToList())
            state.Heap[value] = state[value] with { Progress = Progress.None };

        static bool IsStored(Symbol value) =>
            value.Copy is null && (value.Parent is not null || value.Formula is not null);
    }

    /// <summary>A copy that is undecided, or in an owner whose state is not known.</summary>
    private static Obligation? KnownCopy(State state, Symbol value) =>
        value is { Copy: null, Field.Owned: { Layout: CopyLayout layout } source }
            ? new(new(source, source.Site, 0), layout)
        : state[value].Obligation is { Origin.Source.Layout: CopyLayout } copy && copy.Has(CopyFlags.Abandoned) ? copy
        : null;

    public static void Fail(PathRun path, ViolationKind kind, Symbol value, Site? written)
    {
        var layout = new CopyLayout(value.Type!, NeedsRelease: true, Disposal.None, IsWrapper: false);
        var source = new Acquisition(AcquisitionKind.Call, written ?? path.Site, "", Portion.None, layout)
        {
            IsForeign = true,
        };
        var copy = KnownCopy(path.State, value) ?? new(new(source, source.Site, path.State.Frame.Depth), layout);
        path.Record(path.Violation(kind, copy, path.SiteFor(copy)) with { IsSelfContained = true });
    }
}
