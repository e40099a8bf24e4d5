using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Verdicts;

namespace MemTrace.Analyzers.Findings.Driver;

/// <summary>
/// A class counts a copy and stores it in a field with a plain <c>[OwnsMemory]</c>, which promises a later count. The one cause is the
/// missing <c>MemoryPortion.None</c>, so the store gets MT1004, and the later count is not asked for.
/// </summary>
internal static class CountsBeforeStores
{
    /// <summary>The field whose attribute makes the count of a new copy a second one. Null for any other verdict.</summary>
    public static Acquisition? FieldOf(Verdict verdict) =>
        verdict
            is {
                Kind: FindingKind.ReportedTwice,
                Doubt: null,
                Example: { } example,
                ReportingOwner: { IsInferred: false } owner
            }
        && verdict.Origin?.Source.Kind != AcquisitionKind.Field
        && (example.StaysInOwner || example.Copy.Has(PlaceFlags.Stored))
            ? owner
            : null;

    public static IEnumerable<FoundVerdict> WithoutConsequences(List<FoundVerdict> all)
    {
        var fields = all.Select(found => FieldOf(found.Verdict)?.Site).OfType<Site>().ToList();
        return all.Where(found =>
            !(MissesLaterCount(found.Verdict) && fields.Contains(found.Verdict.Origin!.Source.Site))
        );
    }

    private static bool MissesLaterCount(Verdict verdict) =>
        verdict
            is {
                Origin.Source.Kind: AcquisitionKind.Field,
                Kind: FindingKind.NeverReported
                    or FindingKind.WrongAmount
                    or FindingKind.ReleasedUnreported
                    or FindingKind.ContractNotKept,
            };
}
