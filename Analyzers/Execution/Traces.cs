using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Checks that bytes leave the trace that they were added to.</summary>
internal static class Traces
{
    /// <summary>The trace of the current report or release. Null if the call has no receiver.</summary>
    public static TraceId? Current(PathRun path) =>
        path.Instruction is { Args.Length: > 1, Data: Accounting how } && path.Argument(1) is Symbol holder
            ? new(holder, how.Counter)
            : null;

    /// <summary>Runs before a report. A copy that is spread over several traces has none.</summary>
    public static void Report(PathRun path, Symbol copy)
    {
        var (trace, isFirst) = (Current(path), (path.State.Partly(copy) & Progress.Reported) == 0);
        path.State.Update(copy, obligation =>
            obligation with
            {
                Trace = isFirst || obligation.Trace == trace ? trace : null,
            }
        );
    }

    public static void Release(PathRun path, Obligation copy)
    {
        if (Current(path) is not { } trace || path.IsOver)
            return;
        var violation = path.Violation(ViolationKind.WrongTrace, copy, path.Site);
        if (copy.Trace?.DiffersFrom(trace) == true)
            path.Record(violation with { Reason = Contrast(copy.Trace, trace), IsSelfContained = true });
        else if (copy is { IsContent: true, Trace: null } && trace.Field is not null)
            path.Seen.ContentReleases.Add((violation, trace));
    }

    public static string? Contrast(TraceId reported, TraceId released) =>
        (reported.Field, released.Field) is ({ } one, { } other)
            ? $"it is added to {one.Words} and subtracted from {other.Words}"
            : null;
}
