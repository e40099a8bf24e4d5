using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using MemTrace.Analyzers.Contracts;

namespace MemTrace.Analyzers.Flow;

/// <summary>Reports by a number: which copies it counts, and where it is not their bytes.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Reports the copies that a number was computed from.</summary>
    private void ReportAmount(Value value, MemoryPortion portion, IOperation at)
    {
        if (S.IsDead)
            return;
        NoteAdjustment(value);
        var number = FirstWritten(at, site: null).Number;
        var call = at is IArgumentOperation { Parent: { } parent } ? parent : at;
        if (value is not AmountValue amount)
        {
            // A count, an estimate, or something unknown that was computed from a copy: its bytes are not what is reported.
            foreach (var id in MentionedCopies(value))
            {
                NoteCountOf(id, at);
                if (S.Object(id) is not CopyObject copy)
                    continue;
                var whole = copy.Whole != 0 && S.Object(copy.Whole) is CopyObject found ? found : copy;
                // Once all its bytes count, a number that goes by its length is of something else: an index, a buffer.
                if (!whole.IsBorrowed && (whole.IsPending || whole.IsOwned || !whole.HasReport))
                    WrongAmount(whole.Site, at, whole.Site.Portion, "it is not a number of its bytes");
                // That the disposal misses it for that is the same fault.
                if (Frame.Root.IsOwnerRun && whole.IsOwned)
                    ReportCopyQuietly(whole.Id, portion);
            }

            NoteReportedCount(number);
            NoteConstant(value, at);
            NoteTotalOfCall(number);
            if (value is UnknownValue or TermValue && _parameterOrigins.TryGetValue(value is TermValue { Kind: TermKind.Member, Data: ISymbol size, Arguments: [var measured] } && Contracts.For(size).Bytes is not null ? measured : value, out var parameter))
                NoteBorrowedReport(parameter, at);
            if (value.Contains(v => v is TermValue { Kind: TermKind.Member, Data: ISymbol member } && Contracts.For(member).Bytes is not null))
                NoteOthersAmount(at, -1);
            return;
        }

        // Entries after their copies: one that is counted beside the whole is counted twice.
        foreach (var group in amount.Terms.GroupBy(t => t.Copy).OrderBy(terms => S.Object(terms.Key) is CopyObject { Whole: not 0 }).ToArray())
        {
            if (S.Object(group.Key) is not CopyObject copy)
                continue;
            var whole = copy.Whole != 0 && S.Object(copy.Whole) is CopyObject found ? found : copy;
            if (copy.IsBorrowed)
            {
                NoteBorrowedReport(copy.Site, at);
                NoteOthersAmount(at, copy.Id);
                continue;
            }

            if (IsAccountedAnew(copy, [.. group]))
                continue;
            var reason =
                (amount.Faults & AmountFaults.Narrowed) != 0 ? "it is narrowed without a check" :
                amount.IsWrong ? "it is an estimate" :
                group.Any(t => t.Factor < 0) ? "it is subtracted" :
                portion != MemoryPortion.None && group.All(t => (t.Portion & portion) == 0) ? "it is the other portion" :
                group.Any(t => t.Version != copy.Version) ? "the copy changed after its size was read" :
                IsRunningTotal(number) ? "it still counts the copies of earlier calls" : null;
            var isDivided = (amount.Faults & AmountFaults.Narrowed) == 0 && amount.Terms.Any(t => t.Factor > 0) && group.All(t => t.Version == copy.Version) &&
                CompletesShares(whole, at, isWrong: reason is not null, isPart: group.All(t => t.IsPart));
            if (isDivided)
            {
                ReportCopyQuietly(whole.Id, portion);
                continue;
            }

            if (reason is not null)
            {
                WrongAmount(whole.Site, at, portion, reason);
                foreach (var term in group)
                    ReportCopyQuietly(term.Copy, term.Portion);
                continue;
            }

            if (group.All(t => !t.IsPart && S.Object(t.Copy) is CopyObject c && (c[t.Portion] & PortionStates.AnyReport) != 0))
                NoteOthersAmount(at, copy.Id);
            foreach (var term in group)
            {
                // A parameter for one portion reports no other; bytes that were reported before it counts again all the same.
                if ((term.Portion & portion) == 0 && (term.IsPart || (copy[term.Portion] & PortionStates.ReportedAsNumber) == 0))
                    continue;
                if (term.IsPart)
                {
                    ReportPart(whole.Id, term.Portion, call, term.Range);
                    continue;
                }

                // The number counts every copy that the summary stands for.
                var every = _everyElement;
                _everyElement = true;
                ReportCopy(term.Copy, term.Portion, call, asNumber: true);
                _everyElement = every;
                if (whole.Site.IsElement)
                    NoteLeftOut(whole);
                if (term.Factor > 1 && !copy.IsImprecise)
                    Verdict.Note(Verdict.Of(whole.Site).ReportedTwice, Where(call, whole.Site), S.Path, term.Portion, string.Empty);
            }

            // Where a part is missing, entries that are counted again stand in its place.
            if (group.Any(t => t is { Factor: > 1, Range: not null }) && S.Object(whole.Id) is CopyObject { IsPending: false, IsImprecise: false })
                Verdict.Note(Verdict.Of(whole.Site).ReportedTwice, Where(call, whole.Site), S.Path, portion, string.Empty);
        }
    }

    /// <summary>A copy that has changed since it was reported as a number is brought up to date: by the difference, or by its new size once the old one was given back.</summary>
    private bool IsAccountedAnew(CopyObject copy, AmountTerm[] terms)
    {
        if (copy.Version == 0 || terms.Any(t => t.IsPart || copy[t.Portion] != PortionStates.ReportedAsNumber || t.Factor != (t.Version == copy.Version ? 1 : -1)) || terms.All(t => t.Factor < 0))
            return false;
        var isDifference = terms.Sum(t => t.Factor) == 0;
        if (!isDifference && !terms.All(t => t.Factor > 0 && copy.IsGivenBack(t.Portion)))
            return false;
        S.Put(copy with { ReportedVersion = copy.Version, Release = isDifference ? copy.Release : copy.Release & ~ReleaseStates.AsNumber });
        return true;
    }

    private void WrongAmount(AcquisitionSite site, IOperation number, MemoryPortion portion, string reason)
    {
        if (!S.IsDead)
            Verdict.Note(Verdict.Of(site).WrongAmounts, WhereWritten(number, site), S.Path, portion, reason);
    }

    /// <summary>The number counts another copy's bytes: a copy of this member that waits may have been meant.</summary>
    private void NoteOthersAmount(IOperation number, int except)
    {
        foreach (var copy in S.Copies.Where(c => c.IsPending && c.Id != except && !c.IsBorrowed && c.Whole == 0))
            Verdict.Note(Verdict.Of(copy.Site).OthersAmounts, WhereWritten(number, copy.Site), S.Path, MemoryPortion.All, "it is another copy's bytes");
    }

    /// <summary>How many copies a collection has, <c>trace.Add(pages.Count * 4096)</c>, was meant for their bytes where these wait and are never reported.</summary>
    private void NoteCountOf(int collection, IOperation number)
    {
        if (S.Object(collection) is not ContainerObject)
            return;
        foreach (var copy in CopiesIn(new ReferenceValue(collection)).Where(c => (c.IsPending || c.IsOwned) && !c.IsBorrowed && c.Whole == 0))
            Verdict.Note(Verdict.Of(copy.Site).OthersAmounts, WhereWritten(number, copy.Site), S.Path, MemoryPortion.All, "it is not a number of its bytes");
    }

    /// <summary><c>trace.Add(4096);</c> is an estimate of the one copy that waits, where that is never reported.</summary>
    private void NoteConstant(Value number, IOperation at)
    {
        if (number is ConstantValue { Content: long and > 0 } && S.Copies.Where(c => c.IsPending && !c.IsBorrowed && c.Whole == 0).Take(2).ToArray() is [{ IsOwned: false } copy])
            Verdict.Note(Verdict.Of(copy.Site).OthersAmounts, WhereWritten(at, copy.Site), S.Path, MemoryPortion.All, "it is an estimate");
    }
}
