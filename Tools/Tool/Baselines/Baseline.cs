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
        var files = result
            .Projects.Where(project => project.IsChecked)
            .GroupBy(project => BaselineFile.PathFor(project.Path))
            .Select(same => (Path: same.Key, Projects: same.ToList(), Old: BaselineFile.Read(same.Key)))
            .ToList();

        List<string> notes = [];
        foreach (var (path, projects, old) in files)
        {
            var entries = Update(old, projects, Path.GetDirectoryName(path)!);
            if (old.Count == 0 && entries.Count == 0)
                continue;

            BaselineFile.Write(path, entries);
            var added = entries.ExceptBy(old.Select(KeyOf), KeyOf).Count();
            var dropped = old.ExceptBy(entries.Select(KeyOf), KeyOf).Count();
            notes.Add(
                $"{Path.GetRelativePath(result.Folder, path)}: {Words.Count(entries.Count, "suppression")}, {added} added, {dropped} dropped."
            );
        }

        return result with
        {
            Projects = [.. result.Projects.Select(Suppress)],
            Notes = [.. result.Notes, .. notes.DefaultIfEmpty("No warning needs a baseline.")],
        };
    }

    private static List<BaselineEntry> Update(List<BaselineEntry> old, List<ProjectResult> projects, string folder)
    {
        var found =
            from project in projects
            from target in project.Targets
            from finding in target.Findings.Where(NeedsEntry)
            let build = new Build(Path.GetFileName(project.Path), target.Framework)
            select new BaselineEntry(
                finding.Rule.Id,
                finding.Member!,
                BaselineFile.AttributeFor(finding.Rule, finding.Member!),
                [build]
            );

        // An old entry comes first, so that its text is kept.
        return
        [
            .. old.Select(entry =>
                    (
                        Entry: entry with
                        {
                            Builds = [.. entry.Builds.Where(IsUnchecked)],
                        },
                        IsNeeded: MayStillApply(entry)
                    )
                )
                .Concat(found.Select(entry => (Entry: entry, IsNeeded: true)))
                .GroupBy(pair => KeyOf(pair.Entry))
                .Where(same => same.Any(pair => pair.IsNeeded))
                .Select(same =>
                    same.First().Entry with
                    {
                        Builds = [.. same.SelectMany(pair => pair.Entry.Builds).Distinct()],
                    }
                ),
        ];

        bool MayStillApply(BaselineEntry entry) =>
            entry.Builds.Count > 0 ? entry.Builds.Any(IsUnchecked) : !projects.TrueForAll(IsCheckedInFull);

        // A project or framework that is gone needs no check.
        bool IsUnchecked(Build build) =>
            projects.Find(project => Path.GetFileName(project.Path) == build.Project) is { } project
                ? project.Problems.Count > 0
                    || (project.OmitsFrameworks && project.Targets.All(target => target.Framework != build.Framework))
                : File.Exists(Path.Combine(folder, build.Project));
    }

    private static bool IsCheckedInFull(ProjectResult project) => project is { Problems: [], OmitsFrameworks: false };

    private static bool NeedsEntry(Finding finding) =>
        finding is { IsWarningOrError: true, IsSuppressed: false, Member: not null };

    private static (string, string) KeyOf(BaselineEntry entry) => (entry.Rule, entry.Member);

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

        Finding Apply(Finding finding) =>
            entries.Contains((finding.Rule.Id, finding.Member)) ? finding with { IsSuppressed = true } : finding;
    }
}
