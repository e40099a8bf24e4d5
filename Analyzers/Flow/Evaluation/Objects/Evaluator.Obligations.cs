using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What reports and hand-overs do to the copies of a state, and what they show to be wrong.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Before that no path has to be searched for the last of several (<see cref="LastOut"/>).</summary>
    private bool _hasCountedAtomically;

    /// <summary>The copies that a value is, or holds.</summary>
    private List<CopyObject> CopiesIn(Value? value)
    {
        var found = new List<CopyObject>();
        var seen = new HashSet<int>();
        Collect(value);
        return found;

        void Collect(Value? part)
        {
            switch (part)
            {
                case ReferenceValue reference when seen.Add(reference.Id):
                    if (S.Object(reference.Id) is CopyObject copy && !IsPlainEntry(copy))
                        found.Add(copy);
                    else if (S.Object(reference.Id) is ContainerObject container)
                        container.AllItems.ToList().ForEach(Collect);
                    else if (S.Object(reference.Id) is InstanceObject { IsHolder: true } holder)
                        HeldBy(holder).ToList().ForEach(Collect);
                    break;

                case TermValue { Kind: TermKind.Node, Arguments: [ConstantValue, var element] }:
                    Collect(element);
                    break;
                // What only was computed from a copy, a size or a condition, does not hold it.
                case TermValue { Kind: TermKind.Tuple or TermKind.Task or TermKind.Several or TermKind.Slice or TermKind.Projection or TermKind.Entries } term:
                    foreach (var argument in term.Arguments)
                        Collect(argument);
                    break;
            }
        }
    }

    /// <summary>The copies in the value, as often as they are in it: <c>Report(batch, batch)</c> for <c>params</c>.</summary>
    private List<CopyObject> OccurrencesIn(Value? value)
    {
        var found = CopiesIn(value);
        if ((S.Object<ContainerObject>(value) is { IsExact: true } exact ? exact.AllItems : value is TermValue { Kind: TermKind.Tuple } tuple ? tuple.Arguments : null) is { } items)
            found.AddRange(items.Where(item => IsOneCopy(item) || S.Object<ContainerObject>(item) is { IsMany: false }).GroupBy(i => i).SelectMany(same => same.Skip(1)).SelectMany(CopiesIn));
        return found;
    }

    /// <summary>Reports a portion of every copy in the value.</summary>
    private void Report(Value? value, MemoryPortion portion, IOperation at, bool asNumber = false)
    {
        if (Value.This.Equals(value) && IsInDisposal())
            value = OwnedByThis(at);
        var isPart = IsPartView(value);
        if (isPart && Underlying(value!) is ReferenceValue whole && S.Object(whole.Id) is CopyObject { IsBorrowed: false })
        {
            foreach (var part in AmountValue.Split(portion))
                ReportPart(whole.Id, part, at, RangeOf(value!));
            return;
        }

        if (value is UnknownValue && _parameterOrigins.TryGetValue(value, out var parameter))
            NoteBorrowedReport(parameter, at);

        // Whoever takes a collection reports every element of it; of a part of it, some.
        if (isPart && S.Object<ContainerObject>(Underlying(value!)) is { IsExact: true } && !_choices.Either())
            return;
        var every = _everyElement;
        _everyElement |= !isPart && value is not null && S.Object<ContainerObject>(Underlying(value)) is not null;
        foreach (var copy in OccurrencesIn(value))
            ReportCopy(copy.Id, portion, at, asNumber);
        _everyElement = every;
    }

    private void ReportCopy(int id, MemoryPortion portion, IOperation at, bool asNumber)
    {
        ComeFirst(S, id);
        if (S.IsDead || S.Object(id) is not CopyObject copy)
            return;
        if (copy.IsBorrowed)
        {
            NoteBorrowedReport(copy.Site, at);
            NoteDischarged(copy, new ConstantValue((long)portion), at);
            return;
        }

        var record = Verdict.Of(copy.Site);
        NoteFinally(record, copy);
        if ((copy.Release & ReleaseStates.Released) != 0 && (copy.Release & (ReleaseStates.Open | ReleaseStates.Owned)) == 0)
            Verdict.Note(record.UsedAfterRelease, Where(at, copy.Site), S.Path, portion, string.Empty);
        if (!asNumber)
            NoteMeanwhile(copy);
        var twice = AmountValue.Split(portion)
            .Where(p => ((copy[p] & (PortionStates.AnyReport | PortionStates.Moved)) != 0 || IsPartReported(p)) && !copy.IsImprecise && !IsAnother(p))
            .Aggregate(MemoryPortion.None, (all, p) => all | p);
        record.Reported |= portion & ~twice;

        // Of one that was found to be empty the numbers were zero; the copy itself is reported once at most all the same.
        if (twice != MemoryPortion.None && (((copy.Dangling | copy.NonDangling) & (PortionStates.Reported | PortionStates.Moved)) != 0 || Assumptions.Bounds(S, SizeOf(new ReferenceValue(id))!).Maximum > 0))
            Verdict.Note(record.ReportedTwice, Where(at, copy.Site), S.Path, twice, string.Empty);
        if (AmountValue.Split(portion).Any(p => (copy[p] & PortionStates.Owned) != 0))
            copy = copy with { ReportedInPlace = NoteInPlace(copy, at.Syntax.GetLocation(), portion) };
        var outcome = asNumber ? PortionStates.ReportedAsNumber : PortionStates.Reported;
        if (asNumber && copy.Site.HasReleaseHalf && !copy.IsMany && at is IInvocationOperation { TargetMethod.ContainingType: { } trace } && Contracts.TakesBack(trace, copy.Site.Type))
            copy = copy with { IsDueAsNumber = true };

        if (asNumber)
            copy = copy with { ReportedVersion = copy.Version };

        // One of many: the others still wait.
        var rest = copy.IsMany && !_everyElement ? PortionStates.Pending | PortionStates.Owned : PortionStates.None;
        S.Put(copy.With(portion, s => s == PortionStates.None ? s : (s & rest) | (s & (PortionStates.AnyReport | PortionStates.Moved)) | outcome));
        if (copy.Whole != 0 && S.Object(copy.Whole) is CopyObject whole)
        {
            var wholeRecord = Verdict.Of(whole.Site);
            wholeRecord.Reported |= portion;
            if (AmountValue.Split(portion).Any(p => (whole[p] & PortionStates.AnyReport) != 0 && !whole.IsImprecise))
                Verdict.Note(wholeRecord.ReportedTwice, Where(at, whole.Site), S.Path, portion, string.Empty);

            // An entry of a page is one of the copy as well.
            var seen = new HashSet<int>();
            for (CopyObject? around = whole; around is not null && seen.Add(around.Id); around = around.Whole == 0 ? null : S.Object(around.Whole) as CopyObject)
                S.Put(around with { IsPartlyReported = true });
        }

        // Some of its entries were reported before, `cold.Add(old); trace.Report(batch);`, and not just now the last of them.
        bool IsPartReported(MemoryPortion p) => copy is { IsPartlyReported: true, IsMany: false } && copy.Counted.Any(c => c.Portion == p) && !copy.Counted.Any(c => c.Portion == p && c.Range.IsWhole);

        // Of many that are known by one name, node after node of a list, it may be one that still waits.
        bool IsAnother(MemoryPortion p) => copy.IsMany && !_everyElement && (copy[p] & PortionStates.Pending) != 0;
    }

    /// <summary>Reports the bytes of some of a copy's entries.</summary>
    private void ReportPart(int id, MemoryPortion portion, IOperation at, SliceRange? range)
    {
        if (S.Object(id) is not CopyObject copy || copy.IsBorrowed)
            return;
        var record = Verdict.Of(copy.Site);
        record.Reported |= portion;
        record.AnyShare = true;
        NoteFinally(record, copy);
        if ((copy[portion] & PortionStates.AnyReport) != 0 && !copy.IsMany && !copy.IsImprecise)
            Verdict.Note(record.ReportedTwice, Where(at, copy.Site), S.Path, portion, string.Empty);
        else if (range is not null && copy is { IsMany: false, IsImprecise: false } && copy.Counted.Contains(new CountedRange(portion, range.Value)) && !Loops.IsInLoop(at.Syntax))
            Verdict.Note(record.ReportedTwice, Where(at, copy.Site), S.Path, portion, string.Empty);
        S.Put(copy with { IsPartlyReported = true });
        if (range is null || !Count(id, portion, range))
            return;

        // A number that counts a summary counts every copy that it stands for.
        var every = _everyElement;
        _everyElement = true;
        ReportCopy(id, portion, at, asNumber: true);
        _everyElement = every;
    }

    private void ReportCopyQuietly(int id, MemoryPortion portion)
    {
        if (S.Object(id) is CopyObject copy && !copy.IsBorrowed)
            S.Put(copy.With(portion, s => (s & ~(PortionStates.Pending | PortionStates.Owned)) | PortionStates.ReportedAsNumber));
    }

    private void NoteBorrowedReport(AcquisitionSite site, IOperation at)
    {
        if (site.Symbol is IParameterSymbol parameter)
            NoteBorrowedReport(parameter, at);
    }

    private void NoteBorrowedReport(IParameterSymbol parameter, IOperation at)
    {
        // What an initialiser reports, `bool _ok = trace.TryReport(batch);`, its type's primary constructor was passed.
        if (S.IsDead || !(Frame.Root.Method is { } method ? ExtensionBlocks.PassedTo(method).Contains(parameter, SymbolEqualityComparer.Default) : parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor }))
            return;
        if (!Verdict.UnmentionedReports.ContainsKey(parameter))
            Verdict.UnmentionedReports[parameter] = new Event(Where(at, null), S.Path, MemoryPortion.All, string.Empty);
    }

    /// <summary>Moves what is left of the obligation to somebody else.</summary>
    private void Move(Value? value, MemoryPortion portion, Location at, bool movesRelease = true, OwnedPlace? place = null)
    {
        if (S.IsDead)
            return;
        var isPart = IsPartView(value);
        if (isPart && S.Object<ContainerObject>(Underlying(value!)) is { IsExact: true } && !_choices.Either())
            return;
        if (place is not null)
            SetOwnerOfHolders(value, place);
        foreach (var found in OccurrencesIn(value))
        {
            ComeFirst(S, found.Id);
            if (found.IsBorrowed || S.Object(found.Id) is not CopyObject copy)
                continue;
            if (isPart && Underlying(value!).Equals(new ReferenceValue(copy.Id)))
            {
                S.Put(copy with { IsPartlyReported = true });
                continue;
            }

            var record = Verdict.Of(copy.Site);
            if (place is null)
                record.AnyMove |= portion != MemoryPortion.None;
            else
                record.AnyStore |= portion != MemoryPortion.None;
            NoteFinally(record, copy);
            var portions = AmountValue.Split(portion).ToArray();
            if (portions.Length > 0 && !copy.IsImprecise &&
                portions.All(p => (copy[p] & (PortionStates.AnyReport | PortionStates.Moved)) != 0 && (copy[p] & PortionStates.Pending) == 0))
            {
                Verdict.Note(record.ReportedTwice, Where(at, copy.Site), S.Path, portion, string.Empty);
            }
            else if (movesRelease && copy.Release == ReleaseStates.Moved && copy.Site.HasReleaseHalf && !copy.IsImprecise)
            {
                Verdict.Note(record.ReleasedTwice, Where(at, copy.Site), S.Path, MemoryPortion.All, string.Empty);
            }

            if (portions.Any(p => (copy[p] & PortionStates.Owned) != 0) || (portions.Length == 0 && place is not null && (copy.Release & ReleaseStates.Owned) != 0))
            {
                var second = NoteInPlace(copy, at, portion);
                copy = place is null ? copy with { ReportedInPlace = second } : copy with { StoredAgain = second };
            }
            else if (portions.Length == 0 && movesRelease && (value is ReferenceValue or TermValue { Kind: TermKind.Tuple } || (value is TermValue { Kind: TermKind.Task } task && S.Object<CopyObject>(task[0]) is not null)) && (copy.Release & ReleaseStates.Owned) != 0)
            {
                copy = copy with { ReleasedInPlace = NoteInPlace(copy, at, MemoryPortion.All) };
            }

            var target = place is null ? PortionStates.Moved : PortionStates.Owned;
            copy = copy.With(portion, s => (s & (PortionStates.Pending | PortionStates.Owned)) != 0
                ? (s & ~(PortionStates.Pending | PortionStates.Owned)) | target | (isPart && copy.IsMany ? s & PortionStates.Pending : PortionStates.None)
                : s);
            if (movesRelease && !isPart && (copy.Release & ReleaseStates.Released) != 0 && (copy.Release & (ReleaseStates.Open | ReleaseStates.Owned)) == 0 && copy is { IsImprecise: false, Site.HasReleaseHalf: true })
                Verdict.Note(record.UsedAfterRelease, Where(at, copy.Site), S.Path, portion, string.Empty);
            if (movesRelease)
            {
                copy = copy with
                {
                    Release = (copy.Release & ~(ReleaseStates.Open | ReleaseStates.Owned)) |
                              (place is null ? ReleaseStates.Moved : ReleaseStates.Owned),
                };
            }

            S.Put(copy);
        }
    }

    /// <summary>Takes copies out of the field or collection that owned them: the duty is here again.</summary>
    private void Unown(Value? value, IOperation at) => Unown(value, at.Syntax.GetLocation());

    private void Unown(Value? value, Location at)
    {
        if (value is not ReferenceValue whole || OwnedStill(whole.Id) is null)
        {
            if (S.Object<ContainerObject>(value) is { Owner: not null } taken)
                S.Put(taken with { Owner = null });
            SetOwnerOfHolders(value, place: null);
        }

        foreach (var copy in CopiesIn(value))
        {
            var kept = copy.Site.Kind == SiteKind.Borrowed ? null : OwnedStill(copy.Id);
            if (kept == MemoryPortion.All || (kept is not null && copy.Site.Portion == kept))
                continue;

            // What was reported in a place that it has left is reported by no other, which does not own that portion.
            var open = kept is { } others && copy.ReportedInPlace is { } reported && Verdict.InPlace.TryGetValue(reported, out var report) && (report.Portion & others) == 0 ? copy with { ReportedInPlace = null } : copy;
            foreach (var portion in AmountValue.Split(MemoryPortion.All & ~(kept ?? MemoryPortion.None)))
            {
                if ((open[portion] & PortionStates.Owned) != 0)
                    open = open.With(portion, s => (s & ~PortionStates.Owned) | PortionStates.Pending);
            }

            if (kept is null && (open.Release & ReleaseStates.Owned) != 0)
                open = open with { Release = (open.Release & ~ReleaseStates.Owned) | ReleaseStates.Open };
            if (!ReferenceEquals(open, copy))
                S.Put(open with { TakenAt = at });
            if (copy.HasReport || ((copy.Dangling | copy.NonDangling) & PortionStates.Moved) != 0)
                Verdict.Of(copy.Site).DischargedWhereTaken.Add(at);
        }
    }

    /// <summary>The portions that other owned fields or collections own, to which the copy was passed on; null where none holds it.</summary>
    private MemoryPortion? OwnedStill(int id)
    {
        return S.Variables.Where(v => v.Key is { IsMember: true, Member: ISymbol member } && Contracts.For(member).Owns is not null && Holds(v.Value, []))
            .Aggregate((MemoryPortion?)null, (all, v) => (all ?? MemoryPortion.None) | Contracts.For((ISymbol)v.Key.Member!).Owns!.Value.Portion);

        bool Holds(Value item, HashSet<Value> seen) => item switch
        {
            ReferenceValue held when held.Id == id => true,
            ReferenceValue when S.Object<InstanceObject>(item) is { IsHolder: true } holder => seen.Add(item) && HeldBy(holder).Any(part => Holds(part, seen)),
            ReferenceValue when S.Object<ContainerObject>(item) is { } container => seen.Add(item) && container.AllItems.Any(part => Holds(part, seen)),
            _ => item is TermValue { Kind: TermKind.Tuple } tuple && tuple.Arguments.Any(part => Holds(part, seen)),
        };
    }

    /// <summary>The changed size makes numbers that were read before stale.</summary>
    private void Change(Value? value)
    {
        if (value is TermValue { Kind: TermKind.Slice } slice && !IsPartView(slice) && slice.Data is not SliceKind.Whole)
            value = Underlying(slice);
        // Who changes a collection or a record changes the copies in it.
        if (S.Object<CopyObject>(value) is null)
        {
            foreach (var held in CopiesIn(value).ToArray())
                Change(new ReferenceValue(held.Id));
        }
        else if (value is ReferenceValue reference && S.Object(reference.Id) is CopyObject copy)
        {
            // What was found to be empty may have bytes from here on.
            if (copy is { IsBorrowed: false, Whole: 0, Site.Kind: not SiteKind.OwnedField } && copy.Release != ReleaseStates.None)
                copy = copy.With(copy.Site.Portion, states => states == PortionStates.None ? PortionStates.Pending : states);
            S.Put(copy with { Version = System.Math.Min(copy.Version + 1, 3) });
            S.Forget(key => Recency.Mentions(key, copy.Id));
            S.Rewrite(known => known is TermValue { Kind: TermKind.Size } size && size[0].Equals(value) ? new UnknownValue(Ids.Of(null, known, "before")) : null);
            if (copy.Whole != 0 && S.Object(copy.Whole) is CopyObject { Whole: 0 } whole)
                S.Put(whole with { Version = System.Math.Min(whole.Version + 1, 3) });
            S.Rewrite(known => known is TermValue { Kind: TermKind.Projection, Data: Written } sizes && IsOver(sizes) ? new TermValue(sizes.Kind, Outdated, sizes.Arguments) : null);

            bool IsOver(Value sizes) => Underlying(sizes) is var all && (all.Equals(value) || S.Object<ContainerObject>(all) is { } copies && copies.AllItems.Contains(value));
        }
    }

    /// <summary>What private code does wrong with a copy it was passed shows at the call that passed it.</summary>
    private Place Where(IOperation at, AcquisitionSite? site) => Where(at.Syntax.GetLocation(), site);

    private Place Where(Location location, AcquisitionSite? site, Frame? from = null)
    {
        Location? own = null;
        var inner = ImmutableArray<Location>.Empty;
        for (var frame = from ?? Frame; frame.Caller is not null && !ReferenceEquals(frame, site?.Frame); frame = frame.Caller)
        {
            if (frame.Method!.MethodKind is MethodKind.LambdaMethod or MethodKind.LocalFunction)
                continue;

            // A lambda that private code keeps and runs later is told by what it does, not by the call that runs it.
            if (own is null && (site?.Frame ?? Frame.Root).Holds(location))
                own = location;
            inner = inner.Insert(0, location);
            location = frame.Call!.Syntax.GetLocation();
        }

        return own is null || location.SourceSpan.Contains(own.SourceSpan) ? new Place(location, inner) : own;
    }

    private void NoteFinally(SiteRecord record, CopyObject copy)
    {
        record.IsDischargedHere = true;
        record.IsLeftToLast |= _hasCountedAtomically && LastOut.IsLeftTo(S.Path, copy.Site);
        if (_finallies.IsEmpty)
            return;
        var isOneOfMany = !copy.IsMany &&
            (S.Objects.Values.OfType<IterationObject>().Any(i => i.Current is { } current && CopiesIn(current).Any(c => c.Id == copy.Id)) || (copy.Site.IsElement && S.Copies.Any(other => other.IsMany && other.Site == copy.Site)));
        foreach (var (frame, region) in _finallies)
            (isOneOfMany && !frame.Body.Repeats(region) ? record.FinalliesOfOne : record.Finallies).Add(region);
    }

    /// <summary>The copies, but borrowed ones, that a number was computed from.</summary>
    private ImmutableArray<Value> OwnCopiesOf(Value number) =>
        MentionedCopies(number).Where(id => S.Object(id) is CopyObject { IsBorrowed: false }).Select(id => (Value)new ReferenceValue(id)).ToImmutableArray();

    private static IEnumerable<int> MentionedCopies(Value value)
    {
        var ids = new HashSet<int>();
        value.Visit(part =>
        {
            if (part is ReferenceValue reference)
                ids.Add(reference.Id);
            else if (part is AmountValue amount)
                ids.UnionWith(amount.Terms.Select(t => t.Copy));
        });
        return ids;
    }

    /// <summary>
    /// What a call goes through to its end, as calls of itself do with a collection, is owed no more, unless it never is reported anywhere; which of it was
    /// reported where is not told.
    /// </summary>
    private void Settle(Value collection)
    {
        foreach (var copy in CopiesBehind(collection).Where(copy => copy.IsPending))
        {
            var blurred = copy with { IsImprecise = true };
            Judge(S, blurred, null, null);
            S.Put(blurred.With(MemoryPortion.All, states => (states & PortionStates.Pending) != 0 ? PortionStates.Moved : states));
        }
    }
}
