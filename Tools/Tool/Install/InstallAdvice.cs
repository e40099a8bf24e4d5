using MemTrace.CodeFixes.Counting;
using MemTrace.Tool.Init;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Install;

/// <summary>Tells the user what an installation has changed, and what to do next.</summary>
internal static class InstallAdvice
{
    public static IEnumerable<string> Changes(InstallPlan plan, string folder, bool isDryRun)
    {
        var packages = $"MemTrace {ToolPackages.Version}";
        if (plan.Changes.Count == 0)
            return ["", $"{packages} is installed already."];

        var files = plan.Changes.Select(change =>
            $"  {Folders.Relative(folder, change.Path)}{(change.Original is null ? " (new)" : "")}"
        );
        var diffs = isDryRun ? string.Concat(plan.Changes.Select(change => change.DiffFrom(folder))) : "";
        return
        [
            "",
            .. diffs.ReplaceLineEndings("\n").Split('\n', StringSplitOptions.RemoveEmptyEntries),
            $"{(isDryRun ? "Would install" : "Installed")} {packages} with these files:",
            .. files,
        ];
    }

    public static IEnumerable<string> AboutOlderFrameworks(InstallPlan plan) =>
        plan.AnalyzedOnly is []
            ? []
            :
            [
                "",
                $"The trace needs .NET {RuntimePackage.OldestFramework}, so these get only the analyzers: {NamesOf(plan.AnalyzedOnly)}.",
            ];

    public static string RuntimeWouldBeLost(IEnumerable<LoadedProject> callers) =>
        $"Nothing was changed, because the package MemTrace {ToolPackages.Version} needs .NET {RuntimePackage.OldestFramework}. "
        + $"These use its types on an older framework: {NamesOf(callers)}. "
        + $"Target net{RuntimePackage.OldestFramework}.0 there, and run the command again.";

    /// <param name="load">The arguments that have selected the code.</param>
    public static IEnumerable<string> NextCommands(IEnumerable<string> load)
    {
        var code = ToolCommand.Arguments(load);
        return
        [
            .. InitAdvice.Steps([
                ($"map{code}", "See where the cached bytes end up."),
                ($"check{code} --write-baseline", "Accept today's warnings."),
            ]),
            "",
            "Then commit all new and changed files. This build of your solution fails on each new warning:",
            $"  {InitAdvice.Gate}",
            "",
            "The guide has two more parts: find a leak in a test, and guard a host.",
        ];
    }

    public static IEnumerable<string> WithoutCache(InitPlan plan) =>
        [
            "",
            "No cache is annotated, so the gate would check nothing.",
            plan.Lenders.Count > 0
                ? $"These look like caches: {string.Join(", ", plan.Lenders)}. Enable their lines in {FileAddition.FileName}."
                : $"'{ToolCommand.Start} map' lists the collections of buffers. Look for your cache there, and add its line.",
            $"Then run '{ToolCommand.Start} init --install' again.",
        ];

    public static string FailedRestore(IEnumerable<ProjectProblem> problems, string folder, bool hasSource)
    {
        var errors = problems.SelectMany(problem => Words.DetailsOf(problem, folder)).Distinct();
        var isIncompatible = errors.Any(error => error.Contains("NU1202: Package MemTrace", StringComparison.Ordinal));
        string[] hint =
            isIncompatible
                ?
                [
                    $"Before .NET {RuntimePackage.OldestFramework}, a project can reference only {ToolPackages.Analyzers}.",
                ]
            : hasSource ? []
            : ["If no package source of the solution has MemTrace, add --source FOLDER."];
        return string.Join(
            '\n',
            [
                $"Nothing was changed, because 'dotnet restore' fails with MemTrace {ToolPackages.Version}:",
                .. errors.Select(error => $"  {Words.Printable(error)}"),
                .. hint,
            ]
        );
    }

    /// <param name="notes">The problems of the solution.</param>
    public static string FailedLoad(IEnumerable<string> notes) =>
        string.Join(
            '\n',
            [
                .. notes.Select(Words.Printable),
                "Nothing was changed, because a project does not restore or load. Correct that, or select the other projects with --project.",
            ]
        );

    private static string NamesOf(IEnumerable<LoadedProject> targets) =>
        string.Join(
            ", ",
            targets.Select(target => $"{Path.GetFileNameWithoutExtension(target.Path)} ({target.Framework})")
        );
}
