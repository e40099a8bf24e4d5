using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Tasks and callbacks that use a copy after the call that started them. The copy must not be released before.</summary>
internal static class BackgroundUses
{
    private const string Reason = "a task or callback may use it after its release";

    public static void Start(State state, Symbol copy, Site call) =>
        state.Update(copy, obligation =>
            obligation.Layout.NeedsRelease ? obligation with { LaterUse = call } : obligation
        );

    /// <summary>Handles the copies that go to a call which is not followed.</summary>
    public static void Pass(PathRun path, Callee callee, Value[] arguments)
    {
        var state = path.State;
        foreach (var argument in state.Copies.IsEmpty || callee.Has(CalleeTraits.Annotated) ? [] : arguments)
        {
            if (state[argument].Behavior is Closure)
            {
                var captured = state.CopiesIn(argument);
                path.Abandon(
                    captured.Where(copy => (state[copy].Progress & Progress.Released) != 0),
                    path.DoubtHere(Reason)
                );
                if (callee.Kind == CalleeKind.Library && !callee.Has(CalleeTraits.Pure))
                    captured.ForEach(copy => Start(state, copy, path.Site));
            }
            else if (
                path.Instruction.Type?.Has(TypeTraits.Task) == true
                && state.Unwrap(argument) is Symbol { Copy: { } copy } passed
                && (passed == copy || passed.Type?.Has(TypeTraits.View) == true)
            )
            {
                Start(state, copy, path.Site);
            }
        }
    }

    /// <summary>Any wait is presumed to be for the work that was started before.</summary>
    public static void Wait(State state)
    {
        foreach (var copy in state.Copies)
        {
            if (state[copy].Obligation!.LaterUse is { } call && !IsInside(state, call))
                state.Update(copy, obligation => obligation with { LaterUse = null });
        }
    }

    /// <summary>A task that is returned surely outlives the release. Other work may be over by then.</summary>
    public static void CheckRelease(PathRun path, Symbol copy)
    {
        if (
            path.State.ObligationOf(copy) is not { LaterUse: { } call } obligation
            || IsInside(path.State, call)
            || path.Trail?.Step == TrailStep.Exception
        )
            return;
        if (path.Trail is { Step: TrailStep.Leave } exit && exit.Site != call && exit.Site.Contains(call))
            path.Record(path.Violation(ViolationKind.UsedAfterRelease, obligation, call));
        else
            path.Abandon([copy], new(call, Reason));
    }

    private static bool IsInside(State state, Site call) =>
        state.Frame.Stack.Any(frame =>
            frame.Function.IsAsync && frame.Caller!.Stack.Any(caller => caller.Instruction.Site == call)
        );
}
