using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Text;
using MemTrace.Analyzers.Common;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Contracts;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Holding;

namespace MemTrace.CodeFixes;

/// <summary>
/// Base of all fixes. A fix only proposes edits, the best first. An action is offered as soon as it has an edit. When the user
/// chooses it, <see cref="DocumentFixer"/> applies the first edit that passes the check.
/// </summary>
public abstract class MemTraceFix : CodeFixProvider
{
    private protected MemTraceFix(params string[] ids)
    {
        FixableDiagnosticIds = [.. ids];
    }

    /// <inheritdoc/>
    public sealed override ImmutableArray<string> FixableDiagnosticIds { get; }

    /// <inheritdoc/>
    public sealed override FixAllProvider GetFixAllProvider() => new SelectionFixAll(this);

    /// <inheritdoc/>
    public sealed override async Task RegisterCodeFixesAsync(CodeFixContext context)
    {
        if (await AnalyzedDocument.OfAsync(context.Document, context.CancellationToken).ConfigureAwait(false) is not { } document)
            return;
        foreach (var diagnostic in context.Diagnostics)
        {
            var offered = new List<ImmutableArray<TextChange>>();
            foreach (var proposal in ProposalsFor(document, diagnostic, context.CancellationToken))
            {
                // Two ways may lead to the same text; one of them is enough to choose from.
                var changes = proposal.Edits.First().Changes;
                if (offered.Exists(other => other.SequenceEqual(changes)))
                    continue;
                offered.Add(changes);
                context.RegisterCodeFix(CodeAction.Create(proposal.Title, token => ApplyAsync(document, diagnostic, proposal.Key, token), proposal.Key), diagnostic);
            }
        }
    }

    /// <summary>The proposals that have an edit. Nothing is compiled or analyzed to find them.</summary>
    internal IEnumerable<FixProposal> ProposalsFor(AnalyzedDocument document, Diagnostic diagnostic, CancellationToken cancellationToken)
    {
        if (Fault.TryCreate(document, diagnostic, cancellationToken) is not { } fault)
            return [];
        var onlyAttributes = BuildProperties.FixesOnlyAttributes(document.Document.Project.AnalyzerOptions);
        var purity = new Purity(document, cancellationToken);
        return Propose(fault)
            .Concat(Acceptance.Proposals(fault))
            .Where(proposal => proposal.EditsOnlyAttributes || !onlyAttributes)
            .Select(proposal => proposal with { Edits = Distinct(proposal.Edits).Where(edit => edit.IsPossible && !purity.DropsEffect(edit)) })
            .Where(static proposal => proposal.Edits.Any());
    }

    /// <summary>What the fix would do, the best first; none where it knows nothing to do.</summary>
    private protected abstract IEnumerable<FixProposal> Propose(Fault fault);

    /// <summary>Each edit that is tried costs an analysis of the file, so none is tried twice.</summary>
    private static IEnumerable<SourceEdit> Distinct(IEnumerable<SourceEdit> edits)
    {
        var seen = new List<ImmutableArray<TextChange>>();
        foreach (var edit in edits)
        {
            var changes = edit.Changes;
            if (edit.Others.Count == 0 && seen.Exists(other => other.SequenceEqual(changes)))
                continue;
            seen.Add(changes);
            yield return edit;
        }
    }

    private async Task<Solution> ApplyAsync(AnalyzedDocument document, Diagnostic diagnostic, string key, CancellationToken cancellationToken)
    {
        if (key == Ownership.Key)
            return Ownership.Apply(document.Document.Project.Solution, [Fault.TryCreate(document, diagnostic, cancellationToken)!]);
        if (key == Acceptance.Key)
            return Acceptance.Apply(Fault.TryCreate(document, diagnostic, cancellationToken)!);

        var fixer = new DocumentFixer(
            (source, finding) => ProposalsFor(source, finding, cancellationToken).Where(proposal => proposal.Key == key), mayEditOtherFiles: true, cancellationToken);
        var (solution, failure) = await fixer.FixAsync(document, [diagnostic]).ConfigureAwait(false);
        if (failure is null)
            return solution;

        // The IDE shows the annotation in the preview of the action. The text stays as it is.
        var token = document.Root.FindToken(diagnostic.Location.SourceSpan.Start);
        var warning = WarningAnnotation.Create("This fix changes nothing, because " + failure);
        return document.Document.WithSyntaxRoot(document.Root.ReplaceToken(token, token.WithAdditionalAnnotations(warning))).Project.Solution;
    }
}
