using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Checks;

/// <summary>Reads a case of the member's <see cref="Summary"/> from each path that leaves it. It finds no faults.</summary>
internal sealed class SummaryCheck : Check
{
    private readonly List<SummaryCase> _cases = [];
    private readonly Dictionary<Slot, Acquisition> _newCopies = [];
    private bool _isDescribed = true;
    private Doubt? _doubt;

    /// <inheritdoc cref="Summary.LeavesCopies"/>
    public bool LeavesCopies { get; private set; }

    /// <inheritdoc cref="Summary.LeavesCopiesToOtherTypes"/>
    public bool LeavesCopiesToOtherTypes { get; private set; }

    public BorrowUse BorrowUse { get; private set; }

    public Summary ToSummary() =>
        new(LeavesCopies, _isDescribed ? _cases : []) { NewCopies = _newCopies, Doubt = _doubt };

    /// <summary>A case has no numbers and no traces.</summary>
    public override void OnReport(PathRun path, Symbol part, Portion portion, bool isNumber) =>
        NeedsBodyFor(path, part);

    public override void OnSubtract(PathRun path, Symbol part, Portion portion) => NeedsBodyFor(path, part);

    public override void OnResize(PathRun path, Symbol copy) => NeedsBodyFor(path, copy);

    public override void OnRelease(PathRun path, Symbol part, Accounting how)
    {
        if (TraceCheck.Current(path)?.Holder.Has(TypeTraits.Trace) == true)
            NeedsBodyFor(path, part);
    }

    /// <summary>A copy that goes to a delegate may be dealt with by the caller's code.</summary>
    public override void OnCall(PathRun path, UnknownCall call)
    {
        if (path.Instruction.Op == OpCode.Invoke && call.Copies.Count > 0)
            LeavesCopies = LeavesCopiesToOtherTypes = true;
    }

    public override void OnExplored(Exploration exploration) =>
        _doubt ??= exploration.Copies.Abandoned.Find(lost => lost.Origin?.Source.IsOfCaller == true).Doubt;

    public override void OnExit(PathRun path, Boundary boundary, Value[] values)
    {
        if (path.IsOver)
            return;
        if (boundary == Boundary.Summarized)
        {
            BorrowUse = (BorrowUse)Math.Max((int)BorrowUse, (int)UseOfBorrows(path.State, values));
            _doubt ??= path
                .State.Copies.Where(copy => IsOfCaller(path.State, copy))
                .Select(copy => path.State[copy].OwnerDoubt)
                .FirstOrDefault(doubt => doubt is not null);
            ReadCase(path.State, values);
        }
        else if (boundary is Boundary.Exposed or Boundary.Lent or Boundary.Returned or Boundary.Visible)
        {
            LeavesCopies |= IsOfInterestToCaller(path.State, boundary, values, seesFields: true);
            LeavesCopiesToOtherTypes |= IsOfInterestToCaller(path.State, boundary, values, seesFields: false);
        }
    }

    private static BorrowUse UseOfBorrows(State state, Value[] values)
    {
        var given = values.Skip(values.Length / 2 + 1).ToList();
        var outputs = values.Skip(1).Except(given);
        var newInArguments = state.CopiesBehind(given, entersOwner: false).Where(copy => IsNew(state, copy));
        var newInFields = state.CopiesBehind([.. given, state.Statics]).Where(copy => IsNew(state, copy));
        var leavesNothingNew =
            state.CopiesBehind(outputs, entersOwner: false).Count == 0
            && !state[values[1]].IsRunnable
            && !newInArguments.Any()
            && newInFields.All(copy => state.Unreported(copy) == Portion.None);
        var lenders = state.Copies.Where(copy => IsOfCaller(state, copy)).ToList();
        return !leavesNothingNew || !lenders.TrueForAll(IsUnchanged) ? BorrowUse.Any
            : lenders.Exists(copy => state[copy].Obligation!.Has(AmountFlags.BorrowsCounted)) ? BorrowUse.Counts
            : BorrowUse.Reads;

        bool IsUnchanged(Symbol copy) =>
            state[copy] is { OwnerDoubt: null, Obligation: { Kept: null, LaterUse: null, LastEvent: null } lender }
            && lender
                .Without(CopyFlags.Exempt)
                .Without(AmountFlags.BorrowsCounted)
                .FlagsBut(PlaceFlags.Used | PlaceFlags.OutlivesCall) == 0;
    }

