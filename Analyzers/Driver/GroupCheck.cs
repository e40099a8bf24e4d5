using MemTrace.Analyzers.Checks;
using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Driver;

/// <summary>Checks the members and owners of a group of files.</summary>
internal static class GroupCheck
{
    public static List<(Verdict Verdict, MemberCheck? Check)> Run(
        FileGroup group,
        LoweringContext context,
        MemberChecks members
    )
    {
        foreach (var method in group.Files.SelectMany(file => Candidates.Members(file, context)))
            members.Check(method);
        var verdicts = members
            .Finish()
            .ConvertAll(found =>
                (found.Verdict, Type: found.Check.Method.ContainingType, Check: (MemberCheck?)found.Check)
            );
        foreach (var type in Candidates.Owners(group, context))
        {
            if (
                Failures.Catch(SourceSite.Of(type)!, () =>
                    verdicts.AddRange(
                        new OwnerDisposal(context, type, members)
                            .Check()
                            .Select(verdict => (verdict, type, (MemberCheck?)null))
                    )
                ) is
                { } failure
            )
                verdicts.Add((failure, type, null));
        }

        var histories = new Dictionary<ISymbol, OwnerHistory>(SymbolEqualityComparer.Default);
        var findings = new List<(Verdict Verdict, MemberCheck? Check)>();
        foreach (var (verdict, type, check) in verdicts)
        {
            var settled = verdict;
            if (verdict.NeedsHistory && context.Fields.OwnedBy(type).Count > 0)
                Failures.Catch(verdict.Site, () =>
                    settled = HistoryOf(type).Settle(verdict) ?? (check?.Nested is null ? null : verdict)
                );
            if (settled is not null)
                findings.Add((ConfirmMissingSubtraction(settled, members), check));
        }
        foreach (var check in members.All.ToList())
            findings.AddRange(
                WrongTraces(check.Seen, members)
                    .Concat(NumberReports(check.Seen))
                    .Concat(StaleFields.Check(check, context, HistoryOf(check.Method.ContainingType)))
                    .Select(verdict => (verdict, (MemberCheck?)check))
            );
        return findings;

        OwnerHistory HistoryOf(INamedTypeSymbol type) =>
            histories.TryGetValue(type, out var known) ? known : histories[type] = new(context, type, members);
    }

    /// <summary>
    /// Disposing a field's copy is enough, unless its size was reported as a number. A missing subtraction is therefore
    /// undecided if no member reports that size and stores the copy in the field.
    /// </summary>
    private static Verdict ConfirmMissingSubtraction(Verdict verdict, MemberChecks members)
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
        var isCounted = members
            .CopiesKeptBy(content.Origin.Source)
            .Any(copy => !copy.IsContent && copy.Has(CopyFlags.NeedsNumber));
        return isCounted
            ? verdict
            : verdict with
            {
                Doubt = new(verdict.Site, "it is not known whether it was reported as a number"),
            };
    }

    /// <summary>The releases of a field's content from a trace to which the group reports no copy of that type.</summary>
    private static IEnumerable<Verdict> WrongTraces(Outcome seen, MemberChecks members)
    {
        foreach (
            var (release, trace) in seen
                .Runs.SelectMany(run => run.Checks.Traces.ContentReleases)
                .GroupBy(found => (found.Release.Site, found.Trace.Field))
                .Select(same => same.First())
        )
        {
            var reports = members
                .CopiesKeptBy(release.Copy.Origin.Source)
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
