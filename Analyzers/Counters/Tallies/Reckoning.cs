using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>Judges the tally at the end of a path.</summary>
internal sealed class Reckoning(
    PathRun path,
    List<Measure> measures,
    List<SizeSample> samples,
    MemberRole role,
    WrongSizes wrongSizes
)
{
    private static readonly Reason s_mayBeBack = Remedy.ChangeBoth.For(
        "this element is subtracted, and may be back in its collection or subtracted already"
    );
    private static readonly Reason s_mayKeepTotal = Remedy.ChangeBoth.For(
        "the size of the element may be zero, or that of the one which it replaces"
    );
    private static readonly Reason s_inFlight = Remedy.MoveCounter.For(
        "it counts bytes in flight, which are subtracted apart from their removal"
    );

    private readonly Tally _tally = path.State.Tally;
    private readonly CounterScope _scope = path.Explorer.Options.Counter!;

    private List<ElementChange> Changes =>
        field ??= [.. _tally.Changes.Where(change => change.Kind != ChangeKind.Refused)];

    /// <summary>Null if the counter matches its collections.</summary>
    public Mismatch? Mismatch(bool isInLoop)
    {
        var found = Compare(isInLoop);
        return found?.Kind == MismatchKind.Fault && _tally.Doubt is { } doubt ? found.Undecided(doubt.Cause) : found;
    }

    private Mismatch? Compare(bool isInLoop)
    {
        if (role == MemberRole.Disposal)
            return null;
        if (_tally.Has(TallyFlags.Recounted))
            return _tally.Reset is { } reset && role == MemberRole.Ordinary ? OfReset(reset) : null;
        if (HasNothingToSubtract())
            return null;
        if (_tally.Clearing is { } clearing)
            return OfClearing(clearing);

        var drifts = _tally.Drifts.ToList();
        if (drifts.Count == 0 || (role == MemberRole.Constructor && Changes.Count == 0))
            return null;

        // The measure that comes closest shows best what was meant. If an element was changed, the measure must be one
        // of its own collection: that of a mirror drifts too, and has no formula for the element.
        var modified = Changes.FindAll(change => change.Kind == ChangeKind.Modified);
        var best = Enumerable
            .Range(0, drifts.Count)
            .OrderBy(index => !modified.Exists(change => measures[index].SizeIn(change.Collection) is not null))
            .ThenBy(index => drifts[index].Terms.Length)
            .First();
        return OfDrift(drifts[best], measures[best], isInLoop);
    }

    /// <summary>Under <c>if (_bytes == 0)</c>, the elements that leave have no size.</summary>
    private bool HasNothingToSubtract() =>
        _tally.Update is null
        && Changes.TrueForAll(change => change.Kind == ChangeKind.Removed)
        && path.Facts.All.Any(fact => (fact.Key as Symbol)?.Field == _scope.Counter && fact.Value.Range.Max == 0);

    private Mismatch OfClearing(ElementChange clearing)
    {
        var (collection, isNested) = (clearing.Collection, _scope.IsNested(clearing.Collection));
        var verb = isNested && clearing.Entry is not null ? "dropped with its elements" : "emptied";
        var fault = Fault(clearing.Site, $"{collection.Words} is {verb}, and nothing is subtracted") with
        {
            Change = isNested ? null : ChangeKind.Cleared,
            DependsOnCallers = isNested && clearing.Entry is not null,
        };
        if (fault.DependsOnCallers && path.State[clearing.Entry!].Doubt is { IsShortcut: true } merge)
            return fault.Undecided(merge.Cause);
        return clearing.Entry is not null && _scope.Movable.Contains(collection)
            ? fault.Undecided(
                Remedy.MeasureField.For($"the elements of {collection.Words} may stay counted in another field")
            )
            : fault;
    }

    private Mismatch? OfReset(Site reset)
    {
        // After '_bytes = 0; _rows.Add(row); _bytes += row.Length;', the elements at the end are not those at the reset.
        var hasCountedAgain = _tally.Has(TallyFlags.CountedSinceReset);
        if (hasCountedAgain && _tally.Has(TallyFlags.ResetWhileEmpty))
            return null;

        var mayBeEmpty =
            from pair in path.State.Heap
            let length = pair.Value[Field.Count]
            where length is not null && (length is not Symbol { Doubt: null } || path.Facts.RangeOf(length).Max < 1)
            select _scope.CollectionOf(path.State, pair.Key);
        var filled =
            from pair in path.State.Heap
            where HasElements(pair.Value) && !hasCountedAgain && !_tally.Has(TallyFlags.HasUnseenChange)
            select _scope.CollectionOf(path.State, pair.Key);
        return Fault(reset, "it is set to zero") with
        {
            EmptyAtReset =
            [
                .. mayBeEmpty
                    .Append(hasCountedAgain ? _tally.Clearing?.Collection : null)
                    .OfType<Field>()
                    .SelectMany(_scope.Innermost),
            ],
            FilledAtReset = [.. filled.OfType<Field>()],
            DependsOnCallers = true,
        };
    }

    private bool HasElements(HeapObject list) =>
        list.Doubt is null
        && (list.Items is [_, ..] || (list[Field.Count] is { } length && path.Facts.RangeOf(length).Min >= 1));

    private Mismatch OfDrift(Value drift, Measure measure, bool isInLoop)
    {
        var variable = EntryReader.WithoutSettings(path.State, drift).Terms;
        var measured = _tally.Changes.Where(change => measure.SizeIn(change.Collection) is not null).ToList();
        var culprit = measured.Find(change => IsSizeOf(change, measure, drift))
            ?? measured.Find(change =>
                change.Kind != ChangeKind.Refused && variable.All(term => ReaderOf(change).Explains(term.Symbol))
            );

        var first = measured.Find(change => change.Kind != ChangeKind.Refused);
        if (_tally.Update is not { } update)
            return MayNeedNoUpdate(drift)
                ? Unclear(first!.Site, s_mayKeepTotal) with
                {
                    Change = first.Kind,
                }
                : Fault(culprit ?? first!, measure);
        if (culprit is null && first is null)
            return WithoutChange(variable, update);
        if (wrongSizes.Find(path, measure, drift, isInLoop) is { } miscounted)
            return Fault(miscounted, measure, "another amount is counted for it") with { DependsOnCallers = !isInLoop };

        // Unknown values on both sides may be equal. So may two functions that are not run.
        var hasBothSigns = variable.Any(term => term.Factor < 0) && variable.Any(term => term.Factor > 0);
        // So may '(n + 7) & ~7' and '(n + 7) / 8 * 8'.
        var isAllComputed = variable.All(term =>
            term.Symbol.Formula?.Function is "/" or "%" or "&" or "|" or ">>" or "*"
        );
        var mayCancel =
            hasBothSigns
            && (
                isAllComputed
                || variable.Any(term => term.Symbol is { Doubt: not null } or { Formula.Function: OpaqueFunction })
            );
        var isFromElements = variable.All(term => measured.Exists(change => ReaderOf(change).Explains(term.Symbol)));
        culprit ??= isFromElements && !hasBothSigns ? first : null;
        // 'item.End - item.Start' may be the length of the item.
        var isDifference =
            Changes is [_] && isFromElements && _tally.Counted.Terms is [_, _] bounds && SignOf(bounds) == 0;
        // '_items[key] = Tombstone' may add nothing.
        var isOfSharedObject =
            drift.Terms is [({ Parent: { } shared } length, _)]
            && length.Field == Field.Count
            && shared.Parent == path.State.Statics;
        if (culprit is null || mayCancel || isDifference || isOfSharedObject)
            return Unclear(
                update,
                Remedy.ShareSize.For("it is not known whether this amount is the size of the element")
            ) with
            {
                HasUpdate = true,
                Change = Changes.TrueForAll(change => change.Kind == ChangeKind.Removed) ? ChangeKind.Removed : null,
            };
        var isOnlyInsertion = measured is [{ Kind: ChangeKind.Inserted }] && Changes.Count == 1;
        var addsOtherSize = variable.Length > 0 && _tally.Counted.Terms.All(term => term.Factor > 0);
        return isOnlyInsertion && addsOtherSize
            ? new(MismatchKind.Disagreement, update, path.Node, "the insertions disagree about the size of an element")
            : Fault(culprit, measure);
    }

    /// <summary>Whether the sizes that have entered and left may add up to nothing. A caller can choose an argument for which they do not.</summary>
    private bool MayNeedNoUpdate(Value drift)
    {
        var (entered, left) = (InputsOf(sign: -1), InputsOf(sign: 1));

        // '_queue.Enqueue(EndMarker)'
        if (left is [])
            return entered is not [] && entered.TrueForAll(size => size.Root == path.State.Statics);

        // '_slots[i] = slot.AsBusy()', '_parts[i] = whole[..at]', or 'if (old.SequenceEqual(item)) _map[key] = item;'
        return entered.Exists(size => size.Doubt is not null || !IsFromParameter(size))
            || path.Facts.All.Keys.OfType<Symbol>()
                .Any(test => Reads(test, entered, left) && Reads(test, left, entered));

        List<Symbol> InputsOf(int sign) =>
            [.. drift.Terms.Where(term => term.Factor * sign > 0).SelectMany(term => term.Symbol.Inputs)];

        // A test of what both sides share, such as their key, does not compare them.
        static bool Reads(Symbol test, List<Symbol> sizes, List<Symbol> others) =>
            test.Inputs.Any(input =>
                sizes.Exists(size => size.Holders.Contains(input))
                && !others.Exists(size => size.Holders.Contains(input))
            );
    }

    /// <summary>Why an element may have no size in this counter. Null if it has one.</summary>
    private Mismatch? DoubtAboutElement(ElementChange change)
    {
        if (CounterScope.MovesWithReport(path.State, change.Entry!))
            return Unclear(
                change.Site,
                Remedy.MoveCounter.For(
                    "this element moves between owners with its report, so the other owner may count it"
                )
            );

        // Every update is under a test that this element has failed, such as 'if (mail is Data data)'.
        var tests = PathTests.OfElement(path, ReaderOf(change));
        var counted = Measures.SizedChanges(samples).FindAll(other => other.Collection == change.Collection);
        return counted is not [] && counted.TrueForAll(other => other.Tests.Excludes(tests))
            ? Unclear(
                change.Site,
                Remedy.SplitCollection.For("the size of the element is counted only if it passes a test")
            ) with
            {
                Change = change.Kind,
            }
            : null;
    }

    /// <summary>The counter changes, and no collection does.</summary>
    private Mismatch WithoutChange((Symbol Symbol, double Factor)[] amount, Site update)
    {
        var sign = SignOf(amount);
        var entries = amount
            .Select(term => _scope.EntryAround(path.State, term.Symbol.Inputs.LastOrDefault() ?? term.Symbol))
            .ToList();
        if (sign < 0 && entries.Contains(null) && amount.All(term => term.Symbol.Inputs.Any(IsFromParameter)))
            return new(MismatchKind.InFlight, update, path.Node, s_inFlight);

        // A loop over the elements may count a collection that was filled in one go, or end the use of a trace.
        var isOfElement = entries.TrueForAll(entry =>
            entry is { Parent: null } || (entry is not null && sign < 0 && _scope.Counter.IsCounter)
        );

        // The removal was matched already, or it would still be among the changes.
        var isRepeated = sign < 0 && amount.All(term => wrongSizes.IsOfRemovedElement(term.Symbol));
        // An element that an earlier call has removed may wait in a field of its own, and be counted there.
        var isOfOwnField =
            sign < 0
            && entries.Contains(null)
            && amount.All(term => term.Symbol.Parent?.OwnerField is { Kind: FieldKind.Mutable });
        var isExplained = isOfOwnField || _tally.Has(TallyFlags.HasUnseenChange | TallyFlags.HasOverhead);
        var isExact =
            sign != 0 && _tally.Doubt is null && !isExplained && amount.All(term => term.Symbol.Doubt is null);

        // A trace may count other things too, so its stray amounts get no finding. But this is the size of a removed element.
        if (isRepeated && !isExact && !_scope.Counter.IsCounter)
            return Unclear(update, s_mayBeBack) with { HasUpdate = true };
        var mismatch = new Mismatch(MismatchKind.OtherAmount, update, path.Node, Tallies.Mismatch.NoElement);
        var isFromContent = amount
            .Zip(entries, (term, entry) => entry is not null || term.Symbol.Root.Role == InputRole.This)
            .All(isOwn => isOwn);
        mismatch = mismatch with { Sign = sign, DependsOnCallers = isExact, IsFromContent = isFromContent };
        return isExact && (isOfElement || isRepeated) ? mismatch.AsStray() : mismatch;
    }

    /// <summary>Zero unless all terms have the same sign.</summary>
    public static int SignOf((Symbol Symbol, double Factor)[] amount) =>
        amount.Select(term => Math.Sign(term.Factor)).Distinct().ToList() is [var sign] ? sign : 0;

    private bool IsSizeOf(ElementChange change, Measure measure, Value drift) =>
        measure.SizeIn(change.Collection)!.For(path, change.Entry!) is var size
        && (drift.Equals(size) || drift.Equals(size.Times(-1)));

    /// <summary>Whether the element of an entry, or a part of it, comes from a parameter.</summary>
    public static bool IsOfCaller(State state, Symbol entry) =>
        state.Contents(entry).Prepend(entry).Any(IsFromParameter);

    private static bool IsFromParameter(Symbol input) => input.Root is { IsArgument: true, Role: not InputRole.This };

    private EntryReader ReaderOf(ElementChange change) => new(path, change.Collection, change.Entry!);

    private Mismatch Unclear(Site site, Reason reason) => new(MismatchKind.Unclear, site, path.Node, reason);

    private Mismatch Fault(Site site, string reason) => new(MismatchKind.Fault, site, path.Node, reason);

    private Mismatch Fault(ElementChange change, Measure measure, string? counted = null) =>
        DoubtAboutElement(change)
        ?? Fault(
            change.Site,
            $"{Describe(change, measure)}, and {counted ?? DescribeCounted(change)}{Legend(change, measure)}"
        ) with
        {
            DependsOnCallers = _scope.IsNested(change.Collection) && _tally.Has(TallyFlags.HasOverhead),
            IsReplacement = IsReplaced(change),
            IsOfArgument = IsOfCaller(path.State, change.Entry!),
            Change = change.Kind,
            HasUpdate = _tally.Update is not null,
        };

    private bool IsReplaced(ElementChange change) =>
        change.Kind == ChangeKind.Removed
        && _tally.Changes.Any(other => other.Kind == ChangeKind.Inserted && other.Site == change.Site);

    /// <summary>What has happened to the collection.</summary>
    private string Describe(ElementChange change, Measure measure)
    {
        var (collection, size) = (change.Collection.Words, measure.SizeIn(change.Collection)!.Text);
        return change.Kind switch
        {
            ChangeKind.Inserted => $"an element of size '{size}' enters {collection}",
            ChangeKind.Removed when IsReplaced(change) => $"an element of size '{size}' is replaced in {collection}",
            ChangeKind.Removed => $"an element of size '{size}' leaves {collection}",
            ChangeKind.Modified => $"the size '{size}' of an element of {collection} changes",
            _ => $"{collection} does not change on this path",
        };
    }

    /// <summary>A size is one formula for all members, so its name for the element is no variable of the source.</summary>
    private static string Legend(ElementChange change, Measure measure) =>
        change.Kind is ChangeKind.Inserted or ChangeKind.Removed or ChangeKind.Modified
        && measure.SizeIn(change.Collection)!.Reads.HasFlag(EntryParts.Element)
            ? $" ('{EntryReader.ElementName(change.Collection)}' stands for the element)"
            : "";

    private string DescribeCounted(ElementChange change)
    {
        var reader = ReaderOf(change);
        var ownTerms = EntryReader
            .WithoutSettings(path.State, _tally.Counted)
            .Terms.Where(term => reader.Explains(term.Symbol))
            .ToList();
        var verb =
            change.Kind == ChangeKind.Removed || (ownTerms.Count > 0 && ownTerms.TrueForAll(term => term.Factor < 0))
                ? "subtracted"
                : "added";
        var isForOthers = ownTerms.Count == 0 && (_tally.Update is null || Changes.Count > 1);

        // A new element under the same key adds the size of that key.
        var isForSuccessor = IsReplaced(change) && SignOf(_tally.Counted.Terms) > 0 && ownTerms.Count > 0;
        var amount = verb == "added" ? _tally.Counted : _tally.Counted.Times(-1);
        return isForOthers || isForSuccessor ? $"nothing is {verb} for it"
            : reader.FormulasFor(amount) is [var formula, ..] ? $"'{formula.Text}' is {verb}"
            : $"another amount is {verb}";
    }
}

