using System;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What may have happened to one portion of a copy. A single flag on a single path; several where paths or elements were joined.
/// Join is union, so the order is set inclusion.
/// </summary>
[Flags]
internal enum PortionStates : byte
{
    None = 0,

    /// <summary>Still to be reported: <c>var batch = cache.Take();</c></summary>
    Pending = 1,

    /// <summary>Reported through the copy: <c>trace.Report(batch);</c></summary>
    Reported = 2,

    /// <summary>Reported as a number: <c>trace.Add(batch.TotalBytes);</c></summary>
    ReportedAsNumber = 4,

    /// <summary>Somebody else's duty: <c>sink.Own(batch);</c> or <c>return batch;</c></summary>
    Moved = 8,

    /// <summary>The duty of the field or collection that holds it; pending again when it is taken out: <c>_batch = batch;</c></summary>
    Owned = 16,

    AnyReport = Reported | ReportedAsNumber,
}

/// <summary>What may have happened to the release of a copy. Join is union.</summary>
[Flags]
internal enum ReleaseStates : byte
{
    None = 0,

    /// <summary>Not released: <c>trace.Report(lease);</c> went before, or nothing at all.</summary>
    Open = 1,

    /// <summary><c>lease.Dispose();</c></summary>
    Released = 2,

    /// <summary>Somebody else's duty: <c>sink.Own(lease);</c></summary>
    Moved = 4,

    /// <summary>The dangling portion was given back as a number: <c>trace.Subtract(lease.DanglingBytes);</c></summary>
    DanglingAsNumber = 8,

    /// <summary>The duty of the field or collection that holds it.</summary>
    Owned = 16,

    /// <summary>The non-dangling portion was given back as a number: <c>trace.Subtract(lease.NonDanglingBytes);</c></summary>
    NonDanglingAsNumber = 32,

    /// <summary>All was given back as a number: <c>trace.Subtract(lease.TotalBytes);</c></summary>
    AsNumber = DanglingAsNumber | NonDanglingAsNumber,
}

/// <summary>An object of the state. <see cref="IsMany"/>: stands for any number of run-time objects.</summary>
internal abstract record AbstractObject(int Id, bool IsMany, bool IsNotNull);

