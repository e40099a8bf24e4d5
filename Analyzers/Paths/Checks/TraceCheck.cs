using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Checks;

/// <summary>Bytes leave the trace that they were added to (MT2006). It keeps <see cref="Obligation.Trace"/>.</summary>
internal sealed class TraceCheck : Check
{
    /// <summary>The counters that get an amount which comes from a copy, or from the source or destination of one.</summary>
    private readonly HashSet<Field> _countersOfCopies = [];

    /// <summary>Some path puts a borrow into a collection of the analyzed object.</summary>
    private bool _queuesBorrow;

    /// <summary>The releases of copies that another member reported. Each is a fault if that member used another trace.</summary>
    public List<(Violation Release, TraceId Trace)> ContentReleases { get; } = [];

    /// <summary>The trace of the current report or release. Null if the call has no receiver.</summary>
    public static TraceId? Current(PathRun path) =>
        path.Instruction is { Op: not OpCode.Transfer, Args.Length: > 1, Data: Accounting how }
        && path.Argument(1) is Symbol holder
            ? new(holder, how.Counter)
            : null;

    public static string? Contrast(TraceId reported, TraceId released) =>
        (reported.Field, released.Field) is ({ } one, { } other)
            ? $"it is added to {one.Words} and subtracted from {other.Words}"
            : null;

    /// <summary>Whether the counter is checked with a copy. For a queued borrow, only a counter that measures the queue is checked.</summary>
    public bool CountsCopy(Field counter) => !_queuesBorrow && _countersOfCopies.Contains(counter);

    public override void OnStore(PathRun path, Store store) =>
        _queuesBorrow |=
            store is { Field: null, Holder.OwnerField: not null, New: { } element }
            && path.State.CopiesBehind([element]).Exists(copy => path.State.ObligationAround(copy).IsBorrow);

    public override void OnCount(PathRun path, Value amount, Accounting how)
    {
        if (how.Counter is { } counter && PayloadCopies.SourcesOf(path.State, amount.Terms).Exists(StandsForCopy))
            _countersOfCopies.Add(counter);

        // A borrow owes nothing. Only the length of its bytes can be the size of a copy of them.
        bool StandsForCopy(Symbol source) =>
            source.Copy is null
                ? source.Has(TypeTraits.Growing) && !path.State.Copies.IsEmpty
                : path.State[source.Copy].Obligation is { IsBorrow: false } || source.Has(TypeTraits.ByteBuffer);
    }

    /// <summary>A copy that is spread over several traces has none.</summary>
    public override void OnReport(PathRun path, Symbol part, Portion portion, bool isNumber)
    {
        if (path.Instruction.Op != OpCode.Report)
            return;

        var (trace, isFirst) = (Current(path), (path.State.Partly(part.Copy!) & Progress.Reported) == 0);
        path.State.Update(part.Copy!, copy => copy with { Trace = isFirst || copy.Trace == trace ? trace : null });
    }

    public override void OnRelease(PathRun path, Symbol part, Accounting how) => Compare(path, part);

    public override void OnSubtract(PathRun path, Symbol part, Portion portion) => Compare(path, part);

    private void Compare(PathRun path, Symbol part)
    {
        if (Current(path) is not { } trace || path.IsOver)
            return;

        var copy = path.State.ObligationAround(part);
        var violation = path.Violation(ViolationKind.WrongTrace, copy, path.Site);
        if (copy.Trace?.DiffersFrom(trace) == true)
            path.Record(violation with { Reason = Contrast(copy.Trace, trace), IsSelfContained = true });
        else if (copy is { IsContent: true, Trace: null } && trace.Field is not null)
            ContentReleases.Add((violation, trace));
    }
}
