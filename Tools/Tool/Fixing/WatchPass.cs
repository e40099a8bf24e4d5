using MemTrace.Analyzers.Holders.Collections;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Rules.Holding;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Editing;
using MemTrace.CodeFixes.Watching;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing;

/// <summary>Watches fields, and the storage of their caches. A watch changes no other verdict, so one check after all edits is enough.</summary>
internal sealed class WatchPass(SolutionEdits edits)
{
    /// <summary>Each field that was tried, with what to say if its warning stays. None is tried twice.</summary>
    public Dictionary<WatchedField, string> Tried { get; } = [];

    /// <summary>About the storage that could not be watched, or whose bytes may still be missing from the trace.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>Returns the same solution if no field could be watched.</summary>
    public async Task<Solution> RunAsync(Solution solution, List<WatchedField> fields, HolderFindings holders)
    {
        const string StillReported = "its warning stays with the watch. Review the new call.";
        fields.ForEach(field => Tried[field] = StillReported);
        solution = await WatchAsync(solution, fields, (field, reason) => Tried[field] = reason);

        var lenders =
            from holder in holders.Holders
            where
                holder.Kind == HolderKind.Field
                && holder.Symbol.Locations is [{ IsInSource: true }, ..]
                && Tried.GetValueOrDefault(WatchedField.Of(holder.Symbol)) == StillReported
            from store in holder.Stores
            select store.Source;
        List<WatchedField> storage =
        [
            .. from stored in CacheStorage.UnwatchedOf([.. lenders], holders.NewGraph(default))
            let field = WatchedField.Of(stored.Field)
            where !Tried.ContainsKey(field)
            select field with
            {
                Kind = stored.IsCounted ? WatchKind.CountedCache : WatchKind.Cache,
            },
        ];
        Notes.AddRange(
            storage
                .Where(field => field.Kind == WatchKind.CountedCache)
                .Select(field =>
                    $"'{NameOf(field)}' has its own count, so a watch adds none of its bytes. If that count is not in the trace yet, give it a Gauge."
                )
        );
        return await WatchAsync(solution, storage, (field, reason) =>
            Notes.Add(
                $"The holders are also charged for bytes that are still cached. '{NameOf(field)}' cannot be watched, because {reason}"
            )
        );
    }

    private static string NameOf(WatchedField field) => field.Id.Split(':')[^1];

    private Task<Solution> WatchAsync(
        Solution solution,
        List<WatchedField> fields,
        Action<WatchedField, string> refuse
    ) =>
        CompilerErrors.ApplyWithoutNewAsync(
            solution,
            fields.ToArray(),
            async (current, field) =>
            {
                try
                {
                    var edit = await EditForAsync(current, field);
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

    /// <exception cref="BadInputException">The field cannot be watched.</exception>
    private static async Task<SourceEdit> EditForAsync(Solution solution, WatchedField field)
    {
        foreach (var document in SolutionEdits.DocumentsOf(field.Path, solution))
        {
            var (source, project) = ((await AnalyzedDocument.OfAsync(document, default))!, document.Project);
            if (
                DocumentationCommentId.GetFirstSymbolForDeclarationId(field.Id, source.Model.Compilation)
                is not { DeclaringSyntaxReferences: [var declaration, ..] }
            )
                continue;
            var edit = WatchEdit.Of(
                source,
                await declaration.GetSyntaxAsync(),
                field.Kind == WatchKind.Holder ? null : $"{field.Kind}"
            );
            var obstacle = edit.Flaw ?? HolderWatch.ObstacleIn(project) ?? await RuntimePackage.ObstacleAsync(project);
            if (obstacle is null && !await RuntimePackage.IsInAsync(project))
                obstacle =
                    $"its project lacks the runtime. Watch it as {field.Kind} after: {RuntimePackage.InstallCommand}";
            return obstacle is null ? edit : throw new BadInputException(obstacle);
        }

        throw new BadInputException("it is generated, or is a parameter. Store the value in a field.");
    }
}
