using MemTrace.Analyzers.Checks;
using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Driver;

/// <summary>Checks the members and owners of a group of files.</summary>
internal sealed class GroupCheck
{
    private readonly MemberChecks _members;
    private readonly Dictionary<ISymbol, OwnerHistory> _histories = new(SymbolEqualityComparer.Default);

    public GroupCheck(FileGroup group, MemberChecks members)
    {
        _members = members;
        Checks = [.. Candidates.Members(group, Context).SelectMany(members.Of)];
        var responsibility = new Responsibility(members);
        foreach (var check in Checks)
            Collect(check.Method.ContainingType, check, EntryBuilder.SiteOf(check.Method), () =>
                responsibility.Of(check)
            );
        foreach (var type in Candidates.Owners(group, Context))
            Collect(type, null, SourceSite.Of(type)!, () =>
                new OwnerDisposal(type, members, Checks)
                    .Check()
                    .Select(verdict =>
                        Responsibility.InOwnCode(verdict, type) ?? verdict with { Site = SourceSite.Of(type)! }
                    )
            );
        foreach (var check in Checks)
        {
            var verdicts = WrongTraces(check.Outcome)
                .Concat(NumberReports(check.Outcome))
                .Concat(StaleFields.Check(check, Context, HistoryOf(check.Method.ContainingType)));
            Verdicts.AddRange(
                verdicts
                    .Select(verdict => Responsibility.InOwnCode(verdict, check.Method))
                    .OfType<Verdict>()
                    .Select(verdict => new FoundVerdict(verdict, check))
            );
        }
    }

    public LoweringContext Context => _members.Context;

    public List<MemberCheck> Checks { get; }

    public List<FoundVerdict> Verdicts { get; } = [];

    private void Collect(INamedTypeSymbol type, MemberCheck? check, Site site, Func<IEnumerable<Verdict>> decide)
    {
        var verdicts = new List<Verdict>();
        if (Failures.Catch(site, () => verdicts.AddRange(decide())) is { } failure)
            verdicts.Add(failure);

        foreach (var verdict in verdicts)
        {
            // A history calls members, so it cannot clear a function that runs by itself.
            var settled = verdict;
            if (verdict.NeedsHistory && Context.Fields.OwnedBy(type).Count > 0)
                Failures.Catch(verdict.Site, () =>
                    settled = HistoryOf(type).Settle(verdict) ?? (check?.Nested is null ? null : verdict)
                );
            if (settled is not null)
                Verdicts.Add(new(ConfirmMissingSubtraction(settled), check));
        }
    }

    private OwnerHistory HistoryOf(INamedTypeSymbol type) =>
        _histories.TryGetValue(type, out var known) ? known : _histories[type] = new(Context, type, _members);

    /// <summary>The copies that the members leave in an owned field.</summary>
    private IEnumerable<Obligation> CopiesKeptBy(Acquisition field) =>
        Checks.SelectMany(check => check.Outcome.Ends).Select(end => end.Copy).Where(copy => copy.KeptBy == field);

    /// <summary>
    /// Disposing a field's copy is enough, unless its size was reported as a number. A missing subtraction is therefore
    /// undecided if no member reports that size and stores the copy in the field.
    /// </summary>
    private Verdict ConfirmMissingSubtraction(Verdict verdict)
    {
        if (
            verdict
                is not {
                    Doubt: null,
                    Example:
                    {
                        Kind: ViolationKind.Unreleased or ViolationKind.NotDisposed,
                        Copy:
                        { IsContent: true, Origin.Source.Portion: Portion.None, Layout.NeedsRelease: true } content
                    }
                }
            || !content.Has(CopyFlags.NeedsNumber)
        )
            return verdict;
        var isCounted = CopiesKeptBy(content.Origin.Source)
            .Any(copy => !copy.IsContent && copy.Has(CopyFlags.NeedsNumber));
        return isCounted
            ? verdict
            : verdict with
            {
                Doubt = new(verdict.Site, "it is not known whether it was reported as a number"),
            };
    }

    /// <summary>The releases of a field's content from a trace to which the group reports no copy of that type.</summary>
    private IEnumerable<Verdict> WrongTraces(Outcome seen)
    {
        foreach (
            var (release, trace) in seen
                .Runs.SelectMany(run => run.Checks.Traces.ContentReleases)
                .GroupBy(found => (found.Release.Site, found.Trace.Field))
                .Select(same => same.First())
        )
        {
            var reports = CopiesKeptBy(release.Copy.Origin.Source)
                .Where(copy => copy.Trace is not null || copy.Origin.Source != copy.KeptBy)
                .Select(copy => copy.Trace)
                .ToList();
            if (reports.Count > 0 && reports.TrueForAll(other => other?.Field is not null && other.DiffersFrom(trace)))
                yield return new(FindingKind.WrongTrace, release.Site, release.Copy.Origin)
                {
                    Example = release,
                    Reason = TraceCheck.Contrast(reports[0]!, trace),
                };
        }
    }

    private static IEnumerable<Verdict> NumberReports(Outcome seen) =>
        seen
            .Runs.SelectMany(run => run.Checks.Amounts.NumberReports)
            .Select(report => new Verdict(FindingKind.ReportedAsNumber, report.Key, report.Value)
            {
                Variable = seen.NameOf(report.Value),
            });
}
