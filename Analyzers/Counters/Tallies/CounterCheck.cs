using System.Collections.Immutable;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>
/// On every path, a counter changes by the sizes of the elements that are inserted, minus those that are removed (MT2008). It keeps
/// the <see cref="Tally"/> of the path.
/// </summary>
/// <param name="measures">The ways to measure the collections. The path must be right by one of them.</param>
/// <param name="samples">The updates from which these were found.</param>
/// <param name="role">What the analyzed member is to its object.</param>
/// <param name="totals">Judges the numbers that stand for all elements.</param>
internal sealed class CounterCheck(List<Measure> measures, List<SizeSample> samples, MemberRole role, Totals totals)
    : CounterWatch
{
    /// <summary>How many iterations may leave the counter behind. The path may add up their sizes, and apply them later.</summary>
    private const int MaxOpenSteps = 2;

    private static readonly Reason s_clearedOnOtherPaths = Remedy.ChangeBoth.For(
        "it is set to zero, and only other paths clear its elements"
    );
    private static readonly Reason s_notMadeUpFor = Remedy.ChangeBoth.For(
        "an iteration subtracts a wrong amount, and the code after it may make up for that"
    );
    private static readonly Reason s_countedLate = Remedy.CountAtOnce.For(
        "the element is added to it only after other code has run"
    );
    private static readonly Reason s_countedInBatch = Remedy.ChangeBoth.For(
        "a later iteration may update it for this element"
    );
    private static readonly Reason s_subtractedEarly = Remedy.AwaitFirst.For(
        "a batch is subtracted already, and may be held across this await"
    );

    private readonly List<Mismatch> _mismatches = [];

    /// <summary>The mismatches at the ends of iterations. Later code may yet make up for them.</summary>
    private readonly List<Mismatch> _lags = [];

    /// <summary>Some path has made up for an earlier iteration.</summary>
    private bool _hasCaughtUp;

    /// <summary>The counter has lagged behind a loop that has a way out.</summary>
    private bool _mayLeaveLoop;

    /// <summary>The changes that some path has made up for, or may have.</summary>
    private readonly HashSet<(Site Site, ChangeKind Kind)> _counted = [];

    /// <summary>The updates that some path has matched with an insertion (1) or a removal (-1).</summary>
    private readonly HashSet<(Site Update, int Sign)> _matched = [];

    private readonly ClearingDoubts _clearings = new(measures);

    private readonly WrongSizes _wrongSizes = new();

    /// <summary>Some path calls code that may remove elements, or computes a new value for the counter.</summary>
    private bool _mayExplainZero;

    /// <inheritdoc cref="CounterScope.Slots"/>
    public List<Field> Slots { get; init; } = [];

    public LinkedNodes Nodes { get; init; } = new([]);

    public List<Mismatch> Mismatches =>
        [
            .. _mismatches
                .Select(ConfirmUnmatched)
                .Select(ConfirmConstant)
                .Select(_clearings.Weigh)
                .Select(ConfirmReset)
                .OfType<Mismatch>(),
        ];

    /// <summary>Whether elements are left at such a reset shows only on paths that are not merged.</summary>
    public bool ResetsAfterRemovals =>
        _mismatches.Exists(mismatch => mismatch.EmptyAtReset is not null) && Shrunk.Count > 0;

    /// <summary>Some path gives the counter a new value. A slice may leave out where that comes from.</summary>
    public bool AssignsCounter { get; private set; }

    public bool SubtractsRemovals => _matched.Any(update => update.Sign < 0);

    /// <summary>The nodes at which each site has changed a collection or the counter.</summary>
    public List<(Site Site, PathNode Node)> Events { get; } = [];

    /// <summary>Whether the code inserts or removes an element, and no path counts it. It then does not matter which paths are possible.</summary>
    public bool IsNeverCounted(Mismatch fault) =>
        fault is { IsReplacement: false, Change: { } kind and (ChangeKind.Inserted or ChangeKind.Removed) }
        && !fault.DependsOnCallers
        && !_counted.Contains((fault.Site, kind));

    public override void OnElement(PathRun path, ElementChange change)
    {
        var state = path.State;
        base.OnElement(path, change);
        Nodes.Note(state, change);

        // A constructor that assigns a collection replaces none.
        if (change.Kind == ChangeKind.Cleared && role == MemberRole.Constructor)
            return;
        if (change.Kind == ChangeKind.Cleared && HasEmptyMirror(path, change.Collection))
            return;
        if (change.Kind == ChangeKind.Cleared)
        {
            // The total of the elements is not known, so no subtraction beside the clearing is a fault.
            Events.Add((change.Site, path.Node));
            _clearings.NoteClearing(change);
            var isSubtracted =
                state.Tally.Update is not null && MaySubtractAll(path, state.Tally.Counted, change.Collection);
            if (isSubtracted)
                NoteTotal(path, state.Tally.Counted, change);
            state.Tally = isSubtracted ? Balance(state.Tally) : state.Tally with { Clearing = change };
            state.Tally = state.Tally.With(TallyFlags.HasUnseenChange);
            return;
        }

        // The path empties the list that it has taken away, and is checked for each element.
        var taken = state.Tally.Clearing is { Entry: not null } clearing ? clearing.Collection : null;
        if (change.Kind == ChangeKind.Removed && change.Collection == taken)
            state.Tally = state.Tally with { Clearing = null };

        if (
            change.Kind == ChangeKind.Inserted
            && state.Tally.Clearing is { } emptied
            && !TallyJudge.IsOfCaller(state, change.Entry!)
        )
            _clearings.NoteRefill(emptied);

        // The sizes are read even for a lookup, so that a later store into the element has an old value.
        var sizes = SizesOf(path, change.Collection, change.Entry!);
        var sign = change.Kind == ChangeKind.Inserted ? -1 : 1;
        _wrongSizes.Note(change.Kind, sizes);
        if (change.Kind != ChangeKind.Found)
            Apply(path, change, sizes.ConvertAll(size => size.Times(sign)));
    }

    public override void OnCall(PathRun path, UnknownCall call)
    {
        var (state, scope, callee) = (path.State, path.Explorer.Options.Counter!, call.Callee);
        _mayExplainZero |= scope.IsInvolved(callee);
        FreeSizes.NoteCall(state, call);
        Nodes.Note(path, call);
        if (call.ResultType?.Has(TypeTraits.ByteHolder) == true && scope.Recodes(call))
            _wrongSizes.NoteRecoding(call);
        if (!callee.Has(CalleeTraits.Pure) && call.Arguments.Any(argument => IsChangeable(path, argument)))
            state.Tally = state.Tally.With(TallyFlags.HasUnseenChange);
        if (scope.MayBeUpdatedBy(state, call))
            state.Tally = state.Tally with
            {
                Doubt = path.DoubtHere(Remedy.ChangeBoth.For($"{callee.Words} may update it")),
            };
        if (!callee.IsLibrary && scope.MayBeChangedBy(state, call))
            _mismatches.Add(
                new(
                    MismatchKind.Unclear,
                    path.Site,
                    path.Node,
                    Remedy.ChangeBoth.For($"MemTrace does not know what {callee.Words} does")
                )
            );
        if (!callee.IsLibrary || call.Arguments is not [var first, ..] || scope.CollectionOf(state, first) is null)
            return;

        // After '_items.IndexOfKey(key)', the code knows whether the key is there, and the path does not.
        if (call.Arguments.Length > 1 && call.ResultType?.Has(TypeTraits.Scalar) == true)
            state.Tally = state.Tally.With(TallyFlags.IsStale);
        if (!callee.Has(CalleeTraits.MovesElements))
            return;
        _mismatches.Add(
            new(
                MismatchKind.Unclear,
                path.Site,
                path.Node,
                Remedy.ChangeBoth.For($"MemTrace does not know what {callee.Words} does")
            )
        );
        path.End();
    }

    /// <summary>Another call may insert a key that was missing. That is certain only where the type expects such calls.</summary>
    public override void OnInterleave(PathRun path)
    {
        var (tally, isShared) = (path.State.Tally, path.Explorer.Options.Counter!.IsShared);
        var keys = tally
            .Keys.Where(known => known.Entry is not null || !isShared(known.Collection))
            .Select(known => known with { MayBeFilled = known.Entry is null });
        if (path.Instruction.Op != OpCode.Suspend || !path.State.Frame.Function.IsAsync)
            return;
        path.State.Tally = tally with { Keys = [.. keys] };
        if (tally.Has(TallyFlags.UsesSubtractedList))
            _mismatches.Add(new(MismatchKind.Unclear, path.Site, path.Node, s_subtractedEarly) { HasUpdate = true });
    }

    /// <summary>
    /// If no path makes up for an iteration, its fault is there at its end, whichever way the path goes on.
    /// That also judges a loop that never ends.
    /// </summary>
    public override void OnExplored(Exploration exploration)
    {
        _clearings.NoteCode(exploration.Coverage.Entered.Keys);
        if (_hasCaughtUp || exploration.Effort.RanOutOfBudget)
            return;
        _mismatches.AddRange(
            _lags.FindAll(lag =>
                !_mayLeaveLoop || _mismatches.Exists(found => (found.Kind, found.Site) == (lag.Kind, lag.Site))
            )
        );

        // An iteration that puts an element back needs more iterations, so the bounds may cut off every path behind its lag.
        var isNeverJudged =
            exploration.Effort.Took(Shortcuts.Cut)
            && _mismatches.TrueForAll(found => found.Kind == MismatchKind.OnException);
        if (isNeverJudged && _lags.Find(IsWrongSubtraction) is { } open)
            _mismatches.Add(open.Undecided(s_notMadeUpFor) with { HasUpdate = true, DependsOnCallers = false });

        // Other lags are usual in correct code, which may change the elements in one loop and count them in another.
        static bool IsWrongSubtraction(Mismatch lag) =>
            lag.Kind == MismatchKind.Fault && lag is { Sign: < 0 } or { HasUpdate: true, Change: ChangeKind.Removed };
    }

    public override void OnUnguardedWait(PathRun path, Thrown exception) => NoteLossOnException(path, exception);

    public override void OnJoin(PathRun path)
    {
        Simplify(path);
        if (path.State.Frame.IsAtLoopHeadOfSource)
            EndIteration(path);
        SettleTakenList(path);
    }

    private void EndIteration(PathRun path)
    {
        var wasBookedBefore = path.State.Tally.Earlier is { Changes: [] };
        EndStep(path);

        // A loop that adds up sizes for later changes only one side. Other loops have shown their fault after one iteration.
        var tally = path.State.Tally;
        var isOneSided = tally.Update is null || tally.Changes.All(change => change.Kind == ChangeKind.Refused);

        // In '_bytes = 0; foreach (var row in _rows) _bytes += row.Length;', the reset is judged after the loop.
        var mayRecount = tally.Reset is not null && path.State.Frame.Function.CanReturn;
        var lag =
            tally.Drifts.IsEmpty || mayRecount
                ? null
                : new TallyJudge(path, measures, samples, role, _wrongSizes).Mismatch(isInLoop: true);
        if (lag is not null)
        {
            // The bounds end a loop long before its batch is full, so no path shows what it does then.
            var mayFillBatch = !path.State.Frame.Function.CanReturn && IsStillHeld(path, tally.Drifts);
            if (mayFillBatch && lag.Kind == MismatchKind.Fault)
                lag = lag.Undecided(s_countedInBatch);
            AddUnlessSwitchedOff(_lags, lag, PathTests.OfSettings(path));
            _mayLeaveLoop |= path.State.Frame.Function.CanReturn;
        }

        if (tally.OpenSteps > (isOneSided || wasBookedBefore ? MaxOpenSteps : 1))
            path.Cut();
    }

    public override void OnFinish(PathRun path, Thrown? exception)
    {
        SettleTakenList(path);
        Simplify(path);
        var isInLoop = path.State.Tally.Earlier is not null;
        EndStep(path);
        if (exception is { IsExplicit: false, IsFromOtherCode: true })
            NoteLossOnException(path, exception);
        var getsNewValue = path.State.Tally is { Reset: null } or { Update: not null, Changes: [] };
        _mayExplainZero |= getsNewValue && path.State.Tally.Has(TallyFlags.Recounted);

        // A handler that resets the counter expects the exception.
        var isUnexpected = exception is { IsExplicit: false } && !path.State.Tally.Has(TallyFlags.ResetInHandler);
        var isJudged = !path.IsOver && !isUnexpected && !path.State.Totals.HasFlag(TotalFlags.SwitchedOff);
        if (!isJudged)
            return;
        var mismatch = new TallyJudge(path, measures, samples, role, _wrongSizes).Mismatch(isInLoop);

        _hasCaughtUp |= isInLoop && mismatch is null;
        if (mismatch is not null)
            AddUnlessSwitchedOff(_mismatches, mismatch, PathTests.OfSettings(path));
    }

    protected override void Count(PathRun path, Value amount)
    {
        _clearings.NoteUpdate(path, amount);
        if (path.State.Tally.Reset is not null)
            path.State.Tally = path.State.Tally.With(TallyFlags.CountedSinceReset);
        SettleTakenList(path);
        if (
            path.State.Tally.Clearing is { } clearing
            && path.State.Tally.Reset is null
            && MaySubtractAll(path, amount, clearing.Collection)
        )
        {
            NoteTotal(path, amount, clearing);
            path.State.Tally = Balance(path.State.Tally) with { Clearing = null };
            // The list that was taken away is subtracted now, whatever becomes of it.
            if (clearing.Entry is { } list)
                path.State.Tally = path.State.Tally.WithMove(list, null);
            return;
        }

        base.Count(path, amount);
        _wrongSizes.NoteUpdate(amount);
        Events.Add((path.Site, path.Node));
        Shift(path, measures.ConvertAll(_ => amount));
    }

    protected override void OnNewValue(PathRun path, Value value)
    {
        AssignsCounter |= role == MemberRole.Ordinary;
        if (role == MemberRole.Ordinary && path.State.Tally.Doubt is null && !totals.MayBeRecount(path, value))
            _mismatches.Add(new(MismatchKind.Unclear, path.Site, path.Node, Totals.NoRecount) { HasUpdate = true });
    }

    /// <summary>A store into an element that is in a collection may change its size.</summary>
    protected override void OnOtherStore(PathRun path, Store store)
    {
        var state = path.State;
        if (IsChangeable(path, store.Holder))
            state.Tally = state.Tally.With(TallyFlags.HasUnseenChange);
        var entries = state
            .Tally.Keys.Where(known => known.Entry is not null && store.Old is not null)
            .Select(known => (known.Collection, Entry: known.Entry!))
            .Concat(Nodes.ReplacedBy(path, store))
            .GroupBy(known => known.Entry, (_, same) => same.First());
        var resized = entries
            .Select(known => (known.Collection, known.Entry, Shrinkage: ShrinkageBy(store, path, known)))
            .Where(change => !change.Shrinkage.TrueForAll(Value.Zero.Equals))
            .ToList();
        foreach (var (collection, entry, shrinkage) in resized)
        {
            // A mirror of the collection has the same object. If the path has not looked it up there, the first change stands for it.
            var inMirror =
                entry == resized[0].Entry ? shrinkage.Find(amount => !amount.Equals(Value.Zero)) : Value.Zero;
            var all = shrinkage.Select(
                (amount, i) => resized.TrueForAll(one => measures[i].SizeIn(one.Collection) is null) ? inMirror : amount
            );
            Apply(path, new(collection, entry, ChangeKind.Modified, path.Site), [.. all]);
        }
    }

    /// <summary>By how much a store has made an element smaller, for each measure.</summary>
    private List<Value> ShrinkageBy(Store store, PathRun path, (Field Collection, Symbol Entry) element)
    {
        var after = SizesOf(path, element.Collection, element.Entry);
        path.State.Set(store.Holder, store.Field!, store.Old);
        var before = SizesOf(path, element.Collection, element.Entry);
        path.State.Set(store.Holder, store.Field!, store.New);
        return [.. before.Zip(after, (old, now) => old.Minus(now))];
    }

    /// <summary>Whether code that gets a value could remove elements with it, or change the size of one.</summary>
    private static bool IsChangeable(PathRun path, Value value)
    {
        var scope = path.Explorer.Options.Counter!;
        if (value is not Symbol symbol || symbol.Has(TypeTraits.Scalar | TypeTraits.View | TypeTraits.Array))
            return false;
        var isPartOfElement = symbol.Field != Field.Count && scope.EntryAround(path.State, symbol) is not null;
        return isPartOfElement || scope.CollectionOf(path.State, symbol) is not null;
    }

    /// <summary>Whether a variable that is read later leads to one of the values, or to the object whose size it is.</summary>
    private static bool IsStillHeld(PathRun path, IEnumerable<Value> values)
    {
        var live = path.State.Frame.Stack.SelectMany(frame => frame.ValuesLiveAt(frame.Position));
        var wanted = values
            .SelectMany(value => value.Terms)
            .SelectMany(term => term.Symbol.Inputs)
            .SelectMany(input => input.Holders);
        return path.State.Reach(live, entersOwner: false).Intersect(wanted).Any();
    }

    /// <summary>Once the path has looked into a list that it has taken away, it is known which elements have left.</summary>
    private static void SettleTakenList(PathRun path)
    {
        if (path.State.Tally.Clearing is not { Entry: { } list } clearing)
            return;
        if (list.Parent is { Role: not InputRole.This } holder && CountedCollections.MaySayEmpty(path.State, holder))
            path.Doubt(CountedCollections.MayBeEmpty);
        var isDropped = !path.Explorer.Options.Counter!.Movable.Contains(clearing.Collection);
        if (
            (isDropped && path.State[list].IsList)
            || (path.State[list][Field.Count] is { } length && path.Facts.Is(length, 0))
        )
            CountedCollections.MoveWhole(path, clearing with { Kind = ChangeKind.Removed });
    }

    /// <summary>An exception here leaves the counter too high, or too low, by every measure.</summary>
    private void NoteLossOnException(PathRun path, Thrown exception)
    {
        var tally = path.State.Tally;
        if (tally.Drifts.IsEmpty || role != MemberRole.Ordinary || tally.Has(TallyFlags.Recounted))
            return;

        var removal = tally.Changes.FirstOrDefault(change => change.Kind == ChangeKind.Removed)?.Site ?? tally.Update;
        if (removal is not null && DriftsBy(1))
            _mismatches.Add(Mismatch.OnException(exception, removal, path.Node));
        else if (tally is { Update: null, Changes: [{ Kind: ChangeKind.Inserted } insertion] } && DriftsBy(-1))
            _mismatches.Add(
                new(MismatchKind.Unclear, insertion.Site, path.Node, s_countedLate) { Change = insertion.Kind }
            );

        bool DriftsBy(int sign) => tally.Drifts.All(drift => TallyJudge.SignOf(drift.Terms) == sign);
    }

    /// <summary>An update without a change to a collection is a fault if it has such a change on another path.</summary>
    private Mismatch ConfirmUnmatched(Mismatch mismatch) =>
        mismatch is { DependsOnCallers: true, Sign: not 0 } && _matched.Contains((mismatch.Site, mismatch.Sign))
            ? mismatch.AsStray()
            : mismatch;

    /// <summary>A constant that the member counts also where no element changes, such as the overhead of the object, is no part of a size.</summary>
    private Mismatch ConfirmConstant(Mismatch mismatch) =>
        mismatch is { Kind: MismatchKind.Fault, ConstantDrift: { } drift }
        && _mismatches.Exists(other => other.Kind == MismatchKind.OtherAmount && other.ConstantDrift == drift)
            ? mismatch.Undecided(Remedy.ShareSize.For("a constant in the amount may be for something else"))
            : mismatch;

    /// <summary>With several measures, the path may have subtracted the total through a mirror of the cleared collection.</summary>
    private bool MaySubtractAll(PathRun path, Value amount, Field cleared)
    {
        if (IsOfSeparateCollection(path, amount, cleared))
            return false;

        var mayBeSubtraction = path.Facts.RangeOf(amount) is not { Min: >= 0, Max: > 0 };
        var isOfOneElement =
            amount.Terms is [_, ..] terms
            && terms.SelectMany(term => term.Symbol.Inputs).All(input => input.Root.Field == cleared);
        return (mayBeSubtraction && !isOfOneElement && !amount.Equals(Value.Zero))
            || (measures.Count > 1 && Shrunk.Count > 1);
    }

    /// <summary>Whether an amount measures only elements of collections that are counted in addition to the cleared one.</summary>
    private bool IsOfSeparateCollection(PathRun path, Value amount, Field cleared)
    {
        var sources = amount
            .Terms.SelectMany(term => term.Symbol.Inputs)
            .Select(size => path.Explorer.Options.Counter!.CollectionAround(path.State, size))
            .ToList();
        return sources is not []
            && IsAlwaysMeasured(cleared)
            && sources.TrueForAll(source => source != cleared && IsAlwaysMeasured(source));

        bool IsAlwaysMeasured(Field? collection) =>
            collection is not null && measures.TrueForAll(measure => measure.SizeIn(collection) is not null);
    }

    /// <summary>The counter is right, and a collection with the same elements is empty. So nothing is left to subtract.</summary>
    private bool HasEmptyMirror(PathRun path, Field cleared) =>
        path.State.Tally is { Drifts.IsEmpty: true, Clearing: null, Reset: null }
        && measures.Exists(measure =>
            measure.SizeIn(cleared) is null && !measure.Collections.Except(EmptyCollections(path)).Any()
        );

    /// <summary>Notes what is in doubt about an amount that is taken for the size of all cleared elements.</summary>
    private void NoteTotal(PathRun path, Value amount, ElementChange clearing)
    {
        if (clearing.Entry is { } list && IsStillHeld(path, [list]))
            path.State.Tally = path.State.Tally.With(TallyFlags.UsesSubtractedList);

        _clearings.NoteTotal(path, amount, clearing);

        // The number of elements gives the total if all have one size. A mirror may have given it already.
        var needsSum = measures.TrueForAll(measure =>
            measure.SizeIn(clearing.Collection)?.DependsOnEntry ?? Drained.Count == 0
        );
        if (needsSum && !totals.MayBeTotal(path, amount))
            _mismatches.Add(
                new(MismatchKind.Unclear, clearing.Site, path.Node, ClearingDoubts.NoTotal)
                {
                    HasUpdate = true,
                    Change = clearing.Kind,
                }
            );
    }

    /// <summary>Under settings for which no member counts an element, the counter is not kept.</summary>
    private void AddUnlessSwitchedOff(List<Mismatch> found, Mismatch mismatch, PathTests settings)
    {
        if (mismatch is { Kind: MismatchKind.Unclear, Change: { } excused })
            _counted.Add((mismatch.Site, excused));
        var possible = samples.FindAll(sample => !sample.Settings.Excludes(settings));
        var isKept = possible.Exists(sample => !sample.MayBeGuarded || sample.Changes.Exists(one => one.IsInsertion));
        if (mismatch.HasUpdate || possible.Count == samples.Count || isKept)
            found.Add(mismatch);
        else if (possible.Count > 0)
            found.Add(
                mismatch.Undecided(
                    Remedy.ShareSize.For("a setting turns its additions off, but perhaps not its subtractions")
                )
            );
    }

    /// <summary>A member that sets the counter to zero is presumed to empty each collection from which it removes elements.</summary>
    private Mismatch? ConfirmReset(Mismatch mismatch)
    {
        if (mismatch.EmptyAtReset is not { } empty)
            return mismatch;
        var kept = KeptBesides(empty.Concat(Shrunk));
        var isSurelyFilled = kept.TrueForAll(collection => mismatch.FilledAtReset.Contains(collection!));
        if (_mayExplainZero && !isSurelyFilled)
            return null;
        if (!kept.Contains(null) && KeptBesides(empty.Concat(Shrunk).Concat(Slots)).Contains(null))
            return mismatch.Undecided(TallyJudge.MayBeInUse(kept[0]!));
        if (!kept.Contains(null))
            return mismatch with { Reason = $"{mismatch.Reason}, and {kept[0]!.Words} keeps its elements" };
        return KeptBesides(empty.Concat(Drained)).Contains(null) ? null : mismatch.Undecided(s_clearedOnOtherPaths);

        // For each measure, a collection that still has elements, or null.
        List<Field?> KeptBesides(IEnumerable<Field> emptied) =>
            measures.ConvertAll<Field?>(measure =>
                measure.Collections.Except(emptied.Except(mismatch.FilledAtReset)).FirstOrDefault()
            );
    }

    /// <summary>Uses the facts that show a drift to be zero, while the path still has them.</summary>
    private void Simplify(PathRun path)
    {
        FreeSizes.NoteEqualObjects(path);
        var tally = path.State.Tally;
        ImmutableArray<Value> drifts =
        [
            .. tally.Drifts.Select(drift =>
                path.Facts.RangeOf(drift) is { IsPoint: true, Min: 0 } ? Value.Zero : drift
            ),
        ];
        if (!drifts.IsEmpty)
            path.State.Tally = drifts.All(Value.Zero.Equals) ? Balance(tally) : tally with { Drifts = drifts };
    }

    /// <summary>
    /// Ends an iteration or the member. One right measure is enough now. Earlier, it may be right only because its collection has not
    /// changed yet.
    /// </summary>
    private void EndStep(PathRun path)
    {
        var tally = path.State.Tally;
        NoteCounted(tally.Changes.Where(change => MayBeCountedBy(tally.Counted, change)));
        var ignoresConstants = tally.Has(TallyFlags.HasOverhead) || role == MemberRole.Constructor;
        ImmutableArray<Value> drifts =
        [
            .. tally.Drifts.Select(drift => ignoresConstants ? EntryReader.WithoutSettings(path.State, drift) : drift),
        ];
        if (drifts.IsEmpty || drifts.Contains(Value.Zero))
            path.State.Tally = Balance(tally) with { Flags = tally.Flags & ~TallyFlags.HasOverhead };
        else if (tally.Earlier is { } earlier && earlier.Drifts.SequenceEqual(drifts))
        {
            NoteCounted(tally.Changes.Skip(earlier.Changes.Length));
            path.State.Tally = (
                earlier with
                {
                    Keys = tally.Keys,
                    Moved = tally.Moved,
                    Flags = tally.Flags,
                    Clearing = tally.Clearing,
                    Reset = tally.Reset,
                    Doubt = tally.Doubt,
                }
            ).AsEarlier();
        }
        else
            path.State.Tally = (tally with { Drifts = drifts, OpenSteps = tally.OpenSteps + 1 }).AsEarlier();
    }

    /// <summary>An amount in the right direction may be the size of this element, even if the path cannot show it.</summary>
    private static bool MayBeCountedBy(Value amount, ElementChange change) =>
        amount.Terms.Any(term => change.Kind == (term.Factor > 0 ? ChangeKind.Inserted : ChangeKind.Removed));

    private Tally Balance(Tally tally)
    {
        NoteCounted(tally.Changes);
        _hasCaughtUp |= tally.OpenSteps > 0;
        if (tally.Update is { } update && tally.Changes.Any(change => MayBeCountedBy(tally.Counted, change)))
            _matched.Add((update, TallyJudge.SignOf(tally.Counted.Terms)));
        return tally.Balanced();
    }

    private void NoteCounted(IEnumerable<ElementChange> changes) =>
        _counted.UnionWith(changes.Select(change => (change.Site, change.Kind)));

    private List<Value> SizesOf(PathRun path, Field collection, Symbol entry) =>
        measures.ConvertAll(measure => measure.SizeIn(collection)?.For(path, entry) ?? Value.Zero);

    private void Apply(PathRun path, ElementChange change, List<Value> drifts)
    {
        Events.Add((change.Site, path.Node));
        path.State.Tally = path.State.Tally with { Changes = path.State.Tally.Changes.Add(change) };
        if (change.Kind != ChangeKind.Refused)
            Shift(path, drifts);
        if (path.State.Tally.Changes.Length > MaxChanges)
            path.Cut();
    }

    /// <summary>The measures that are not right yet may still be, once the path has changed the other collections too.</summary>
    private void Shift(PathRun path, List<Value> amounts)
    {
        var tally = path.State.Tally;
        if (tally.Drifts.IsEmpty && !path.State.Frame.Stack.Any(frame => frame.Instruction.Region.IsInTry))
            tally = tally with { LagsSinceBeforeTry = true };
        ImmutableArray<Value> drifts =
        [
            .. amounts.Select((amount, i) => tally.Drifts.IsEmpty ? amount : tally.Drifts[i].Plus(amount)),
        ];
        path.State.Tally = drifts.All(Value.Zero.Equals) ? Balance(tally) : tally with { Drifts = drifts };
    }
}

internal enum MemberRole
{
    Ordinary,

    /// <summary>It may give the counter any first value.</summary>
    Constructor,

    /// <summary>The counter ends with its object.</summary>
    Disposal,
}