    private static bool IsOfInterestToCaller(State state, Boundary boundary, Value[] values, bool seesFields)
    {
        var isInSight = boundary is Boundary.Returned or Boundary.Visible;
        var left =
            boundary == Boundary.Visible
                ? state.CopiesBehind([.. values, state.Statics])
                : state.CopiesBehind(values, entersOwner: false);
        var mayRunLater =
            boundary == Boundary.Returned && state.Reach(values).Exists(symbol => state[symbol].IsRunnable);

        // A caller in sight may also use a borrow or a size of a copy that is done with.
        var usable = seesFields ? left : state.CopiesBehind(values, entersOwner: false);
        return mayRunLater
            || left.Exists(state.IsOpen)
            || (boundary == Boundary.Lent && left.Exists(copy => state[copy].Obligation!.IsBorrow))
            || (isInSight && usable.Exists(copy => state[copy].Obligation is { KeptPortion: null, IsContent: false }));
    }

    private static bool IsOfCaller(State state, Symbol copy) => state[copy].Obligation!.Origin.Source.IsOfCaller;

    private static bool IsNew(State state, Symbol part) =>
        state.ObligationAround(part).Origin.Source.Kind == AcquisitionKind.Call;

    private void NeedsBodyFor(PathRun path, Symbol part) => _isDescribed &= IsNew(path.State, part);

    private void ReadCase(State state, Value[] values)
    {
        var (answer, result, count) = (values[0], values[1], values.Length / 2 - 1);
        var fates = new Dictionary<Slot, Fate>();
        var described = new List<Symbol>();
        Read(Slot.Result, Value.Null, result);
        for (var i = 0; i < count; i++)
        {
            var (given, now) = (values[2 + count + i], state.Referent(values[2 + i]));
            Read(new(i), given, now);
            foreach (var (field, content) in state[given].Obligation is null ? state[given].Fields : [])
            {
                var isOriginal = content is Symbol read && read.Parent == given && read.Field == field;
                if (field.Owned is not null)
                    Read(new(i, field), isOriginal ? content : null, content);
            }
        }

        var leavesOtherCopy = state
            .CopiesBehind([.. values, state.Statics])
            .Except(described)
            .Any(copy => IsNew(state, copy));
        _isDescribed &=
            !leavesOtherCopy && state.Totals == TotalFlags.None && !state.IsDisposed && !state[result].IsRunnable;
        var found = new SummaryCase(EndingOf(state, answer), fates);
        if (!_cases.Exists(known => known.Ending == found.Ending && known.HasSameFates(found)))
            _cases.Add(found);

        // The caller goes on with the copies that it has passed.
        foreach (var copy in state.Copies.Where(copy => IsOfCaller(state, copy)))
            state.Flag(copy, CopyFlags.Exempt);

        void Read(Slot slot, Value? given, Value now)
        {
            // A span shows a buffer, and some other slot answers for that.
            if (now.Has(TypeTraits.Span) || given?.Has(TypeTraits.Span) == true)
                return;

            var held = state.CopiesIn(now).Union(state.CarriedBy(now)).ToList();
            var fate = now.Equals(given)
                ? FateInPlace(state, now, slot)
                : FateOfReplaced(state, slot, given, now, held);
            var isInTwoSlots = fate == Fate.Filled && held.Exists(described.Contains);
            described.AddRange(fate == Fate.Filled ? held : []);
            _isDescribed &= fate is not null && !isInTwoSlots;
            if (fate is not (null or Fate.Unchanged))
                fates[slot] = fate.Value;
        }
    }

    private static Ending EndingOf(State state, Value answer) =>
        state[answer].Behavior is Thrown ? Ending.Throws
        : state.Facts.Is(answer, 1) ? Ending.ReturnsTrue
        : state.Facts.Is(answer, 0) ? Ending.ReturnsFalse
        : Ending.Returns;