/// <summary>A copy, or a value that was only borrowed.</summary>
/// <param name="Site">Where it came from.</param>
/// <param name="Dangling">What happened to the dangling portion.</param>
/// <param name="NonDangling">What happened to the non-dangling portion.</param>
/// <param name="Release">What happened to the release.</param>
/// <param name="Version">Counts changes of its size; sizes read at an earlier version are stale.</param>
/// <param name="IsPartlyReported">Bytes of some of its entries were reported: <c>foreach (…) if (…) trace.Add(entry.Size);</c> Of an element: the sum of others beside it.</param>
/// <param name="IsInTask">Not here yet: the result of a task that was not awaited.</param>
/// <param name="Whole">For one entry of a copy: the copy's id; else 0.</param>
/// <param name="ReportedInPlace">Where it was reported while an owned field or collection held it.</param>
/// <param name="ReleasedInPlace">Where it was released while an owned field or collection held it.</param>
/// <param name="StoredAgain">Where it was stored in an owned field or collection while another held it.</param>
/// <param name="TakenAt">Where it was taken out of the field or collection that owned it.</param>
/// <param name="Range">For one entry of a copy: where it stands, if that is known.</param>
/// <param name="Counted">Ranges of its entries that were reported as numbers, or are empty.</param>
/// <param name="IsCounted">Its bytes went into a sum, which may be reported or not.</param>
/// <param name="RepeatOf">It stands for the second time that a collection has another copy, whose id this is: <c>pages.Concat(pages)</c>. Else 0.</param>
/// <param name="IsDueAsNumber">Reported as a number to somebody who also takes such copies, and takes numbers back: releasing the copy gives nothing back.</param>
/// <param name="Shares">Amounts computed from its bytes that were reported, and may be shares that add up to them.</param>
/// <param name="IsBeforeItsTurn">An exception has ended a loop that was still to come to it.</param>
/// <param name="ReportedVersion">The version whose size was reported as a number.</param>
/// <param name="IsImprecise">Paths that differ were joined; only what holds for all of them may be said.</param>
internal sealed record CopyObject(
    int Id,
    bool IsMany,
    bool IsNotNull,
    AcquisitionSite Site,
    PortionStates Dangling,
    PortionStates NonDangling,
    ReleaseStates Release,
    int Version = 0,
    bool IsPartlyReported = false,
    bool IsInTask = false,
    int Whole = 0,
    bool IsImprecise = false,
    Location? ReportedInPlace = null,
    Location? ReleasedInPlace = null,
    Location? StoredAgain = null,
    Location? TakenAt = null,
    SliceRange? Range = null,
    EquatableArray<CountedRange> Counted = default,
    bool IsCounted = false,
    bool IsDueAsNumber = false,
    int RepeatOf = 0,
    EquatableArray<ReportedShare> Shares = default,
    bool IsBeforeItsTurn = false,
    int ReportedVersion = 0) : AbstractObject(Id, IsMany, IsNotNull)
{
    private const int MaximumCounted = 8;

    public bool IsBorrowed => Site.IsBorrowed;

    public PortionStates this[MemoryPortion portion] => portion == MemoryPortion.Dangling ? Dangling : NonDangling;

    /// <summary>Nothing of it is left to do, here or for an owner.</summary>
    public bool IsDischarged => ((Dangling | NonDangling) & (PortionStates.Owned | PortionStates.Pending)) == 0 &&
                                (!Site.HasReleaseHalf || (Release & (ReleaseStates.Owned | ReleaseStates.Open)) == 0 || ReleasedAsReported);

    public bool IsPending => ((Dangling | NonDangling) & PortionStates.Pending) != 0;

    /// <summary>Some portion is the duty of the field or collection that holds it.</summary>
    public bool IsOwned => ((Dangling | NonDangling) & PortionStates.Owned) != 0;

    public bool HasReport => ((Dangling | NonDangling) & PortionStates.AnyReport) != 0;

    /// <summary>It stands for another copy once more, and has not been reported as that.</summary>
    public bool IsUnreportedRepeat => RepeatOf != 0 && !HasReport;

    /// <summary>Something was done to it that whoever owns it does as well.</summary>
    public bool IsDoneInPlace => ReportedInPlace is not null || ReleasedInPlace is not null || StoredAgain is not null;

    /// <summary>A summary of no copies at all: nothing was done to it, and nothing is left to do.</summary>
    public bool StandsForNone => this is { IsMany: true, IsBorrowed: false, Dangling: PortionStates.None, NonDangling: PortionStates.None, Release: ReleaseStates.None };

    public CopyObject StandingForNone() => this with { Dangling = PortionStates.None, NonDangling = PortionStates.None, Release = ReleaseStates.None, IsPartlyReported = false };

    /// <summary>A range of its entries that was reported, or is empty, with those before it.</summary>
    /// <param name="isComplete">Together they are all of its entries, in each of the portions.</param>
    public CopyObject WithCounted(MemoryPortion portions, SliceRange range, out bool isComplete)
    {
        var all = new System.Collections.Generic.List<CountedRange>();
        isComplete = true;
        foreach (var portion in AmountValue.Split(MemoryPortion.All))
        {
            var ranges = Counted.Where(c => c.Portion == portion).Select(c => c.Range);
            var joined = SliceRange.Coalesce((portion & portions) == 0 ? ranges : ranges.Append(range));
            isComplete &= (portion & portions) == 0 || joined.Any(r => r.IsWhole);
            all.AddRange(joined.Distinct().OrderBy(r => r.GetHashCode()).Take(MaximumCounted).Select(r => new CountedRange(portion, r)));
        }

        return this with { Counted = all.ToImmutableArray() };
    }

    /// <summary>Reported through the copy, which is to be released through the copy.</summary>
    public bool IsLeased => Site.HasReleaseHalf && ((Dangling | NonDangling) & PortionStates.Reported) != 0;

    /// <summary>Portions that may still have to be reported.</summary>
    public MemoryPortion Missing =>
        ((Dangling & PortionStates.Pending) != 0 ? MemoryPortion.Dangling : 0) |
        ((NonDangling & PortionStates.Pending) != 0 ? MemoryPortion.NonDangling : 0);

    /// <summary>The type has a release half, something was reported, and nobody has released it, or not in the way it was reported.</summary>
    public bool NeedsRelease =>
        !IsBorrowed && Site.HasReleaseHalf && HasReport && ((Release & ReleaseStates.Open) != 0 || IsStillCounted) && !ReleasedAsReported;

    /// <summary>Released as a copy, but reported, wholly or in one portion, as a number that has to be given back as one. Where a portion is missing, that is what is said.</summary>
    public bool IsStillCounted =>
        IsDueAsNumber && (Release & ReleaseStates.Released) != 0 && ((Dangling | NonDangling | PortionStates.ReportedAsNumber) == PortionStates.ReportedAsNumber ||
            (!IsPending && AmountValue.Split(MemoryPortion.All).Any(portion => this[portion] == PortionStates.ReportedAsNumber && !IsGivenBack(portion))));

    /// <summary>What was reported as a number, and nothing else was, has been given back as a number.</summary>
    public bool ReleasedAsReported =>
        ((Dangling | NonDangling) & PortionStates.Reported) == 0 && (Release & ReleaseStates.AsNumber) != 0 &&
        (IsGivenBack(MemoryPortion.Dangling) || (Dangling & PortionStates.ReportedAsNumber) == 0) &&
        (IsGivenBack(MemoryPortion.NonDangling) || (NonDangling & PortionStates.ReportedAsNumber) == 0);

    /// <summary>The one portion was given back as a number.</summary>
    public bool IsGivenBack(MemoryPortion portion) =>
        (Release & (portion == MemoryPortion.Dangling ? ReleaseStates.DanglingAsNumber : ReleaseStates.NonDanglingAsNumber)) != 0;

    /// <summary>Nobody takes it out of the field or collection that holds it: what is left to do there is somebody else's duty.</summary>
    public CopyObject LeftToOwner() => With(MemoryPortion.All, s => (s & PortionStates.Owned) != 0 ? (s & ~PortionStates.Owned) | PortionStates.Moved : s) with
    {
        Release = (Release & ReleaseStates.Owned) != 0 ? (Release & ~ReleaseStates.Owned) | ReleaseStates.Moved : Release,
    };

    public CopyObject With(MemoryPortion portion, Func<PortionStates, PortionStates> change) => this with
    {
        Dangling = (portion & MemoryPortion.Dangling) != 0 ? change(Dangling) : Dangling,
        NonDangling = (portion & MemoryPortion.NonDangling) != 0 ? change(NonDangling) : NonDangling,
    };
}

