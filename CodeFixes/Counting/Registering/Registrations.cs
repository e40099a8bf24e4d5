using MemTrace.Analyzers.Holders.States;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Writes calls of <c>Watch</c> and <c>Gauge</c>. It keeps only edits that compile and do nothing else, and gives the reason for each other one.</summary>
/// <remarks>A registration changes no other verdict, so no analysis checks these edits. Each method passes a refusal on as a clause.</remarks>
internal class Registrations(CancellationToken cancellationToken)
{
    /// <param name="solution">The code.</param>
    /// <param name="fields">Each field, with what is known of it as a holder of cached bytes.</param>
    /// <param name="refuse">Gets the reason.</param>
    public Task<Solution> WatchHoldersAsync(
        Solution solution,
        IReadOnlyDictionary<FieldId, Holder?> fields,
        Action<FieldId, string> refuse
    ) =>
        ApplyAsync(
            solution,
            [.. fields.Keys],
            (field, source, declaration) => HolderWatch.EditFor(source, declaration, fields[field]),
            refuse
        );

    public Task<Solution> WatchCachesAsync(
        Solution solution,
        IReadOnlyDictionary<FieldId, CacheWatch> storage,
        Action<FieldId, string> refuse
    ) =>
        ApplyAsync(
            solution,
            [.. storage.Keys],
            (field, source, declaration) =>
            {
                var edit = WatchEdit.Of(source, declaration, storage[field]);
                edit.Terms.Flaw ??= HolderWatch.ObstacleIn(source.Document.Project);
                return edit;
            },
            refuse
        );

    /// <param name="solution">The code.</param>
    /// <param name="counters">Each counter, with the name of the field whose bytes it counts.</param>
    /// <param name="refuse">Gets the reason.</param>
    public Task<Solution> GaugeAsync(
        Solution solution,
        IReadOnlyDictionary<FieldId, string> counters,
        Action<FieldId, string> refuse
    ) =>
        ApplyAsync(
            solution,
            [.. counters.Keys],
            (counter, source, declaration) =>
            {
                var edit = GaugeEdit.Of(source, declaration, counters[counter]);
                edit.Terms.Flaw ??= HolderWatch.SettingAgainstCode(source.Document.Project);
                return edit;
            },
            refuse
        );

    /// <summary>Makes the edit that a function gives for the declaration of each field.</summary>
    protected virtual async Task<Solution> ApplyAsync(
        Solution solution,
        FieldId[] fields,
        Func<FieldId, AnalyzedDocument, SyntaxNode, SourceEdit> editOf,
        Action<FieldId, string> refuse
    )
    {
        foreach (var field in fields)
        {
            var (edited, obstacle) = await DeclarationOfAsync(solution, field).ConfigureAwait(false)
                is var (source, declaration)
                ? await TryAsync(editOf(field, source, declaration), source.Model.GetDeclaredSymbol(declaration)!)
                    .ConfigureAwait(false)
                : (solution, "it is generated, or is a parameter. Store the value in a field.");
            if (obstacle is null)
                solution = edited;
            else
                refuse(field, obstacle);
        }

        return solution;
    }

    /// <summary>The solution with the edit of one field, or why that must not be kept. By default, it compiles the edited files.</summary>
    protected virtual async Task<(Solution Edited, string? Obstacle)> CompleteAsync(
        Solution edited,
        List<SourceEdit> files,
        ISymbol field
    )
    {
        foreach (var before in files.Select(file => file.Source))
        {
            var after = await before.EditedAsync(edited, cancellationToken).ConfigureAwait(false);
            var old = before.Problems(cancellationToken).Select(problem => problem.Id).ToList();
            if (after.Problems(cancellationToken).FirstOrDefault(problem => !old.Remove(problem.Id)) is { } added)
                return (edited, $"that would cause {added.Id}.");
        }

        return (edited, null);
    }

    private async Task<(Solution Edited, string? Obstacle)> TryAsync(SourceEdit edit, ISymbol field)
    {
        var project = edit.Source.Document.Project;
        var obstacle = edit.Terms.Flaw
            ?? await RuntimePackage.WhyMissingAsync(project).ConfigureAwait(false)
            ?? await CountingCheck.ObjectionAsync(edit, cancellationToken).ConfigureAwait(false);
        if (obstacle is not null)
            return (project.Solution, obstacle);
        var files = edit.Others.Prepend(edit).Where(file => !file.Changes.IsEmpty).ToList();
        var edited = SourceEdit.Apply(project.Solution, files);
        foreach (var file in files)
            edited = await ForAllFrameworksAsync(file.Source, edited).ConfigureAwait(false);
        return await CompleteAsync(edited, files, field).ConfigureAwait(false);
    }

    /// <summary>A file has a document for each framework. An editor would take different edits of them for a conflict.</summary>
    private async Task<Solution> ForAllFrameworksAsync(AnalyzedDocument before, Solution edited)
    {
        var text = await edited.GetDocument(before.Document.Id)!.GetTextAsync(cancellationToken).ConfigureAwait(false);
        foreach (var linked in before.Document.GetLinkedDocumentIds())
        {
            var old = await edited.GetDocument(linked)!.GetTextAsync(cancellationToken).ConfigureAwait(false);
            if (old.ContentEquals(before.Text))
                edited = edited.WithDocumentText(linked, text);
        }

        return edited;
    }

    /// <summary>Null if it has none that can be edited.</summary>
    private async Task<(AnalyzedDocument, SyntaxNode)?> DeclarationOfAsync(Solution solution, FieldId field)
    {
        var documents = solution.Projects.SelectMany(project => project.Documents);
        foreach (var document in documents.Where(document => (document.FilePath ?? document.Name) == field.Path))
        {
            var source = (await AnalyzedDocument.OfAsync(document, cancellationToken).ConfigureAwait(false))!;
            var symbol = DocumentationCommentId.GetFirstSymbolForDeclarationId(field.Id, source.Model.Compilation);
            if (
                symbol is { DeclaringSyntaxReferences: [var declaration, ..] }
                && declaration.SyntaxTree == source.Root.SyntaxTree
            )
                return (source, await declaration.GetSyntaxAsync(cancellationToken).ConfigureAwait(false));
        }

        return null;
    }
}