/// <summary>A path on which a counter does not match its collections, or may not.</summary>
internal sealed record Mismatch(MismatchKind Kind, Site Site, PathNode Node, string Reason)
{
    public const string NoElement =
        "this amount matches no element that enters or leaves the collections which it measures";

    public Mismatch(MismatchKind kind, Site site, PathNode node, Reason doubt)
        : this(kind, site, node, doubt.Text) => Remedy = doubt.Remedy;

    /// <summary>The advice, if it is shown as a doubt.</summary>
    public Remedy Remedy { get; init; } = Remedy.ShareSize;

    /// <summary>If only the counter changes: 1 if it grows, and -1 if it shrinks.</summary>
    public int Sign { get; init; }

    /// <summary>It is a fault only if no caller does the rest, or knows more about the element.</summary>
    public bool DependsOnCallers { get; init; }

    /// <summary>Only the counter changes, by the sizes of what the object still holds. That may end the use of a trace.</summary>
    public bool IsFromContent { get; init; }

    /// <summary>The element, or a part of it, comes from the caller.</summary>
    public bool IsOfArgument { get; init; }

    /// <summary>Another element has taken the place of the one that is not subtracted.</summary>
    public bool IsReplacement { get; init; }

    /// <summary>What has happened to the collection at the site.</summary>
    public ChangeKind? Change { get; init; }

