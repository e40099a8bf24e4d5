using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Checks;

/// <summary>What a member returns and does with its parameters matches its attributes (MT3001, MT3004, MT3005).</summary>
internal sealed class ContractCheck : Check
{
    /// <summary>The parameters without an attribute that are reported, and where.</summary>
    public Dictionary<Site, Site> ReportedParameters { get; } = [];

    /// <summary>The copies that private code returns with open obligations.</summary>
    public HashSet<Origin> Returned { get; } = [];

    /// <summary>A copy or its size is left to the callers.</summary>
    public bool LeavesCopies { get; private set; }

    public override void OnReportParameter(PathRun path, Site parameter, IrType? type)
    {
        // In a member that has copies of its own, a plain number or library object more likely belongs to one of these.
        var isLikelyCopy =
            type?.Has(TypeTraits.Library) == false || type?.Element is not null || path.Copies.Sources.Count == 0;
        if (isLikelyCopy && !path.IsOver && !ReportedParameters.ContainsKey(parameter))
            ReportedParameters.Add(parameter, path.Site);
    }

    public override void OnExit(PathRun path, Boundary boundary, Value[] values)
    {
        switch (boundary)
        {
            case Boundary.Exposed or Boundary.Lent:
                Expose(path, values[0]);
                break;
            case Boundary.Returned:
                Return(path.State, values);
                break;
            case Boundary.Visible:
                LeaveVisible(path.State, values);
                break;
            case Boundary.Declined:
                Decline(path, values[0]);
                break;
        }
    }

    /// <summary>A call transfers ownership only if it returns, so a member may reject an untouched parameter by throwing.</summary>
    public override void OnEnd(PathRun path, Symbol copy, Thrown? exception)
    {
        var state = path.State;
        if (
            exception is null
            || state.ObligationOf(copy) is not { Origin.Source.Kind: AcquisitionKind.Parameter } parameter
        )
            return;

        if (state.Achieved(copy) == Progress.None && !parameter.Has(CopyFlags.Used))
            state.Flag(copy, CopyFlags.Exempt);
    }

    /// <summary>Records a violation that ends the checks of a copy.</summary>
    public static void Fail(PathRun path, Symbol copy, ViolationKind kind)
    {
        path.Record(
            path.Violation(kind, path.State[copy].Obligation!, path.Site) with
            {
                Portion = path.State.Unreported(copy),
            }
        );
        path.State.Flag(copy, CopyFlags.Exempt);
    }

    private static void Expose(PathRun path, Value result)
    {
        var state = path.State;
        Escapes.EscapeBehaviors(path, [result], new(path.Trail?.Site, Escapes.RunsLater));
        foreach (var copy in state.CopiesIn(result))
        {
            // A field of a ref argument is like any other field, and not a result.
            var isInCallersObject =
                result is Symbol { Source: SymbolSource.Input } && state[copy].Obligation!.StoredIn is not null;
            if (state.IsOpen(copy) && !state.OwesOnlyNumber(copy) && !isInCallersObject)
                Fail(path, copy, ViolationKind.Exposed);
        }
    }

    private static void Decline(PathRun path, Value parameter)
    {
        foreach (var copy in path.State.CopiesIn(parameter))
        {
            if (!path.State.IsOpen(copy))
                Fail(path, copy, ViolationKind.NotDeclined);
            path.State.Flag(copy, CopyFlags.Exempt);
        }
    }

    private void Return(State state, Value[] values)
    {
        var returned = state.CopiesBehind(values, entersOwner: false);
        LeavesCopies |=
            returned.Exists(copy => state[copy].Obligation!.KeptPortion is null || state.IsOpen(copy))
            || state.Reach(values).Exists(symbol => state[symbol].Behavior is not null);
        foreach (var copy in returned.Where(state.IsOpen))
        {
            Returned.Add(state[copy].Obligation!.Origin);
            state.Flag(copy, CopyFlags.Exempt);
        }
    }

    private void LeaveVisible(State state, Value[] values)
    {
        foreach (var copy in state.CopiesBehind([.. values, state.Statics]))
        {
            LeavesCopies |= state[copy].Obligation is { IsContent: false, KeptPortion: null } || state.IsOpen(copy);
            state.Flag(copy, CopyFlags.Visible);
        }
    }
}
