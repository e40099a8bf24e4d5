using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>What an editor asks about one open document.</summary>
internal static class EditorRequests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static async Task<ImmutableArray<Diagnostic>> FindingsAsync(this Document document, ImmutableArray<DiagnosticAnalyzer> rules)
    {
        var model = (await document.GetSemanticModelAsync(Token))!;
        Assert.DoesNotContain(model.GetDiagnostics(null, Token), problem => problem.Severity == DiagnosticSeverity.Error);
        return await model
            .Compilation.WithAnalyzers(rules, document.Project.AnalyzerOptions)
            .GetAnalyzerSemanticDiagnosticsAsync(model, filterSpan: null, Token);
    }

    public static async Task<List<CodeAction>> ActionsAsync(this Document document, CodeFixProvider fix, Diagnostic finding)
    {
        List<CodeAction> actions = [];
        await fix.RegisterCodeFixesAsync(new(document, finding, (action, _) => actions.Add(action), Token));
        return actions;
    }

    public static async Task<Solution> ApplyAsync(this CodeAction action) =>
        (await action.GetOperationsAsync(Token)).OfType<ApplyChangesOperation>().Single().ChangedSolution;

    public static async Task<string> TextAsync(this Document document) => (await document.GetTextAsync(Token)).ToString();

    public static string Code(this Diagnostic finding) =>
        finding.Location.SourceTree!.GetText(Token).ToString(finding.Location.SourceSpan);
}
