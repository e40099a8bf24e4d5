using MemTrace.CodeFixes;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Counting;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Keeps the first cause for each finding, as <c>memtrace fix</c> does.</summary>
internal sealed class FixRefusals : FixHost
{
    private readonly SortedDictionary<int, string> _causes = [];

    /// <summary>Asserts that Fix All writes no count, and returns the causes in the order of their findings.</summary>
    public static async Task<List<string>> OfAsync(FixWorkspace workspace, string rule)
    {
        var host = new FixRefusals();
        AnalyzedDocument source = (await AnalyzedDocument.OfAsync(workspace.Document(0), host, default))!;
        Diagnostic[] findings = [.. (await source.ShownAsync(default)).Where(finding => finding.Id == rule)];
        Assert.NotEmpty(findings);
        var run = new FixAllRun(FixWorkspace.FixOf(rule)!, rule is "MT1010" or "MT1011" ? FieldFix.Key : null, default);

        Solution after = await run.FixAsync(source.Document.Project.Solution, [new(source, findings)]);

        Assert.Equal($"{source.Text}", $"{await after.GetDocument(source.Document.Id)!.GetTextAsync()}");
        return [.. host._causes.Values];
    }

    public override void OnRejected(Diagnostic finding, string reason) =>
        _causes.TryAdd(finding.Location.SourceSpan.Start, reason);
}
