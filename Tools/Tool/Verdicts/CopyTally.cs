using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Verdicts;

/// <summary>
/// Collects the places and the verdicts of all groups of a project, and then joins them. A copy may be acquired in one group, and
/// go wrong in a caller or a field in another.
/// </summary>
internal sealed class CopyTally(SkippedCode skipped, FindingList list)
{
    private readonly Dictionary<SourceSite, (string Subject, string? Gap)> _places = [];

    /// <summary>The places that only paths reveal, such as a copy of borrowed payload, or a new object that holds a copy.</summary>
    private readonly Dictionary<SourceSite, string> _revealed = [];

    /// <summary>Why such a place is not clean, if no member shows a finding for it.</summary>
    private readonly Dictionary<Site, string> _unshown = [];

    /// <summary>The copies of payload that stay in a holder. That holder is their place.</summary>
    private readonly HashSet<Site> _leftToHolders = [];

    /// <summary>The findings about each place and each owned field.</summary>
    private readonly List<(Site Subject, Diagnostic PathFinding)> _findings = [];

    /// <summary>The owned fields that get copies from each place, or from each other field.</summary>
    private readonly HashSet<(Site From, Site Field)> _stores = [];

    /// <param name="group">The check.</param>
    /// <param name="found">The places in its files.</param>
    /// <param name="files">The files for which this check counts.</param>
    public void Add(GroupCheck group, IReadOnlyList<FoundPlace> found, IReadOnlySet<SyntaxTree> files)
    {
        AddPlaces(group, found.Where(place => files.Contains(place.Site.Tree)));
        AddRevealedPlaces(group);
        AddUnshownVerdicts(group);
        AddStores(group);
        var subjects = new VerdictSubjects(group, found);
        foreach (var verdict in group.Verdicts.Where(one => files.Contains(((SourceSite)one.Verdict.Site).Tree)))
        {
            var finding = list.Of(verdict, group);
            if (IsLeftToHolder(finding))
                _leftToHolders.UnionWith(subjects.Of(verdict));
            else if (!finding.IsAnsweredByHolder)
                _findings.AddRange(
                    subjects.Of(verdict).Select(subject => (subject, FindingDiagnostic.Create(finding)))
                );
        }
    }

    public List<JudgedPlace> Places()
    {
        var findings = _findings.ToLookup(pair => pair.Subject, pair => pair.PathFinding);
        var fields = _stores.ToLookup(store => store.From, store => store.Field);
        var all = new Dictionary<SourceSite, (string Subject, string? Gap)>(_places);
        foreach (var (site, subject) in _revealed.Where(place => !_leftToHolders.Contains(place.Key)))
            all.TryAdd(site, (subject, _unshown.GetValueOrDefault(site)));
        return [.. all.Select(place => Join(place.Key, place.Value.Subject, place.Value.Gap))];

        JudgedPlace Join(SourceSite site, string subject, string? gap)
        {
            if (skipped.ReasonAt(site.Location) is { } reason)
                return new(site, subject, [], reason);

            // A finding in skipped code is not reliable, so it is only a reason for doubt.
            var bySkipReason = HoldersOf(site, fields)
                .SelectMany(holder => findings[holder])
                .DistinctBy(finding => (finding.Id, finding.Location))
                .ToLookup(finding => skipped.ReasonAt(finding.Location));
            gap ??= bySkipReason.Select(same => same.Key).FirstOrDefault(key => key is not null);
            return new(site, subject, [.. bySkipReason[null]], gap);
        }
    }

    private static bool IsLeftToHolder(PathFinding finding) =>
        finding is { SubjectKind: SubjectKind.Payload, IsAnsweredByHolder: true };

    /// <summary>A place, and the fields that its copies may reach.</summary>
    private static List<Site> HoldersOf(Site place, ILookup<Site, Site> fields)
    {
        List<Site> holders = [place];
        for (var i = 0; i < holders.Count; i++)
            holders.AddRange([.. fields[holders[i]].Except(holders)]);
        return holders;
    }

    private void AddPlaces(GroupCheck group, IEnumerable<FoundPlace> found)
    {
        foreach (var places in found.GroupBy(place => place.Member, SymbolEqualityComparer.Default))
        {
            var reach = new MemberReach(group.Checks.Where(check => SymbolFacts.Same(check.Method, places.Key)));
            foreach (var (site, subject, _) in places)
                _places[site] = (subject, _places.GetValueOrDefault(site).Gap ?? reach.GapAt(site));
        }
    }

    private void AddRevealedPlaces(GroupCheck group)
    {
        var outcomes = group.Checks.ConvertAll(check => check.Outcome);
        outcomes.AddRange([.. outcomes.SelectMany(group.Members.BorrowersIn).Select(borrower => borrower.Outcome)]);
        var made = outcomes
            .SelectMany(outcome => outcome.Runs)
            .SelectMany(run => run.Copies.Sources)
            .Select(source => (source, source.Site));
        var received = outcomes
            .SelectMany(outcome => outcome.Ends)
            .Select(end => end.Copy.Origin)
            .Concat(group.Verdicts.Select(found => found.Verdict.Origin).OfType<Origin>())
            .Select(origin => (origin.Source, origin.Site));
        foreach (var (source, site) in made.Concat(received))
        {
            if (source is { Kind: AcquisitionKind.Call, Loan: not (Loan.Borrow or Loan.Charge), IsForeign: false })
                _revealed.TryAdd((SourceSite)site, PlaceFinder.SubjectOf(source));
        }
    }

    /// <summary>
    /// A check leaves a verdict in another type to the check of that type. That one lacks it if only the caller's argument makes
    /// the value a copy.
    /// </summary>
    private void AddUnshownVerdicts(GroupCheck group)
    {
        foreach (var check in group.Checks)
        {
            var ofBorrowers = group
                .Members.BorrowersIn(check.Outcome)
                .SelectMany(borrower => borrower.Outcome.Verdicts)
                .Where(verdict => verdict.Kind == FindingKind.PayloadCopied);
            foreach (var verdict in check.Outcome.Verdicts.Concat(ofBorrowers))
            {
                if (verdict.Origin is not { } origin || verdict.InOwnCode(check.Method) is not null)
                    continue;
                if (IsLeftToHolder(list.Of(new(verdict, check), group)))
                    _leftToHolders.Add(origin.Site);
                else
                    _unshown.TryAdd(
                        origin.Site,
                        verdict.Doubt?.Reason ?? "it may have a fault that depends on a caller in another type"
                    );
            }
        }
    }

    private void AddStores(GroupCheck group)
    {
        foreach (var end in group.Checks.SelectMany(check => check.Outcome.Ends))
        {
            if (end.Copy is { KeptBy.Site: var field, Origin: var origin })
                _stores.UnionWith([(origin.Site, field), (origin.Source.Site, field)]);
        }
    }
}
