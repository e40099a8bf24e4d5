using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Counting;
using MemTrace.CodeFixes.Editing;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>Keeps only the registrations whose files can be saved, and with which every project and framework compiles.</summary>
/// <param name="edits">Relates documents to files.</param>
/// <param name="crowded">The classes that get no registration.</param>
internal sealed class SavedRegistrations(SolutionEdits edits, CrowdedClasses crowded) : Registrations(default)
{
    protected override Task<Solution> ApplyAsync(
        Solution solution,
        FieldId[] fields,
        Func<FieldId, AnalyzedDocument, SyntaxNode, SourceEdit> editOf,
        Action<FieldId, string> refuse
    ) =>
        NewErrors.ApplyWithoutNewAsync(
            solution,
            fields,
            (current, field) => base.ApplyAsync(current, [field], editOf, refuse),
            (field, error) => refuse(field, $"that would cause {error}")
        );

    protected override async Task<(Solution Edited, string? Obstacle)> CompleteAsync(
        Solution edited,
        List<SourceEdit> files,
        ISymbol field
    )
    {
        try
        {
            var before = files[0].Source.Document.Project.Solution;
            return (await edits.CompleteAsync(before, edited), crowded.ObstacleFor(field));
        }
        catch (BadInputException failure)
        {
            return (edited, failure.Message);
        }
    }
}