    /// <summary>Null if no fate describes what has happened.</summary>
    private static Fate? FateInPlace(State state, Value value, Slot slot)
    {
        // The content of a field is no copy once a call that was not followed has had its owner.
        if (state[value].Obligation is not { } copy)
            return slot.Field is null ? Fate.Unchanged
                : slot.Field.Owned!.Layout is CopyLayout ? Fate.Undecided
                : null;
        if (copy.Has(CopyFlags.Abandoned) || state[value].OwnerDoubt is not null)
            return Fate.Undecided;
        if (copy.Has(CopyFlags.Exempt))
            return Fate.WasEmpty;
        if (copy.Has(CopyFlags.Transferred))
            return state.IsOpen((Symbol)value) ? null : Fate.Transferred;

        // The member's own check answers for the other references to a buffer that stays in its owner.
        if (copy is { IsContent: true, Origin.Source.IsRented: true, LaterUse: null } && slot.Field is not null)
            return state.IsReleased(value) ? Fate.Released : Fate.Unchanged;
        if (
            copy is not { Kept: null, LaterUse: null, KeptPortion: null, StoredIn: null }
            || copy.Has(PlaceFlags.Stored)
        )
            return null;
        return state.IsReleased(value) ? Fate.Released
            : state.Achieved((Symbol)value) == Progress.None ? Fate.Unchanged
            : null;
    }

    private Fate? FateOfReplaced(State state, Slot slot, Value? given, Value now, List<Symbol> held)
    {
        var dropsOld = given is Symbol old && (state.IsOpen(old) || old.Has(TypeTraits.Owner));
        if (dropsOld || slot.Field?.Owned!.Layout is ListLayout or ObjectLayout)
            return null;
        if (held.Count == 0)
            return state.CopiesBehind([now], entersOwner: false).Count > 0 ? null
                : slot == Slot.Result ? Fate.Unchanged
                : Fate.Emptied;

        var isOwner =
            now is Symbol { Copy: null }
            && now.Has(TypeTraits.Disposable)
            && held.TrueForAll(state.CarriedBy(now).Contains);
        var isOneValue =
            (isOwner && (slot == Slot.Result || slot.Field is not null)) || (held is [var only] && only == now);
        var carrier = isOneValue || slot != Slot.Result ? null : CarrierOf(state, now, held);
        if (
            !(isOneValue || carrier is not null)
            || !held.TrueForAll(copy => IsNew(state, copy) && IsUntied(state, copy))
        )
            return null;

        var first = state[held[0]].Obligation!;
        var unreported = held.Aggregate(Portion.None, (all, copy) => all | state.Unreported(copy));
        var source = first.Origin.Source with
        {
            Portion = unreported,
            Layout = carrier ?? slot.Field?.Owned!.Layout ?? first.Layout,
            IsNewOwner = isOwner || first.Origin.Source.IsNewOwner,
        };
        if (!_newCopies.ContainsKey(slot))
            _newCopies[slot] = source;
        return IsAlike(_newCopies[slot], source) ? Fate.Filled : null;
    }

    /// <summary>Where a new object has one rented buffer, if that is directly in one of its fields.</summary>
    private static ObjectLayout? CarrierOf(State state, Value result, List<Symbol> held) =>
        result is Symbol { Source: SymbolSource.Created, Type: { } type }
        && held is [var buffer]
        && state[buffer].Obligation is { Origin.Source: { IsRented: true, IsNewOwner: false } } rented
        && state[result].Fields.FirstOrDefault(entry => entry.Value == buffer).Field is { } field
            ? new(type, [(field, rented.Layout)])
            : null;

    private static bool IsAlike(Acquisition one, Acquisition other) =>
        (one.Portion, one.IsNewOwner, FieldOf(one)?.Id) == (other.Portion, other.IsNewOwner, FieldOf(other)?.Id);

    private static Field? FieldOf(Acquisition source) => (source.Layout as ObjectLayout)?.Parts[0].Field;

    /// <summary>Whether an attribute could say all that the copy still needs.</summary>
    private static bool IsUntied(State state, Symbol copy) =>
        state.IsOpen(copy)
        && state[copy].Obligation is { Origin.Source.Loan: Loan.None, KeptPortion: null } obligation
        && !obligation.Has(AmountFlags.AsNumber);
}
