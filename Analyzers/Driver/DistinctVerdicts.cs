using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Verdicts;

namespace MemTrace.Analyzers.Driver;

/// <summary>A verdict and the check that it comes from. That is null for the check of an owner.</summary>
internal sealed record FoundVerdict(Verdict Verdict, MemberCheck? Check);

/// <summary>Leaves out the doubts that say nothing new. It changes no verdict, and keeps every fault.</summary>
internal static class DistinctVerdicts
{
    public static IEnumerable<FoundVerdict> Of(List<FoundVerdict> all)
    {
        var faults = all.FindAll(found => found.Verdict is { Doubt: null, IsSuggestion: false });
        var doubts = all.Where(found =>
            found.Verdict.Doubt is not null && !IsImplied(found) && !faults.Exists(fault => Covers(fault, found))
        );
        HashSet<FoundVerdict> first =
        [
            .. doubts.GroupBy(CopyOf, (_, same) => same.OrderBy(found => found.Verdict.Site.Position).First()),
        ];
        return all.Where(found => found.Verdict.Doubt is null || first.Contains(found));
    }

    /// <summary>Tells the copies apart. Many members use one field, and the first doubt says that its content is not fully checked.</summary>
    private static object CopyOf(FoundVerdict found) =>
        found.Verdict.Origin is { } origin
            ? (origin.Source.Kind == AcquisitionKind.Field ? origin.Source.Site : origin.Site)
            : found;

    /// <summary>Whether the whole member is undecided anyway, or only merged paths suggest that the value is a copy at all.</summary>
    private static bool IsImplied(FoundVerdict doubt) =>
        doubt.Check?.Outcome.RanOutOfBudget == true
            ? doubt.Verdict.Doubt!.Reason != Gaps.OutOfBudget
            : doubt.Verdict is { Doubt.Reason: Widening.Reason, Origin.Source.IsForeign: true };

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