    /// <summary>The counter has changed too, by the wrong amount.</summary>
    public bool HasUpdate { get; init; }

    /// <summary>The change, if one more update of the counter would settle it.</summary>
    public ChangeKind? Uncounted => HasUpdate || IsReplacement ? null : Change;

    /// <summary>The counter is set to zero, and these collections may be empty. Null for any other mismatch.</summary>
    public List<Field>? EmptyAtReset { get; init; }

    /// <summary>The collections that are known to have elements at that point.</summary>
    public List<Field> FilledAtReset { get; init; } = [];

    /// <summary>The compiler's symbol for the member that was checked. The site may be in a helper of it.</summary>
    public object? Member { get; init; }

    /// <summary>The fault that an undecided path would be. It is only for explanations.</summary>
    public string? Suspicion { get; init; }

    /// <summary>The fault of an update that is known to be for an element.</summary>
    public Mismatch AsStray() =>
        this with
        {
            Kind = MismatchKind.Fault,
            Reason =
                Sign > 0 ? "a size is added, and no element enters" : "a size is subtracted, and no element leaves",
        };

    public Mismatch Undecided(Reason reason) =>
        this with
        {
            Kind = MismatchKind.Unclear,
            Reason = reason.Text,
            Remedy = reason.Remedy,
            Suspicion = Kind == MismatchKind.Fault ? Reason : Suspicion,
        };
}

internal enum MismatchKind
{
    Fault,

    /// <summary>It is a fault only if an <c>await</c> or a delegate call throws.</summary>
    OnException,

    /// <summary>This path is undecided.</summary>
    Unclear,

    /// <summary>The exploration has not finished.</summary>
    OutOfBudget,

    /// <summary>The counter changes, and no collection does. This path is undecided.</summary>
    OtherAmount,

    /// <summary>The size is not known, so the whole counter is undecided.</summary>
    Disagreement,

    /// <summary>A removal may leave its subtraction to this member, so the whole counter is undecided.</summary>
    InFlight,
}
