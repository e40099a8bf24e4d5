using MemTrace.Tool.Checking;

namespace MemTrace.Tool.Baselines;

/// <summary>A baseline file, and what a check says about its entries.</summary>
/// <param name="path">The file, which need not exist.</param>
/// <param name="projects">The checked projects in its folder.</param>
/// <param name="solution">The whole check.</param>
internal sealed class CheckedBaseline(string path, List<ProjectResult> projects, SolutionResult solution)
{
    /// <summary>An entry is found by its written target, and by that of today.</summary>
    private readonly ILookup<(string, string), EntryUse> _uses = projects
        .SelectMany(project => project.Targets)
        .SelectMany(target => target.EntryUses)
        .SelectMany(use => new[] { use.Entry.Key, (use.Entry.CheckId, use.Member) }, (use, key) => (use, key))
        .ToLookup(pair => pair.key, pair => pair.use);

    public string FullPath => path;

    public string Name => Path.GetRelativePath(solution.Folder, path);

    public string Folder => Path.GetDirectoryName(path)!;

    public List<ProjectResult> Projects => projects;

    public static IEnumerable<CheckedBaseline> AllOf(SolutionResult result) =>
        from project in result.Projects
        where project.IsChecked
        group project by BaselineFile.PathFor(project.Path) into same
        select new CheckedBaseline(same.Key, [.. same], result);

    /// <summary>Its entries, with the targets that they have today.</summary>
    /// <exception cref="Tool.Projects.BadInputException">The file has other content.</exception>
    public List<BaselineEntry> Read() =>
        BaselineFile
            .Read(path)
            .ConvertAll(entry => NewTargetOf(entry) is { } member ? BaselineFile.WithTarget(entry, member) : entry);

    /// <summary>Names the entries that have followed a move, and those that accept nothing.</summary>
    public IEnumerable<string> Notes()
    {
        var findings = projects.SelectMany(project => project.Targets).SelectMany(target => target.Findings);
        var named = findings.SelectMany(EntryKeys.Accepting).ToHashSet();
        foreach (var entry in BaselineFile.EntriesIn(path))
        {
            var subject = $"{Name}: the entry {entry.Rule} for '{entry.Member}'";
            var isInUse = UsesOf(entry).Any(use => use.HasHolder) || named.Contains(entry.Key);
            if (!isInUse && !MayStillApply(entry))
                yield return $"{subject} accepts nothing in this check.";
            else if (NewTargetOf(entry) is { } member)
                yield return $"{subject} now accepts '{member}'.";
        }
    }

    /// <summary>Null if it has not moved. A build that was not checked may still have the old declaration.</summary>
    private string? NewTargetOf(BaselineEntry entry) =>
        UsesOf(entry).Select(use => use.Member).Distinct().ToList() is [var member]
        && member != entry.Member
        && !HasUncheckedBuild(entry)
            ? member
            : null;

    /// <summary>Whether the check can have missed its warning.</summary>
    public bool MayStillApply(BaselineEntry entry) => HasUncheckedBuild(entry) || MayBeBehindLimit(entry);

    /// <summary>No finding names such an entry, because it is for the code of a store and not for its holder.</summary>
    public bool AcceptsStores(BaselineEntry entry) => UsesOf(entry).Any(use => use.AcceptsStores);

    public bool MayBeBehindLimit(BaselineEntry entry) => UsesOf(entry).Any(use => use.MayBeBehindLimit);

    /// <summary>A project or framework that is gone needs no check.</summary>
    public bool IsUnchecked(Build build) =>
        solution.Projects.FirstOrDefault(project =>
            project.Path == Path.GetFullPath(build.Project, Folder) && project.IsChecked
        )
            is { } project
            ? project.Problems.Count > 0
                || (project.OmitsFrameworks && project.Targets.All(target => target.Framework != build.Framework))
            : File.Exists(Path.Combine(Folder, build.Project));

    private static bool IsCheckedInFull(ProjectResult project) => project is { Problems: [], OmitsFrameworks: false };

    private bool HasUncheckedBuild(BaselineEntry entry) =>
        entry.Builds.Count > 0 ? entry.Builds.Any(IsUnchecked) : !projects.TrueForAll(IsCheckedInFull);

    private IEnumerable<EntryUse> UsesOf(BaselineEntry entry) => _uses[entry.Key];
}
