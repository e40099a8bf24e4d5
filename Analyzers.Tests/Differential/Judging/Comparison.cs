using System.Collections.Immutable;

namespace MemTrace.Analyzers.Tests.Differential.Judging;

/// <summary>Compares what the analyzers say with what the runs show, per site and kind of fault.</summary>
internal static class Comparison
{
    private static readonly string[] MissingRules = ["MT1001", "MT1002", "MT1003"];
    private static readonly string[] ReleaseRules = ["MT2001", "MT2003", "MT2004", "MT2005"];

    /// <summary>All disagreements of a program.</summary>
    public static ImmutableArray<Disagreement> Compare(ImmutableArray<StaticFinding> findings, ProgramTruth truth, IEnumerable<int> sites)
    {
        var disagreements = ImmutableArray.CreateBuilder<Disagreement>();
        disagreements.AddRange(findings
            .Where(finding => finding.Site < 0)
            .Select(finding => new Disagreement(DisagreementKind.Stray, finding.Position, $"{finding.Id} {finding.Message}", "names no copy")));
        // Of several copies that one statement reports twice, the finding there names one, perhaps one whose runs were not all made. A second report may as well be the one that a copy lacks which is never reported: of that one it is the wrong amount.
        var isTwiceFound = findings.Any(finding => (finding.Id == "MT1004" && !truth.IsComplete) || (truth.Sites.TryGetValue(finding.Site, out var other) &&
            (finding.Id == "MT1004" ? other.Faults.ContainsKey("MT1004") : finding.Id == "MT1005" && other.Missing == "MT1001")));
        foreach (var site in sites.Where(site => !truth.HasVoidRuns || truth.Sites.ContainsKey(site)))
        {
            var shown = truth.Sites.GetValueOrDefault(site) ?? new SiteTruth();
            var said = findings.Where(finding => finding.Site == site).Select(finding => finding.Id).ToHashSet();
            Missing(site, said, shown, truth.IsComplete, disagreements);
            Twice(site, said, shown, truth.IsComplete, isTwiceFound, disagreements);
            Release(site, said, shown, truth.IsComplete, disagreements);
        }

        return disagreements.ToImmutable();
    }

    /// <summary>Whether there is a finding where there is a fault, and none where there is none.</summary>
    /// <param name="findings">What the analyzers say.</param>
    /// <param name="truth">What the runs show.</param>
    /// <param name="isAllRun">What no run has shown does not happen. Not so of a spoilt owner: its short lives may not come to the fault.</param>
    public static ImmutableArray<Disagreement> CompareAsOne(ImmutableArray<StaticFinding> findings, ProgramTruth truth, bool isAllRun)
    {
        var said = findings.FirstOrDefault(finding => finding.Id != "MT2002");
        var (site, (fault, path)) = truth.Sites.SelectMany(site => site.Value.Faults.Select(fault => (site.Key, fault))).FirstOrDefault();
        if (fault is not null && said is null)
            return [new Disagreement(KindOf(fault, DisagreementKind.MissedMissing, DisagreementKind.MissedTwice, DisagreementKind.MissedRelease), site, "nothing", $"{fault} on {path}")];
        if (fault is null && said is not null && isAllRun && truth is { IsComplete: true, HasVoidRuns: false } && truth.Sites.Values.All(site => site.Arguable.Count == 0))
            return [new Disagreement(KindOf(said.Id, DisagreementKind.FalseMissing, DisagreementKind.FalseTwice, DisagreementKind.FalseRelease), said.Position, said.Id, "right in every run")];
        return [];

        static DisagreementKind KindOf(string id, DisagreementKind missing, DisagreementKind twice, DisagreementKind release) => id == "MT1004" ? twice : ReleaseRules.Contains(id) ? release : missing;
    }

    private static void Missing(int site, HashSet<string> said, SiteTruth shown, bool isComplete, ImmutableArray<Disagreement>.Builder to)
    {
        var found = MissingRules.FirstOrDefault(said.Contains) ?? (said.Contains("MT1005") ? shown.Missing : null);
        if (shown.Missing is not null && found is null)
            to.Add(new Disagreement(DisagreementKind.MissedMissing, site, "nothing", $"{shown.Missing} on {shown.Faults["missing"]}"));
        else if (shown.Missing is null && found is not null && isComplete && !shown.Arguable.Contains(found))
            to.Add(new Disagreement(DisagreementKind.FalseMissing, site, found, "reported in every run"));
        else if (shown.Missing is null && said.Contains("MT1005") && isComplete && shown.Faults.Count == 0 && shown.Arguable.Count == 0)
            to.Add(new Disagreement(DisagreementKind.FalseMissing, site, "MT1005", "reported in every run"));
        else if (shown.Missing is not null && !shown.Tells(found!) && isComplete)
            to.Add(new Disagreement(DisagreementKind.OtherMissing, site, found!, shown.Missing));
    }

    private static void Twice(int site, HashSet<string> said, SiteTruth shown, bool isComplete, bool isTwiceFound, ImmutableArray<Disagreement>.Builder to)
    {
        var isTwice = shown.Faults.TryGetValue("MT1004", out var path);
        var found = said.Contains("MT1004") || (isTwice && said.Contains("MT1005"));
        if (isTwice && !found && !isTwiceFound)
            to.Add(new Disagreement(DisagreementKind.MissedTwice, site, "nothing", $"MT1004 on {path}"));
        else if (!isTwice && found && isComplete)
            to.Add(new Disagreement(DisagreementKind.FalseTwice, site, "MT1004", "never reported twice"));
    }

    private static void Release(int site, HashSet<string> said, SiteTruth shown, bool isComplete, ImmutableArray<Disagreement>.Builder to)
    {
        var faults = ReleaseRules.Where(shown.Faults.ContainsKey).ToArray();
        var found = ReleaseRules.FirstOrDefault(said.Contains);
        if (faults.Length > 0 && found is null)
            to.Add(new Disagreement(DisagreementKind.MissedRelease, site, "nothing", $"{string.Join('/', faults)} on {shown.Faults[faults[0]]}"));
        else if (found is not null && isComplete && !faults.Contains(found) && !shown.Arguable.Contains(found))
        {
            to.Add(faults.Length == 0
                ? new Disagreement(DisagreementKind.FalseRelease, site, found, "released rightly in every run")
                : new Disagreement(DisagreementKind.OtherRelease, site, found, string.Join('/', faults)));
        }
    }
}
