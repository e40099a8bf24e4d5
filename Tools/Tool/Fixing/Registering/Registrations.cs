using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Counting;
using MemTrace.CodeFixes.Editing;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>Writes calls of <c>Watch</c> and <c>Gauge</c>. It keeps only edits that compile and do nothing else, and gives the reason for each other one.</summary>
internal sealed class Registrations(SolutionEdits edits)
{
    /// <summary>The classes that get no registration.</summary>
    public CrowdedClasses Crowded { get; init; } = new([]);

    public Task<Solution> WatchAsync(
        Solution solution,
        IEnumerable<WatchedField> fields,
        Action<WatchedField, string> refuse
    ) =>
        ApplyAsync(
            solution,
            fields,
            (field, source, declaration) =>
            {
                var kind = field.Kind == WatchKind.Holder ? null : $"{field.Kind}";
                var edit = WatchEdit.Of(source, declaration, kind);
                edit.Flaw ??= HolderWatch.ObstacleIn(source.Document.Project);
                return edit;
            },
            refuse
        );

    /// <param name="solution">The code.</param>
    /// <param name="counters">Each counter, with the name of the field whose bytes it counts.</param>
    /// <param name="refuse">Gets the reason as a clause.</param>
    public Task<Solution> GaugeAsync(
        Solution solution,
        Dictionary<WatchedField, string> counters,
        Action<WatchedField, string> refuse
    ) =>
        ApplyAsync(
            solution,
            counters.Keys,
            (counter, source, declaration) =>
            {
                var edit = GaugeEdit.Of(source, declaration, counters[counter]);
                edit.Flaw ??= HolderWatch.SettingAgainstCode(source.Document.Project);
                return edit;
            },
            refuse
        );

    /// <summary>Makes the edit that a function gives for the declaration of each field.</summary>
    public Task<Solution> ApplyAsync(
        Solution solution,
        IEnumerable<WatchedField> fields,
        Func<WatchedField, AnalyzedDocument, SyntaxNode, SourceEdit> editOf,
        Action<WatchedField, string> refuse
    )
    {
        return CompilerErrors.ApplyWithoutNewAsync(
            solution,
            fields.ToArray(),
            async (current, field) =>
            {
                try
                {
                    var (source, declaration) = await DeclarationOfAsync(current, field);
                    var edit = editOf(field, source, declaration);
                    edit.Flaw ??= Crowded.ObstacleFor(source.Model.GetDeclaredSymbol(declaration)!);
                    if ((edit.Flaw ?? await MissingRuntimeAsync(source.Document.Project)) is { } obstacle)
                        throw new BadInputException(obstacle);
                    if (await CountingCheck.ObjectionAsync(edit, default) is { } change)
                        throw new BadInputException(change);
                    return await edits.CompleteAsync(
                        current,
                        SourceEdit.Apply(current, edit.Others.Prepend(edit).Where(file => !file.Changes.IsEmpty))
                    );
                }
                catch (BadInputException failure)
                {
                    refuse(field, failure.Message);
                    return current;
                }
            },
            (field, error) => refuse(field, $"that would cause {error}")
        );
    }

    /// <exception cref="BadInputException">It has none that can be edited.</exception>
    private static async Task<(AnalyzedDocument, SyntaxNode)> DeclarationOfAsync(Solution solution, WatchedField field)
    {
        foreach (var document in SolutionEdits.DocumentsOf(field.Path, solution))
        {
            var source = (await AnalyzedDocument.OfAsync(document, default))!;
            var symbol = DocumentationCommentId.GetFirstSymbolForDeclarationId(field.Id, source.Model.Compilation);
            if (
                symbol is { DeclaringSyntaxReferences: [var declaration, ..] }
                && declaration.SyntaxTree == source.Root.SyntaxTree
            )
                return (source, await declaration.GetSyntaxAsync());
        }

        throw new BadInputException("it is generated, or is a parameter. Store the value in a field.");
    }

    private static async Task<string?> MissingRuntimeAsync(Project project) =>
        await RuntimePackage.ObstacleAsync(project)
        ?? (
            await RuntimePackage.IsInAsync(project)
                ? null
                : $"its project lacks the runtime. Run this command again after: {RuntimePackage.InstallCommand}"
        );
}