/// <summary>
/// A collection, array, channel, <c>Lazy</c> or the like that holds values. <see cref="IsExact"/>: the items are all there is, in
/// order, each one object; else they are the values that it may hold.
/// </summary>
/// <param name="Items">Held values, without those in <paramref name="Keyed"/>.</param>
/// <param name="IsExact">All items are known, in order.</param>
/// <param name="Keyed">Elements stored under a known key or index.</param>
/// <param name="IsEmpty">Known to be empty, known not to be, or neither.</param>
/// <param name="Version">Counts changes of its contents.</param>
/// <param name="Acquires">A lazy marked sequence: each enumeration makes copies.</param>
/// <param name="Absent">Keys known to have no element.</param>
/// <param name="Length">An array's length, where it is not known as a number.</param>
/// <param name="Segments">Where it was sliced: its items in order of their positions; none where it was not.</param>
/// <param name="Halves">Where it was filtered: the items that a predicate, in place of the end, lets through.</param>
/// <param name="Filled">How many elements of an array were stored one after the other; beyond them it holds nothing, or what it held before it was filled again.</param>
/// <param name="Beyond">What an array that is filled again from its start held before.</param>
/// <param name="Count">How many elements a list or dictionary has, where code counts along: <c>for (var i = 0; i &lt; count; i++) pages.Add(…);</c></param>
/// <param name="KeysFrom">The sequence whose elements gave the dictionary its keys, as far as a loop over it has come, and what of an element the key is.</param>
/// <param name="RefusesNothing">An unbounded channel that is not completed: what is written is in it.</param>
/// <param name="Owner">The owned field that holds the collection: what is added becomes that field's duty.</param>
/// <param name="IsTally">A collection of a few numbers that begin with constants.</param>
internal sealed record ContainerObject(
    int Id,
    bool IsMany,
    bool IsNotNull,
    EquatableArray<Value> Items,
    bool IsExact,
    EquatableArray<KeyedItem> Keyed,
    bool? IsEmpty,
    int Version = 0,
    LazyAcquisition? Acquires = null,
    OwnedPlace? Owner = null,
    EquatableArray<Value> Absent = default,
    Value? Length = null,
    EquatableArray<Segment> Segments = default,
    EquatableArray<Segment> Halves = default,
    Value? Filled = null,
    EquatableArray<Value> Beyond = default,
    Value? Count = null,
    Value? KeysFrom = null,
    bool RefusesNothing = false,
    bool IsTally = false) : AbstractObject(Id, IsMany, IsNotNull)
{
    /// <summary>Each of its numbers stands in a place that the code names, <c>perKind[0] += entry.Size;</c>, and is a sum of its own as a variable is.</summary>
    public bool IsTallied => IsTally && (Keyed.Length == 0 ? IsExact : Items.Length == 0 && Keyed.All(k => k.Key is ConstantValue)) && Present.All(i => i is AmountValue || Assumptions.IsPlain(i));

    /// <summary>A list or dictionary of what was read from copies, or has nothing to do with them: <c>hashes.Add(chunk.Hash)</c>.</summary>
    public bool HoldsOnlyData =>
        this is { Acquires: null, Owner: null, Length: null, Filled: null } && Present.All(IsData) && Keyed.All(k => IsData(k.Key));

    /// <summary>Many elements that are there, of which at most the latest is known by its place, <c>pages[^1]</c>: any condition parts them.</summary>
    public bool IsSummarized => this is { Acquires: null, IsExact: false } && Keyed.All(k => k.Key is not ConstantValue);

    /// <summary>What is in the collection: in an array that is filled again, up to where it is filled.</summary>
    public System.Collections.Generic.IEnumerable<Value> Present => Keyed.Length == 0 ? Items : Items.Concat(Keyed.Select(k => k.Item));

    public System.Collections.Generic.IEnumerable<Value> AllItems => Beyond.Length == 0 ? Present : Present.Concat(Beyond);

    /// <summary>The array as a whole again, wherever it is filled to.</summary>
    public ContainerObject Whole() => Beyond.Length == 0 ? this : this with { Items = Items.Concat(Beyond).Distinct().ToImmutableArray(), Beyond = default };

    /// <summary>The array is filled again from its start: what is in it is there until it is written over.</summary>
    public ContainerObject Restarted() =>
        this with { Filled = Value.Zero, Beyond = AllItems.Distinct().ToImmutableArray(), Items = EquatableArray<Value>.Empty, Keyed = EquatableArray<KeyedItem>.Empty, IsEmpty = null };

    /// <summary>Of the numbers only the sum is kept.</summary>
    public ContainerObject Totalled()
    {
        if (!Items.Where(Rows.IsNumber).Skip(1).Any())
            return this;
        var items = new System.Collections.Generic.List<Value>();
        foreach (var item in Items)
        {
            var alike = Rows.IsNumber(item) ? items.FindIndex(i => Rows.IsNumber(i) && Rows.AreAlike(i, item)) : -1;
            if (alike < 0)
                items.Add(item);
            else
                items[alike] = Rows.Plus(items[alike], item);
        }

        return this with { Items = items.ToImmutableArray() };
    }

    /// <summary>What stands under such a key is known, or that nothing does.</summary>
    public bool IsUnder(Func<Value, bool> isSuch) => Keyed.Any(k => isSuch(k.Key)) || Absent.Any(isSuch);

    /// <summary>Such keys tell nothing any more, neither of what is there nor of what is not.</summary>
    public ContainerObject WithoutKeys(Func<Value, bool> isSuch) => Anonymize(k => isSuch(k.Key)) with { Absent = Absent.Where(k => !isSuch(k)).ToImmutableArray() };

    private static bool IsData(Value value) => value is TermValue { IsMeasure: true } || Assumptions.IsPlain(value);

    /// <summary>Elements under keys that tell nothing of them any more are kept without a key; of equal data, <c>states[id] = "done"</c>, it is not known any more how many there are.</summary>
    public ContainerObject Anonymize(Func<KeyedItem, bool> isStale)
    {
        if (IsExact && !IsTally && Items.All(IsData) && !Keyed.Any(isStale))
            return this;
        var items = Items.Concat(Keyed.Where(isStale).Select(k => k.Item)).ToArray();
        return this with
        {
            Items = items.Distinct().ToImmutableArray(),
            IsExact = IsExact && (IsTally || !HasEqualData(items)),
            Keyed = Keyed.Where(k => !isStale(k)).ToImmutableArray(),
            IsTally = IsTally && !Keyed.Any(isStale),
        };
    }

    /// <summary>Data that is there several times over: what a loop adds again and again, <c>lines.Add(reader.ReadLine())</c>, differs in its latest rounds alone.</summary>
    public bool HasEqualData() => HasEqualData(Items);

    private static bool HasEqualData(System.Collections.Generic.IEnumerable<Value> items) => items.Where(item => item is not ConstantValue { IsNull: true } && IsData(item)).GroupBy(item => item).Any(equal => equal.Skip(1).Any());
}

