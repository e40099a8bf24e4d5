using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Counters.Members;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Findings.Driver;

/// <summary>A verdict and the check that it comes from. That is null for the check of an owner.</summary>
internal sealed record FoundVerdict(Verdict Verdict, MemberCheck? Check);

/// <summary>Leaves out the verdicts that say nothing new, and joins the doubts that have one cause.</summary>
internal static class DistinctVerdicts
{
    public static IEnumerable<FoundVerdict> Of(GroupCheck group)
    {
        var all = group.Verdicts.FindAll(found =>
            !group.IsLeftToCounter(found.Verdict) && !IsNamedByOtherRule(found, group.Verdicts)
        );
        var faults = all.FindAll(found => found.Verdict is { Doubt: null, IsSuggestion: false });
        var doubts = all.Where(found =>
            found.Verdict.Doubt is not null && !IsImplied(found) && !faults.Exists(fault => Covers(fault, found))
        );
        HashSet<FoundVerdict> first =
        [
            .. doubts.GroupBy(CopyOf, (_, same) => same.OrderBy(found => found.Verdict.Site.Position).First()),
        ];
        return all.Where(found =>
                found.Verdict.Doubt is null
                    ? !faults.Exists(fault => OutweighsLossOnException(fault, found))
                    : first.Contains(found)
            )
            .GroupBy(CauseOf, (_, same) => Together([.. same.OrderBy(found => found.Verdict.Site.Position)]));
    }

    /// <summary>The buffers in several fields may be undecided in one member for one reason.</summary>
    private static object CauseOf(FoundVerdict found) =>
        found
            is {
                Check: { } member,
                Verdict: { Doubt: { } doubt, Origin.Source: { Kind: AcquisitionKind.Field, IsRented: true } }
            }
            ? (member.Method, doubt.Reason)
            : new object();

    private static FoundVerdict Together(List<FoundVerdict> same)
    {
        if (same is not [{ Verdict: { Doubt: { } doubt } verdict } first, _, ..])
            return same[0];
        var others = string.Join(", ", same.Skip(1).Select(found => $"'{found.Verdict.Origin!.Source.Name}'"));
        var cause = doubt.Cause with { Text = $"{doubt.Reason}. The same holds for {others}" };
        return first with { Verdict = verdict with { Doubt = doubt with { Cause = cause } } };
    }

    /// <summary>A wrong release without an exception says more than a missing one with it.</summary>
    /// <remarks>Only within one type: two types are checked together only if they happen to share a file.</remarks>
    private static bool OutweighsLossOnException(FoundVerdict fault, FoundVerdict found) =>
        found.Verdict.Kind == FindingKind.NotReleasedOnException
        && fault.Verdict.Kind is >= FindingKind.NotReleasedOnEveryPath and <= FindingKind.UsedAfterRelease
        && Covers(fault, found)
        && !AreInDifferentTypes(fault.Check, found.Check);

    private static bool AreInDifferentTypes(MemberCheck? one, MemberCheck? other) =>
        one is not null
        && other is not null
        && !SymbolFacts.Same(one.Method.OutermostType(), other.Method.OutermostType());

    /// <summary>A rule about a copy says more than one about the counter, so only that is shown for a member that breaks both.</summary>
    private static bool IsNamedByOtherRule(FoundVerdict found, List<FoundVerdict> all)
    {
        var isMismatch =
            found.Verdict.Kind == FindingKind.CounterMismatch
            || found.Verdict.Doubt?.Cause == MismatchFilter.NeverSubtracted;
        if (!isMismatch || found.Verdict.Site is not SourceSite site)
            return false;
        var caller = found.Verdict.Caller is IMethodSymbol method ? EntryBuilder.SiteOf(method) : site;
        return all.Exists(other => Names(other.Verdict, MemberOf(site)) || Names(other.Verdict, MemberOf(caller)));

        // A wrong trace involves the member that adds and the one that subtracts.
        static bool Names(Verdict other, MemberDeclarationSyntax? member) =>
            other is { Doubt: null, IsSuggestion: false, Origin: not null, Site: SourceSite place }
            && (
                other.Kind == FindingKind.WrongTrace
                    ? MemberOf(place)?.Parent == member?.Parent
                    : MemberOf(place) == member
            );
    }

    private static MemberDeclarationSyntax? MemberOf(SourceSite site) =>
        site.Node.FirstAncestorOrSelf<MemberDeclarationSyntax>();

    /// <summary>Tells the copies apart. Many members use one field, and the first doubt says that its content is not fully checked.</summary>
    /// <remarks>A suspected fault of a counted copy says more than that, so it is shown at its own place.</remarks>
    private static object CopyOf(FoundVerdict found) =>
        found.Verdict switch
        {
            { Example: not null, Origin.Source: { Kind: AcquisitionKind.Field, IsRented: false } } => found
                .Verdict
                .Site,
            { Origin.Source: { Kind: AcquisitionKind.Field } field } => field.Site,
            { Doubt.Keeper.Member: { } keeper, Origin.Source.IsRented: true } => keeper,
            { Origin: { } origin } => origin.Site,
            _ => found,
        };

    /// <summary>Whether the whole member is undecided anyway, or only merged paths suggest that the value is a copy at all.</summary>
    private static bool IsImplied(FoundVerdict doubt) =>
        doubt.Check?.Outcome.RanOutOfBudget == true
            ? doubt.Verdict.Doubt!.Kind != DoubtKind.OutOfBudget
            : doubt.Verdict is { Doubt.IsShortcut: true, Origin.Source.IsForeign: true };

    /// <summary>A copy with a fault needs no note that something else about it is undecided.</summary>
    private static bool Covers(FoundVerdict fault, FoundVerdict doubt) =>
        fault.Verdict.Site == doubt.Verdict.Site || AreAboutSameCopy(fault, doubt);

    /// <summary>Each member has its own copies in a field, and each call of a helper makes its own.</summary>
    private static bool AreAboutSameCopy(FoundVerdict one, FoundVerdict other)
    {
        if (one.Verdict.Origin is not { } origin || origin.Source != other.Verdict.Origin?.Source)
            return false;
        var isSameCall = origin.Source.Kind == AcquisitionKind.Call && origin.Site == other.Verdict.Origin.Site;
        return one.Check == other.Check || origin.Source.Kind == AcquisitionKind.Parameter || isSameCall;
    }
}
