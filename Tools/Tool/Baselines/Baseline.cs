using MemTrace.Tool.Checking;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Baselines;

/// <summary>Brings the baseline files of a solution up to date.</summary>
internal static class Baseline
{
    /// <summary>Returns the result in which the entries are suppressed, with a note for each file.</summary>
    /// <param name="result">A check that has ignored the baseline.</param>
    /// <exception cref="Projects.BadInputException">A file cannot be read or written.</exception>
    public static SolutionResult Write(SolutionResult result)
    {
        // All files are read first, so that a damaged one leaves the others as they are.
        var files = CheckedBaseline.AllOf(result).Select(file => (File: file, Old: file.Read())).ToList();

        List<string> notes = [];
        foreach (var (file, old) in files)
        {
            var entries = Update(old, file);
            if (old.Count == 0 && entries.Count == 0)
                continue;

            BaselineFile.Write(file.FullPath, entries);
            var added = entries.ExceptBy(old.Select(entry => entry.Key), entry => entry.Key).Count();
            var dropped = old.ExceptBy(entries.Select(entry => entry.Key), entry => entry.Key).Count();
            notes.Add($"{file.Name}: {Words.Count(entries.Count, "suppression")}, {added} added, {dropped} dropped.");
        }

        return result with
        {
            Projects = [.. result.Projects.Select(Suppress)],
            Accepted = ReportedFinding.Merge(files.SelectMany(pair => NewlyAccepted(pair.File, pair.Old))),
            Notes = [.. result.Notes, .. notes.DefaultIfEmpty("No warning needs a baseline.")],
        };
    }

    /// <summary>The number of findings for which each entry of a file is needed, in the order of the entries.</summary>
    public static List<int> NeedsOf(CheckedBaseline file)
    {
        var needed = NeededIn(file)
            .SelectMany(need => need.Accepting, (need, key) => (key, need.Count))
            .ToLookup(pair => pair.key, pair => pair.Count);
        return file.Read()
            .ConvertAll(entry =>
                file.MayStillApply(entry) || file.AcceptsStores(entry) ? int.MaxValue : needed[entry.Key].Sum()
            );
    }

    /// <summary>The findings of each entry that the old file did not accept.</summary>
    private static IEnumerable<ReportedFinding> NewlyAccepted(CheckedBaseline file, List<BaselineEntry> old)
    {
        var stored = old.ToLookup(entry => entry.Key);
        return from need in NeededIn(file)
            where !need.Accepting.SelectMany(key => stored[key]).Any(entry => !(entry.Max < need.Count))
            from finding in need.Findings
            select finding;
    }

    private static IEnumerable<EntryNeed> NeededIn(CheckedBaseline file) =>
        from project in file.Projects
        from target in project.Targets
        from finding in target.Findings.Concat(target.BuildWarnings).Where(NeedsEntry)
        let builds = finding.FoundThrough.Append((project.Path, target.Framework))
        group new EntryNeed.Sighting(
            finding,
            new(project.Path, target.Framework),
            [.. builds.Select(build => new Build(Folders.Relative(file.Folder, build.Path), build.Framework))]
        ) by EntryKeys.Of(finding) into same
        select new EntryNeed([.. same]);

    /// <summary>A stored entry that accepts more than today's findings stays only as long as the check may have missed one.</summary>
    private static List<BaselineEntry> Update(List<BaselineEntry> old, CheckedBaseline file)
    {
        var stored = old.ToLookup(entry => entry.Key);
        var notChecked =
            from entry in old
            where file.MayStillApply(entry)
            select entry with
            {
                Builds = [.. entry.Builds.Where(build => file.IsUnchecked(build) || file.MayBeBehindLimit(entry))],
            };
        return
        [
            .. notChecked
                .Concat(NeededIn(file).Select(need => need.ToEntry(stored)))
                .GroupBy(entry => entry.Key, (_, same) => Merge([.. same])),
        ];
    }

    private static BaselineEntry Merge(List<BaselineEntry> same) =>
        BaselineFile.WithMax(
            same[0],
            same.Exists(entry => entry.Max is null) ? null : same.Max(entry => entry.Max)
        ) with
        {
            Builds = [.. same.SelectMany(entry => entry.Builds).Distinct()],
        };

    private static bool NeedsEntry(ReportedFinding finding) =>
        finding is { IsWarningOrError: true, IsSuppressed: false, Member: not null, CountedAs: not null };

    private static ProjectResult Suppress(ProjectResult project)
    {
        var entries = project
            .Targets.SelectMany(target => target.Findings)
            .Where(NeedsEntry)
            .Select(finding => (finding.Rule.Id, finding.Member))
            .ToHashSet();
        return !project.IsChecked
            ? project
            : project with
            {
                Targets =
                [
                    .. project.Targets.Select(target => target with { Findings = [.. target.Findings.Select(Apply)] }),
                ],
            };

        ReportedFinding Apply(ReportedFinding finding) =>
            entries.Contains((finding.Rule.Id, finding.Member)) ? finding with { IsSuppressed = true } : finding;
    }
}
