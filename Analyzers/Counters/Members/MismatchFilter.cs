using MemTrace.Analyzers.Counters.Tallies;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Members;

/// <summary>Decides which mismatches of a counter are shown, once those of all members are known.</summary>
/// <param name="users">The code that uses the counter.</param>
/// <param name="subtractsRemovals">Some member subtracts the sizes of elements, or a counter gets the same amounts as this trace.</param>
internal sealed class MismatchFilter(CounterUsers users, bool subtractsRemovals)
{
    public static readonly Reason NeverSubtracted = Remedy.ChangeBoth.For(
        "counted elements leave here, and their class is not seen to subtract them"
    );

    public (List<Mismatch> Faults, Mismatch? Doubt) Apply(List<Mismatch> all)
    {
        var found = all.Select(mismatch => Weigh(mismatch, all)).OrderBy(mismatch => mismatch.Site.Position).ToList();
        if (found.Find(SpoilsCounter) is { } whole)
            return ([], IsShownDoubt(whole) || found.Exists(IsShownFault) ? whole : null);
        var faults = found.FindAll(IsShownFault);
        var doubt = found.Find(one => IsShownDoubt(one) && !faults.Exists(fault => fault.Site == one.Site));
        return (faults, doubt ?? found.Except(faults).FirstOrDefault(IsLeftInTrace)?.Undecided(NeverSubtracted));
    }

    private bool IsLeftInTrace(Mismatch mismatch) =>
        mismatch.Change is ChangeKind.Removed or ChangeKind.Cleared
        && !users.Counter.IsCounter
        && !subtractsRemovals
        && users.CanSubtract();

    /// <summary>An update without a change to a collection may count something else, if another such update takes it back.</summary>
    private Mismatch Weigh(Mismatch mismatch, List<Mismatch> all) =>
        mismatch.Sign != 0
        && ((mismatch.Sign > 0 && !subtractsRemovals) || all.Exists(other => other.Sign == -mismatch.Sign))
            ? mismatch with
            {
                Kind = MismatchKind.OtherAmount,
                Reason = Mismatch.NoElement,
                DependsOnCallers = false,
                Suspicion = mismatch.Kind == MismatchKind.Fault ? mismatch.Reason : mismatch.Suspicion,
            }
            : mismatch;

    /// <summary>A counter that changes for other reasons, and never for a removal, may only seem to measure the collection.</summary>
    private bool SpoilsCounter(Mismatch mismatch) =>
        mismatch.Kind is MismatchKind.Disagreement or MismatchKind.InFlight
        || (mismatch.Kind == MismatchKind.OtherAmount && users.Counter.IsCounter && !subtractsRemovals);

    /// <summary>Other code may subtract from a trace what this type removes. A replaced element goes to no other code.</summary>
    private bool IsShownFault(Mismatch mismatch)
    {
        var isOwnDuty =
            users.Counter.IsCounter || subtractsRemovals || (mismatch.IsReplacement && users.SubtractsFromTrace());
        return mismatch.Kind is MismatchKind.Fault or MismatchKind.OnException && isOwnDuty;
    }

    /// <summary>A trace counts much else by its nature. Its doubts are about an element, or a subtraction that undoes nothing.</summary>
    private bool IsShownDoubt(Mismatch mismatch)
    {
        var isAboutElement =
            mismatch is { Kind: MismatchKind.Unclear } and ({ HasUpdate: true } or { Change: not null });
        var isStraySubtraction =
            mismatch
            is { Kind: MismatchKind.OtherAmount, Sign: < 0, DependsOnCallers: true, IsFromContent: false }
                or { Kind: MismatchKind.OtherAmount, Sign: < 0, Suspicion: not null };
        var mayBeWrongSubtraction =
            mismatch is { Kind: MismatchKind.Unclear, HasUpdate: true, Sign: 0, Change: ChangeKind.Removed };
        var isUnchecked =
            mismatch.Kind is MismatchKind.OutOfBudget or MismatchKind.Disagreement or MismatchKind.InFlight;
        var mattersForTrace =
            mayBeWrongSubtraction || (subtractsRemovals && (isAboutElement || isStraySubtraction || isUnchecked));
        return mismatch.Kind is not (MismatchKind.Fault or MismatchKind.OnException)
            && (users.Counter.IsCounter || mattersForTrace);
    }
}
