using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Fixing;
using MemTrace.Tool.Projects;

namespace MemTrace.Analyzers.Tests.Differential.Recounting;

/// <summary>What <c>memtrace check</c> and <c>memtrace fix</c> make of one file. Requests for an attribute are no warnings here.</summary>
/// <param name="Warnings">The rules of the warnings before the fixes.</param>
/// <param name="IsUndecided">Whether there was an MT5001 before the fixes.</param>
/// <param name="FixedSource">Null if no fix was applied.</param>
/// <param name="HasWarningsLeft">Whether a fix was refused.</param>
/// <param name="Report">The findings, the diff and the refusals.</param>
internal sealed record ToolVerdict(
    string[] Warnings,
    bool IsUndecided,
    string? FixedSource,
    bool HasWarningsLeft,
    string Report = ""
)
{
    public static async Task<ToolVerdict> OfAsync(string source)
    {
        using var solution = new TestSolution();
        await File.WriteAllTextAsync(solution.PathOf("Engine"), source);
        solution.Load("Engine", [], hasPackage: false);
        var target = solution
            .DocumentOf("Engine")
            .Project.WithMetadataReferences(TestCompilation.Library.References)
            .WithAnalyzerReferences([]);
        SolutionProject[] projects = [new(target.FilePath!) { Targets = [target] }];
        var settings = new AddedSettings(checksPools: false, []);
        var terminal = new Terminal(TextWriter.Null, TextWriter.Null);

        FixResult result = await new SolutionFix(settings, terminal).RunAsync(solution.Folder, projects);
        FileEdit? edit = result.Files.SingleOrDefault();
        SolutionResult before = edit is null
            ? result.Check
            : await new SolutionCheck(settings, terminal).RunAsync(solution.Folder, projects);
        Assert.True(before.IsComplete && result.Check.IsComplete, $"The check has failed for:\n{source}");

        var findings = before.Shown(listsUndecided: true);
        string?[] report =
        [
            .. findings.Select(finding => $"{finding.Rule.Id} at line {finding.Place?.Line}: {finding.Message}"),
            edit?.DiffFrom(solution.Folder),
            .. result.Left.Select(left => $"{left.Warning.Rule.Id} is left: {left.Reason}"),
        ];
        return new(
            [.. findings.Where(IsFault).Select(finding => finding.Rule.Id).Distinct().Order()],
            findings.Exists(finding => finding.IsUndecided),
            edit?.After.ToString(),
            result.Left.Any(left => IsFault(left.Warning)),
            string.Join('\n', report)
        );
    }

    private static bool IsFault(Finding finding) =>
        finding is { IsWarningOrError: true, Rule.Id: not ("MT3001" or "MT3005") };
}