internal readonly record struct KeyedItem(Value Key, Value Item);

/// <summary>The items up to a position; null for the end.</summary>
internal readonly record struct Segment(Value? End, EquatableArray<Value> Items);

/// <summary>One portion of some entries of a copy.</summary>
internal readonly record struct CountedRange(MemoryPortion Portion, SliceRange Range);

/// <summary>How a lazy sequence makes its elements.</summary>
internal sealed record LazyAcquisition(ITypeSymbol ElementType, PortionContract Contract, IOperation Call, string Origin, Frame Frame);

/// <summary>An owned field or property: what is stored in it is its owner's duty.</summary>
internal sealed record OwnedPlace(ISymbol Symbol, MemoryPortion Portion);

/// <summary>An object made here whose members are followed: <c>new Holder { Batch = batch }</c>.</summary>
/// <param name="IsHolder">An owned field holds it, or did, for the copies in its members: these go where it goes.</param>
/// <param name="Owner">The owned field that holds it now: what is stored in its members becomes that field's duty.</param>
internal sealed record InstanceObject(int Id, bool IsMany, bool IsNotNull, ITypeSymbol? Type, bool IsHolder = false, OwnedPlace? Owner = null) : AbstractObject(Id, IsMany, IsNotNull);

/// <summary>
/// One iteration over a collection or over a copy's entries. Elements are in three groups: those to come, the current one, and those
/// done; each group is a value of the same form. Advancing folds the current element into the done.
/// </summary>
/// <param name="Source">What is iterated.</param>
/// <param name="Position">In an exact collection: how many elements were entered.</param>
/// <param name="Current">The current element, null before the first and after the last.</param>
/// <param name="Group">What the current element was taken from.</param>
/// <param name="Done">Summaries of the elements already passed.</param>
/// <param name="ToCome">Summaries of the elements not yet entered; elements whose duties differ are kept apart.</param>
/// <param name="HasGroups">The elements were known when the iteration began.</param>
/// <param name="IsPart">Some elements are skipped: a start or step other than the first, a filter.</param>
/// <param name="HasPassed">At least one element was entered.</param>
/// <param name="IsFirst">The current element is the first that was entered; null where that is not known.</param>
/// <param name="HasNext">Whether an element comes after the current one, where the loop has asked.</param>
/// <param name="From">The loop's lowest index.</param>
/// <param name="Base">What the loop's index means elements of, where only a slice of it is iterated.</param>
/// <param name="To">Where the loop's index ends, if not at the last element.</param>
/// <param name="IsFromPast">The loop's index counts down and is one past the element that comes next.</param>
/// <param name="IsDown">The loop's index counts down: what is removed under it moves only elements that are done.</param>
/// <param name="Resume">Where a private iterator goes on: 0 at its start, else after that yield, -1 nowhere; null where no iterator is run step by step.</param>
/// <param name="Width">The elements are pages of the base, and the index goes from the start of one to that of the next: so far.</param>
/// <param name="Beside">The iteration that it keeps pace with: both collections are taken from by one index.</param>
/// <param name="Copies">The iteration over the copies whose entries it goes through one after the other; its base is what is iterated.</param>
/// <param name="Gathered">Other collections into which every entry so far was put.</param>
/// <param name="Scattered">Some entry so far was put into none of them, or into several.</param>
/// <param name="IsAhead">The current element was asked for, and is still to be taken out of the queue.</param>
/// <param name="Coverage">Which numbers, reports and collections have the entries so far; null before the first.</param>
/// <param name="HasKept">Some entry so far was put into a collection, and not counted.</param>
internal sealed record IterationObject(
    int Id,
    Value Source,
    int Position = 0,
    Value? Current = null,
    Value? Group = null,
    EquatableArray<Value> Done = default,
    EquatableArray<Value> ToCome = default,
    bool HasGroups = false,
    bool IsPart = false,
    bool HasPassed = false,
    bool? IsFirst = null,
    bool? HasNext = null,
    Value? From = null,
    Coverage? Coverage = null,
    Value? Base = null,
    Value? To = null,
    bool IsFromPast = false,
    bool IsDown = false,
    int? Resume = null,
    Value? Width = null,
    int Beside = 0,
    int Copies = 0,
    EquatableArray<int> Gathered = default,
    bool Scattered = false,
    bool IsAhead = false,
    bool HasKept = false) : AbstractObject(Id, false, true)
{
    /// <summary>Some entry so far was not counted exactly once, over all the numbers and reports that divide them; nor was it kept in one collection instead.</summary>
    public bool Uncovered => Coverage is { IsUnequal: true };
}
