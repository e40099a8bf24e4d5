using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Init;

/// <summary>Tells the user what a search for caches has found, and what to do next.</summary>
internal static class InitAdvice
{
    public const string HowToAnnotate =
        $"To check a cache, name the member that returns its bytes in {FileAddition.FileName} beside the project, "
        + "with a line such as 'LendsMemory(GrowingOnly = true) ; Shop.PageCache.Get'.";

    public const string Gate = "dotnet build -p:MemTraceAnalysisMode=Enforce";

    private const int MaxCandidates = 5;

    /// <summary>For a check that has found no annotation.</summary>
    public static string Candidates(InitPlan plan)
    {
        var names = plan
            .Proposals.Where(proposal => proposal.Kind is MemoryAttributeKind.Lends or MemoryAttributeKind.Counts)
            .OrderBy(proposal => !proposal.IsSure)
            .Select(proposal => MemberWords.Of(proposal.Member))
            .Distinct()
            .ToList();
        var more = names.Count > MaxCandidates ? $" and {names.Count - MaxCandidates} more" : "";
        return names.Count > 0
                ? $"These look like caches or byte counters: {string.Join(", ", names.Take(MaxCandidates))}{more}. Run '{ToolCommand.Start} init' to annotate them."
            : plan.HasEarlierLines
                ? $"The lines in {FileAddition.FileName} are comments, or no project reads them. Enable the lines for your caches."
            : $"'memtrace init' finds no cache class here. {HowToAnnotate}";
    }

    public static IEnumerable<string> AboutLibraries(IReadOnlyList<string> caches) =>
        caches.Count > 0
            ?
            [
                $"The code uses {string.Join(", ", caches)}. Those bytes are not followed, because MemTraceLibraryCaches is false. Remove that MSBuild property.",
            ]
            : [];

    public static IEnumerable<string> Changes(InitPlan plan, string folder, bool isDryRun)
    {
        var files = plan.Additions.SelectMany(file =>
            file.Content.Select(line => $"  {line}".TrimEnd())
                .Prepend($"{Path.GetRelativePath(folder, file.Path)}:")
                .Append("")
        );
        return [.. files, Summary(plan, isDryRun)];
    }

    /// <param name="plan">The result of the search.</param>
    /// <param name="load">The arguments that have selected the code.</param>
    /// <param name="isDryRun">The lines are still to be written.</param>
    public static IEnumerable<string> NextCommands(InitPlan plan, IEnumerable<string> load, bool isDryRun)
    {
        var code = ToolCommand.Arguments(load);
        List<(string Command, string Purpose)> steps = plan.HasCacheToCheck
            ?
            [
                ($"map{code}", "See where the cached bytes end up."),
                ($"fix{code}", "Count them. That needs the package MemTrace, which 'init --install' adds."),
                ($"check{code} --write-baseline", "Accept the other warnings for now."),
            ]
            : [($"map{code}", "Look for your cache among the collections of buffers. Then add or enable its line.")];
        if (isDryRun && plan.Additions.Count > 0)
            steps.Insert(0, ($"init{code}{(plan.IsExact ? " --exact" : "")}", "Write these lines."));
        var lines = Steps(steps);
        if (plan.HasCacheToCheck)
            lines.AddRange("", "With the package, this build of your solution fails on each new warning:", $"  {Gate}");
        return lines;
    }

    public static List<string> Steps(IReadOnlyList<(string Command, string Purpose)> steps)
    {
        var width = steps.Max(step => step.Command.Length);
        return
        [
            "",
            "Next:",
            .. steps.Select(step => $"  {ToolCommand.Start} {step.Command.PadRight(width)}  # {step.Purpose}"),
        ];
    }

    private static string Summary(InitPlan plan, bool isDryRun)
    {
        var (sure, unsure) = (plan.Proposals.Count(line => line.IsSure), plan.Proposals.Count(line => !line.IsSure));
        var added = $"{(isDryRun ? "Would add" : "Added")} {Words.Count(sure, "line")}";
        return (sure, unsure) switch
        {
            (0, 0) when plan.HasEarlierLines => "There is nothing to add.",
            (0, 0) => $"No cache class or byte counter was found. {HowToAnnotate}",
            (_, 0) => $"{added}. To reject one, put '# ' before it.",
            _ => $"{added}, and {Words.Count(unsure, "unsure line")} in comments. To enable one, remove its '# '.",
        };
    }
}
