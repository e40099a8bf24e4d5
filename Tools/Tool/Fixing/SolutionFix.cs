using MemTrace.Tool.Checking;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing;

/// <summary>Checks and fixes a solution in memory, until a pass changes nothing. So a second run changes nothing either.</summary>
internal sealed class SolutionFix(AddedSettings settings, Terminal terminal)
{
    /// <summary>A fix can reveal a warning one call or field further. This ends a run in which fixes undo each other.</summary>
    private const int MaximumPasses = 20;

    public async Task<FixResult> RunAsync(string folder, IReadOnlyList<SolutionProject> projects)
    {
        if (projects.SelectMany(project => project.Targets).FirstOrDefault()?.Solution is not { } solution)
            return new(0, await new SolutionCheck(settings, terminal).RunAsync(folder, projects), [], [], []);

        var edits = new SolutionEdits(solution);
        var check = await CheckAsync(solution);
        var warningsBefore = WarningsOf(check).Count;
        for (var pass = 0; pass < MaximumPasses; pass++)
        {
            var refusals = new Refusals();
            var host = new SolutionFixHost(projects, settings, refusals);
            var edited = await new FixPass(host, refusals, edits, terminal).RunAsync(solution, check);
            if (edited == solution)
                return await ResultAsync(refusals.Of);
            (solution, check) = (edited, await CheckAsync(edited));
        }

        return await ResultAsync(_ =>
            "The limit on passes was reached. Review the changes, and run the command again."
        );

        Task<SolutionResult> CheckAsync(Solution current) =>
            new SolutionCheck(settings, terminal).RunAsync(
                folder,
                [.. projects.Select(project => project.In(current))]
            );

        async Task<FixResult> ResultAsync(Func<Finding, string> reasonOf) =>
            new(
                warningsBefore,
                check,
                await edits.FilesAsync(solution),
                await edits.NewDisposablesAsync(solution),
                WarningsOf(check).ConvertAll(warning => (warning, reasonOf(warning)))
            );
    }

    private static List<Finding> WarningsOf(SolutionResult check) =>
        check.Shown(listsUndecided: false).FindAll(finding => finding.IsWarningOrError);
}

/// <param name="WarningsBefore">The number of warnings and errors that the solution had.</param>
/// <param name="Check">The check of the fixed solution.</param>
/// <param name="Files">The edits, which are not saved yet.</param>
/// <param name="NewDisposables">The classes that they make disposable.</param>
/// <param name="Left">The warnings and errors of that check.</param>
internal sealed record FixResult(
    int WarningsBefore,
    SolutionResult Check,
    IReadOnlyList<FileEdit> Files,
    IReadOnlyList<string> NewDisposables,
    IReadOnlyList<(Finding Warning, string Reason)> Left
);
