using MemTrace.Analyzers.Options;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.CodeFixes;

/// <summary>
/// Fixes the diagnostics that the host selected, with the action that the equivalence key names. A fix that needs an
/// edit in a second file is skipped, because the user may have excluded that file. The exceptions are
/// <see cref="Ownership"/> and a run that edits only attributes.
/// </summary>
internal sealed class SelectionFixAll(MemTraceFix fix) : FixAllProvider
{
    public override Task<CodeAction?> GetFixAsync(FixAllContext fixAllContext) =>
        Task.FromResult<CodeAction?>(
            CodeAction.Create(
                $"Fix all occurrences of {string.Join(", ", fixAllContext.DiagnosticIds)}",
                cancellationToken => FixAsync(fixAllContext.WithCancellationToken(cancellationToken)),
                fixAllContext.CodeActionEquivalenceKey
            )
        );

    private async Task<Solution> FixAsync(FixAllContext context)
    {
        var selection = await SelectionAsync(context).ConfigureAwait(false);
        var key = context.CodeActionEquivalenceKey is { } given ? FixProposal.KeyWithoutTrace(given) : null;
        var solution = await FixAsync(context, selection, key).ConfigureAwait(false);

        // dotnet format always takes the key of the first action at the first diagnostic. If that action cannot be
        // applied, no later run would get past it. So when such a key fixes nothing, every action is tried in turn.
        if (solution == context.Solution && await IsDefaultKeyAsync(context, selection).ConfigureAwait(false))
            return await FixAsync(context, selection, key: null).ConfigureAwait(false);
        return solution;
    }

    private async Task<Solution> FixAsync(FixAllContext context, ILookup<DocumentId, Diagnostic> selection, string? key)
    {
        var cancellationToken = context.CancellationToken;
        var solution = key is null or Ownership.Key
            ? await AddOwnersAsync(context, selection).ConfigureAwait(false)
            : context.Solution;
        // New owners change what the other findings mean.
        if (solution != context.Solution)
            return solution;
        foreach (var diagnostics in selection)
        {
            // An attribute that was added to this file has moved its diagnostics. They wait for the next run.
            var document = solution.GetDocument(diagnostics.Key)!;
            if (
                document
                    .Project.GetChanges(context.Solution.GetProject(document.Project.Id)!)
                    .GetChangedDocuments()
                    .Contains(document.Id)
            )
                continue;
            var mayEditOtherFiles = BuildProperties.FixesOnlyAttributes(document.Project.AnalyzerOptions);
            var fixer = new DocumentFixer(Proposals, mayEditOtherFiles, cancellationToken);
            if (await AnalyzedDocument.OfAsync(document, cancellationToken).ConfigureAwait(false) is { } source)
                solution = (await fixer.FixAsync(source, diagnostics).ConfigureAwait(false)).Solution;
        }

        return solution;

        IEnumerable<FixProposal> Proposals(AnalyzedDocument source, Diagnostic diagnostic)
        {
            var proposals = fix.ProposalsFor(source, diagnostic, cancellationToken)
                .Where(proposal => !proposal.NeedsReview);
            // The key of an ambiguous proposal names its trace, so it never equals this key.
            return key is null
                ? proposals.TakeWhile(proposal => !proposal.IsAmbiguous)
                : proposals.Where(proposal => proposal.Key == key);
        }
    }

    private static async Task<Solution> AddOwnersAsync(FixAllContext context, ILookup<DocumentId, Diagnostic> selection)
    {
        var cancellationToken = context.CancellationToken;
        var faults = new List<Fault>();
        foreach (var diagnostics in selection)
        {
            var document = context.Solution.GetDocument(diagnostics.Key)!;
            if (await AnalyzedDocument.OfAsync(document, cancellationToken).ConfigureAwait(false) is { } source)
                faults.AddRange(
                    diagnostics.Select(one => Fault.TryCreate(source, one, cancellationToken)).OfType<Fault>()
                );
        }

        return Ownership.Apply(context.Solution, faults);
    }

    /// <summary>Whether the request is the one that dotnet format makes.</summary>
    private async Task<bool> IsDefaultKeyAsync(FixAllContext context, ILookup<DocumentId, Diagnostic> selection)
    {
        if (context is not { Scope: FixAllScope.Solution, Document: { } document, CodeActionEquivalenceKey: { } key })
            return false;
        return await AnalyzedDocument.OfAsync(document, context.CancellationToken).ConfigureAwait(false) is { } source
            && selection[document.Id]
                .Any(diagnostic =>
                    fix.ProposalsFor(source, diagnostic, context.CancellationToken).FirstOrDefault()?.Key == key
                );
    }

    private static async Task<ILookup<DocumentId, Diagnostic>> SelectionAsync(FixAllContext context)
    {
        var selected = new List<(DocumentId Document, Diagnostic Diagnostic)>();
        var projects = context.Scope == FixAllScope.Solution ? context.Solution.Projects : [context.Project];
        foreach (var project in projects.Where(project => project.Language == LanguageNames.CSharp))
        {
            var diagnostics =
                context.Scope == FixAllScope.Document
                    ? await context.GetDocumentDiagnosticsAsync(context.Document!).ConfigureAwait(false)
                    : await context.GetAllDiagnosticsAsync(project).ConfigureAwait(false);
            foreach (var diagnostic in diagnostics.Where(diagnostic => !diagnostic.IsSuppressed))
            {
                if (project.GetDocument(diagnostic.Location.SourceTree) is { } document and not SourceGeneratedDocument)
                    selected.Add((document.Id, diagnostic));
            }
        }

        return selected.ToLookup(pair => pair.Document, pair => pair.Diagnostic);
    }
}
