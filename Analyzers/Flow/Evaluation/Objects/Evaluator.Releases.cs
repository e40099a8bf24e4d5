using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What releases do to the copies of a state, and who reads them after that.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Releases every copy in the value.</summary>
    private void Release(Value? value, IOperation at)
    {
        if (S.IsDead)
            return;

        // Whoever takes a collection releases every element of it.
        var isEvery = _everyElement || (!IsPartView(value) && value is not null && S.Object<ContainerObject>(Underlying(value)) is not null);
        foreach (var copy in OccurrencesIn(value).Select(found => (CopyObject)S.Object(found.Id)!))
        {
            if (copy.IsBorrowed)
            {
                NoteDischarged(copy, s_released, at);
                continue;
            }

            var record = Verdict.Of(copy.Site);
            record.AnyRelease = true;
            NoteFinally(record, copy);
            // Of many it may be one that still waits.
            var isAnother = copy.IsMany && !isEvery && (copy.Release & ReleaseStates.Open) != 0;
            if ((copy.Release & (ReleaseStates.Released | ReleaseStates.Moved)) != 0 && !copy.IsImprecise && !isAnother)
                Verdict.Note(record.ReleasedTwice, Where(at, copy.Site), S.Path, MemoryPortion.All, string.Empty);
            else if (!at.IsImplicit && !copy.HasReport && copy.IsPending && !copy.IsImprecise)
                Verdict.Note(record.ReleasedUnreported, Where(at, copy.Site), S.Path, copy.Missing, string.Empty);
            var rest = copy.IsMany && !isEvery ? copy.Release & ReleaseStates.Open : ReleaseStates.None;
            var inPlace = (copy.Release & ReleaseStates.Owned) != 0 ? NoteInPlace(copy, at.Syntax.GetLocation(), MemoryPortion.All) : copy.ReleasedInPlace;
            S.Put(copy with { ReleasedInPlace = inPlace, Release = rest | (copy.Release & ReleaseStates.AsNumber) | ReleaseStates.Released });
        }
    }

    /// <summary>Gives back, as a number, what was reported as a number.</summary>
    private void ReleaseAmount(Value value, IOperation at)
    {
        if (S.IsDead)
            return;
        NoteAdjustment(value);
        if (value is not AmountValue amount)
        {
            // Of a copy with a release half it is said that it is not released.
            foreach (var counted in MentionedCopies(value).Select(S.Object).OfType<CopyObject>().Where(copy => IsCountedAsNumber(copy) && !copy.Site.HasReleaseHalf && value.Equals(SizeOf(new ReferenceValue(copy.Id)))))
                WrongAmount(counted.Site, at, counted.Site.Portion, "its bytes were reported, and a count is given back");
            return;
        }

        var argument = at as IArgumentOperation;
        var call = argument?.Parent ?? at;
        foreach (var group in amount.Terms.GroupBy(t => t.Copy).ToArray())
        {
            if (S.Object(group.Key) is not CopyObject copy || copy.IsBorrowed)
                continue;
            var record = Verdict.Of(copy.Site);
            record.AnyRelease = true;
            NoteFinally(record, copy);
            var portions = group.Select(t => t.Portion).Distinct().ToArray();
            if (copy.Whole != 0)
                portions = [.. portions.Where(p => (copy[p] & PortionStates.ReportedAsNumber) != 0)];
            else if ((portions.Any(copy.IsGivenBack) || (group.Any(t => t.Factor > 1) && IsCountedAsNumber(copy) && !copy.Site.IsElement)) && !copy.IsImprecise && group.All(t => !t.IsPart && t.Version == 0))
                Verdict.Note(record.ReleasedTwice, Where(call, copy.Site), S.Path, MemoryPortion.All, string.Empty);
            else if (portions.Any(p => copy[p] != PortionStates.None && (copy[p] & (PortionStates.ReportedAsNumber | PortionStates.Owned | PortionStates.Moved)) == 0) && !copy.IsImprecise &&
                     !(copy.IsPartlyReported && group.All(t => t.IsPart)))
            {
                Verdict.Note(record.ReleasedUnreported, Where(call, copy.Site), S.Path, copy.Missing, string.Empty);
                if (!copy.Site.HasReleaseHalf)
                    Verdict.Note(record.SubtractedForAdded, Where(argument?.Value ?? at, copy.Site), S.Path, copy.Missing, "it is subtracted");
            }

            // What a change has taken off, `old - batch.TotalBytes`, leaves the new size reported.
            if (IsCountedAsNumber(copy) && (amount.IsWrong || amount.Terms.All(t => t.Factor < 0)) && group.All(t => !t.IsPart) && record.WrongAmounts.Count == 0)
                Verdict.Note(record.GivenBackChanged, WhereWritten(at, copy.Site), S.Path, copy.Site.Portion, "its bytes were reported, and another number is given back");
            else if (group.Any(t => t.Factor < 0))
                copy = copy with { ReportedVersion = copy.Version };
            else if (IsCountedAsNumber(copy) && group.All(t => !t.IsPart && t.Version > copy.ReportedVersion))
                Verdict.Note(record.GivenBackChanged, WhereWritten(at, copy.Site), S.Path, copy.Site.Portion, "the copy changed after its size was reported, and another size is given back");

            var given = portions.Aggregate(ReleaseStates.None, (all, p) => all | (p == MemoryPortion.Dangling ? ReleaseStates.DanglingAsNumber : ReleaseStates.NonDanglingAsNumber));
            S.Put(copy with { Release = copy.Release | given });
        }
    }

    /// <summary>A number that is none of a counted copy's sizes may bring its count up to date: <c>batch.Append(entry); trace.Add(entry.Size);</c></summary>
    private void NoteAdjustment(Value number)
    {
        foreach (var copy in S.Copies.Where(copy => IsCountedAsNumber(copy) && (number as AmountValue)?.Terms.Any(t => t.Copy == copy.Id && !t.IsPart) != true))
            Verdict.Of(copy.Site).AnyAdjustment = true;
    }

    /// <summary>One copy, all of whose bytes count as a number that nothing was given back of.</summary>
    private static bool IsCountedAsNumber(CopyObject copy) =>
        copy is { IsMany: false, IsImprecise: false, Whole: 0, Dangling: PortionStates.ReportedAsNumber, NonDangling: PortionStates.ReportedAsNumber } && (copy.Release & ReleaseStates.AsNumber) == 0;

    /// <summary>The copy is looked at, or a view of it: wrong once it was released.</summary>
    private void Use(Value? value, IOperation at)
    {
        if (ViewedIn(value) is not { } copy)
            return;

        // The first node of a chain stands for its copy, and outlives it: `node.Lease.Dispose(); node = node.Next;`
        if (IsReleased(copy) && (IsKeyOfRemoved(at) || (at is IMemberReferenceOperation { Member.ContainingType: { } node } && Context.Shapes.IsChain(node))))
            return;
        if (IsReleased(copy))
            Verdict.Note(Verdict.Of(copy.Site).UsedAfterRelease, Where(at, copy.Site), S.Path, MemoryPortion.All, string.Empty);
        else
            NoteMeanwhile(copy);
    }

    /// <summary>Code elsewhere is given a message or collection for the sake of the copies in it: <c>applier.Apply(leases)</c>.</summary>
    private void UseWithin(Passed argument)
    {
        if (argument.Operation is IArgumentOperation { Parameter: { } parameter } && Context.Shapes.Of(parameter.OriginalDefinition.Type).HasCopies && !IsSystem(parameter.ContainingType) &&
            ReleasedWithin(argument.Value) is { } copy)
        {
            Use(new ReferenceValue(copy.Id), argument.Operation);
        }
    }

    /// <summary>A released copy that the value is, or surely has among its parts or elements.</summary>
    private CopyObject? ReleasedWithin(Value? value) => ReleasedIn(value) ?? value switch
    {
        TermValue { Kind: TermKind.Tuple or TermKind.Task } parts => parts.Arguments.Select(ReleasedWithin).FirstOrDefault(copy => copy is not null),
        ReferenceValue when S.Object<ContainerObject>(value) is { IsEmpty: not true } all && (all.IsExact || all.AllItems.All(item => ReleasedIn(item) is not null)) =>
            all.AllItems.Select(ReleasedIn).FirstOrDefault(copy => copy is not null),
        ReferenceValue made when S.Object(made.Id) is InstanceObject => S.MembersOf(made.Id).Select(member => member.Value).Where(IsViewOfLeased).Select(ReleasedIn).FirstOrDefault(copy => copy is not null),
        _ => null,
    };

    /// <summary>Not the copy itself, but what reads it when it is asked.</summary>
    private bool IsViewOfLeased(Value value) => value is TermValue && ViewedIn(value) is { Site.HasReleaseHalf: true, IsBorrowed: false };

    /// <summary>
    /// The copy that the value is, or is a view of, as a span, a slice or a query that is not run yet. Entries that were taken out of it stay, and so do their indexes.
    /// </summary>
    private CopyObject? ViewedIn(Value? value)
    {
        while (value is TermValue { Kind: TermKind.Slice or TermKind.Projection } and not (TermValue { Data: SliceKind.Whole, Arguments.Length: > 1 } or TermValue { Data: SliceKind.Keys }) or TermValue { IsView: true })
            value = ((TermValue)value)[0];
        if (S.IsDead || value is not ReferenceValue reference || S.Object(reference.Id) is not CopyObject copy || copy.IsImprecise || IsPlainEntry(copy))
            return null;
        return copy;
    }

    private CopyObject? ReleasedIn(Value? value) => ViewedIn(value) is { } copy && IsReleased(copy) ? copy : null;

    private static bool IsReleased(CopyObject copy) => copy.Site.HasReleaseHalf && (copy.Release & ~ReleaseStates.AsNumber) == ReleaseStates.Released && !copy.IsBorrowed;
}
