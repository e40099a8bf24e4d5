using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool;
using MemTrace.Tool.Fixing;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Tests.Recounting;

/// <summary>What a build and <c>memtrace fix</c> make of one file. Requests for an attribute are no warnings here.</summary>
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
        var findings = await AllAnalyzers.RunAsync(TestCompilation.Create(source).Compilation, new([]));
        string[] warnings =
        [
            .. findings
                .Where(finding => finding.DefaultSeverity == DiagnosticSeverity.Warning)
                .Select(finding => finding.Id)
                .Distinct(),
        ];
        var verdict = new ToolVerdict(
            [.. warnings.Where(IsFault).Order()],
            findings.Any(finding => finding.Id == "MT5001"),
            FixedSource: null,
            HasWarningsLeft: false,
            string.Join('\n', findings)
        );
        return warnings is [] ? verdict : await verdict.WithFixesAsync(source);
    }

    private static bool IsFault(string rule) => rule is not ("MT3001" or "MT3005");

    private async Task<ToolVerdict> WithFixesAsync(string source)
    {
        using var solution = new ToolSolution();
        await File.WriteAllTextAsync(solution.PathOf("Engine"), source);
        solution.Load("Engine", [], hasPackage: false);
        var target = solution
            .DocumentOf("Engine")
            .Project.WithMetadataReferences(TestCompilation.Library.References)
            .WithAnalyzerReferences([]);
        var command = new SolutionFix(
            new AddedSettings(checksPools: false, []),
            new Terminal(TextWriter.Null, TextWriter.Null)
        );

        FixResult result = await command.RunAsync(solution.Folder, [new(target.FilePath!) { Targets = [target] }]);

        Assert.True(result.Check.IsComplete, $"The check has failed for:\n{source}");
        FileEdit? edit = result.Files.SingleOrDefault();
        var refusals = result.Left.Select(left => $"{left.Warning.Rule.Id} is left: {left.Reason}");
        return this with
        {
            FixedSource = edit?.After.ToString(),
            HasWarningsLeft = result.Left.Any(left => IsFault(left.Warning.Rule.Id)),
            Report = string.Join('\n', [Report, edit?.DiffFrom(solution.Folder), .. refusals]),
        };
    }
}
