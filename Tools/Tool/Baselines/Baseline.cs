using MemTrace.Analyzers.Rules;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Reports;
using Microsoft.CodeAnalysis;
using Finding = MemTrace.Tool.Checking.Finding;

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
            var added = entries.ExceptBy(old.Select(KeyOf), KeyOf).Count();
            var dropped = old.ExceptBy(entries.Select(KeyOf), KeyOf).Count();
            notes.Add($"{file.Name}: {Words.Count(entries.Count, "suppression")}, {added} added, {dropped} dropped.");
        }

        return result with
        {
            Projects = [.. result.Projects.Select(Suppress)],
            Accepted = Finding.Merge(files.SelectMany(pair => WithoutEntry(pair.File.Projects, pair.Old))),
            Notes = [.. result.Notes, .. notes.DefaultIfEmpty("No warning needs a baseline.")],
        };
    }

    /// <summary>The positions of the entries that <see cref="Write"/> would keep in a file.</summary>
    public static IEnumerable<int> NeededEntries(CheckedBaseline file)
    {
        var old = file.Read();
        var kept = Update(old, file).Select(KeyOf).ToHashSet();
        return Enumerable.Range(0, old.Count).Where(index => kept.Contains(KeyOf(old[index])));
    }

    private static IEnumerable<Finding> WithoutEntry(List<ProjectResult> projects, List<BaselineEntry> old) =>
        from finding in projects.SelectMany(project => project.Findings).Where(NeedsEntry)
        let named = TargetOf(finding, old)
        where !old.Exists(entry => KeyOf(entry) == (named.CheckId, named.Member))
        select finding;

    private static List<BaselineEntry> Update(List<BaselineEntry> old, CheckedBaseline file)
    {
        var found =
            from project in file.Projects
            from target in project.Targets
            from finding in target.Findings.Concat(target.BuildWarnings).Where(NeedsEntry)
            let builds = finding.FoundThrough.Append((project.Path, target.Framework))
            let named = TargetOf(finding, old)
            select new BaselineEntry(
                named.CheckId,
                named.Member,
                BaselineFile.AttributeFor(named.Rule, named.Member, named.CheckId),
                [.. builds.Select(build => new Build(Folders.Relative(file.Folder, build.Path), build.Framework))]
            );

        // An old entry comes first, so that its text is kept.
        return
        [
            .. old.Select(entry =>
                    (
                        Entry: entry with
                        {
                            Builds =
                            [
                                .. entry.Builds.Where(build => file.IsUnchecked(build) || file.MayBeBehindLimit(entry)),
                            ],
                        },
                        IsNeeded: file.MayStillApply(entry) || file.AcceptsStores(entry)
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
    }

    /// <summary>A new entry accepts one field, or one part of a member. An older and wider entry stays, with its justification.</summary>
    private static (DiagnosticDescriptor Rule, string CheckId, string Member) TargetOf(
        Finding finding,
        List<BaselineEntry> old
    )
    {
        DiagnosticDescriptor[] withOwnEntries =
        [
            Descriptors.MT1011UncountedCollection,
            Descriptors.MT5002AnalysisStopped,
        ];
        var accepting = Array.Find(withOwnEntries, rule => rule.Id == finding.Rule.Id)
            ?? Descriptors.MT1010UncountedHolder;
        var ofMember = (finding.Rule, finding.Rule.Id, finding.Member!);
        return finding switch
        {
            _ when IsInOld(finding.Rule, finding.Member!) => ofMember,
            { Holder: { } field } when finding.Part is null || IsInOld(accepting, field) => (
                accepting,
                accepting.Id,
                field
            ),
            { Part: { } part } => (accepting, part.CheckId(accepting), part.Member),
            _ => ofMember,
        };

        bool IsInOld(DiagnosticDescriptor rule, string member) =>
            old.Exists(entry => KeyOf(entry) == (rule.Id, member));
    }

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
