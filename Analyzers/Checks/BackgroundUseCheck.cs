using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Checks;

/// <summary>
/// A copy is not released while a task or callback may still use it (MT2005). It keeps <see cref="Obligation.LaterUse"/>.
/// </summary>
internal sealed class BackgroundUseCheck : Check
{
    private const string Reason = "a task or callback may use it after its release";

    /// <summary>An async callee that has awaited something runs on while its caller continues.</summary>
    public override void OnUse(PathRun path, Value value, UseKind kind, IReadOnlyList<Symbol> copies)
    {
        var state = path.State;
        foreach (var copy in copies)
        {
            var depth = state[copy].Obligation!.Origin.Depth;
            if (state.Frame.Stack.LastOrDefault(frame => frame.HasSuspended && frame.Depth > depth) is { } started)
                Start(
                    state,
                    copy,
                    started.Caller!.Stack.First(frame => frame.Instruction.Site is not null).Instruction.Site!
                );
        }
    }

    public override void OnCallReturn(PathRun path, UnknownCall call)
    {
        var state = path.State;
        foreach (var argument in state.Copies.IsEmpty || call.Callee.Has(CalleeTraits.Annotated) ? [] : call.Arguments)
        {
            if (state[argument].Behavior is Closure)
            {
                var captured = state.CopiesIn(argument);
                path.Abandon(captured.Where(state.IsReleased), path.DoubtHere(Reason));
                if (call.Callee.IsLibrary && !call.Callee.Has(CalleeTraits.Pure))
                    captured.ForEach(copy => Start(state, copy, path.Site));
            }
            else if (
                call.ResultType?.Has(TypeTraits.Task) == true
                && state.Unwrap(argument) is Symbol { Copy: { } copy } passed
            )
            {
                if (passed == copy || passed.Has(TypeTraits.View))
                    Start(state, copy, path.Site);
            }
        }
    }

    /// <summary>Any wait is presumed to be for the work that was started before.</summary>
    public override void OnWait(PathRun path)
    {
        var state = path.State;
        foreach (var copy in state.Copies)
        {
            if (state[copy].Obligation!.LaterUse is { } call && !IsInside(state, call))
                state.Update(copy, obligation => obligation with { LaterUse = null });
        }
    }

    /// <summary>A task that is returned surely outlives the release. Other work may be over by then.</summary>
    public override void OnRelease(PathRun path, Symbol part, Accounting how)
    {
        if (path.State.ObligationOf(part) is not { LaterUse: { } call } obligation)
            return;
        if (IsInside(path.State, call) || path.Trail?.Step == TrailStep.Exception)
            return;

        if (path.LastJump is { } exit && exit != call && exit.Contains(call))
            path.Record(path.Violation(ViolationKind.UsedAfterRelease, obligation, call));
        else
            path.Abandon([part], new(call, Reason));
    }

    private static void Start(State state, Symbol copy, Site call) =>
        state.Update(copy, obligation =>
            obligation.Layout.NeedsRelease ? obligation with { LaterUse = call } : obligation
        );

    private static bool IsInside(State state, Site call) =>
        state.Frame.Stack.Any(frame =>
            frame.Function.IsAsync && frame.Caller!.Stack.Any(caller => caller.Instruction.Site == call)
        );
}
