using MemTrace.CodeFixes.Checking;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.CodeFixes;

/// <summary>Turns a host's Fix All request into a <see cref="FixAllRun"/> over the diagnostics that the host selected.</summary>
internal sealed class SelectionFixAll(MemTraceFix fix) : FixAllProvider
{
    /// <summary>Returns null if nothing can be fixed, which <c>dotnet format</c> reports as a warning.</summary>
    public override async Task<CodeAction?> GetFixAsync(FixAllContext fixAllContext)
    {
        var selection = await SelectionAsync(fixAllContext).ConfigureAwait(false);
        var key = await AsksForAnyActionAsync(fixAllContext, selection).ConfigureAwait(false)
            ? null
            : FixProposal.KeyWithoutTrace(fixAllContext.CodeActionEquivalenceKey!);
        var run = new FixAllRun(fix, key, fixAllContext.CancellationToken);
        var solution = await run.FixOrWatchAsync(fixAllContext.Solution, selection).ConfigureAwait(false);
        return solution == fixAllContext.Solution
            ? null
            : CodeAction.Create(
                $"Fix all occurrences of {string.Join(", ", fixAllContext.DiagnosticIds)}",
                _ => Task.FromResult(solution),
                fixAllContext.CodeActionEquivalenceKey
            );
    }

    /// <summary>
    /// <c>dotnet format</c> asks once for each rule, for the whole solution, with the key of the first action at the first
    /// diagnostic. Nobody chose that action, so each finding gets the action that suits it.
    /// </summary>
    private async Task<bool> AsksForAnyActionAsync(FixAllContext context, List<SelectedFindings> selection)
    {
        if (context.CodeActionEquivalenceKey is not { } key)
            return true;
        if (
            context.Scope != FixAllScope.Solution
            || selection.Find(file => file.Source.Document.Id == context.Document?.Id) is not var (source, findings)
        )
            return false;
        foreach (var finding in findings)
        {
            if (await fix.OffersFirstAsync(source, finding, key, context.CancellationToken).ConfigureAwait(false))
                return true;
        }

        return false;
    }

    private static async Task<List<SelectedFindings>> SelectionAsync(FixAllContext context)
    {
        var selection = new List<SelectedFindings>();
        var projects = context.Scope == FixAllScope.Solution ? context.Solution.Projects : [context.Project];
        foreach (var project in projects.Where(project => project.Language == LanguageNames.CSharp))
        {
            var diagnostics =
                context.Scope == FixAllScope.Document
                    ? await context.GetDocumentDiagnosticsAsync(context.Document!).ConfigureAwait(false)
                    : await context.GetAllDiagnosticsAsync(project).ConfigureAwait(false);
            var files = diagnostics
                .Where(diagnostic => !diagnostic.IsSuppressed)
                .GroupBy(diagnostic => project.GetDocument(diagnostic.Location.SourceTree));
            foreach (var file in files.Where(file => file.Key is not (null or SourceGeneratedDocument)))
            {
                if (
                    await AnalyzedDocument.OfAsync(file.Key!, context.CancellationToken).ConfigureAwait(false) is
                    { } source
                )
                    selection.Add(new(source, [.. file]));
            }
        }

        return selection;
    }
}
