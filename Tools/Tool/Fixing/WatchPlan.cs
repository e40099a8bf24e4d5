using MemTrace.CodeFixes;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Counting;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Reports;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing;

/// <summary>Says for the warnings that a pass has left whether a watch of their field would fix them.</summary>
/// <param name="failures">Why an earlier watch of a field was of no use.</param>
internal sealed class WatchPlan(IReadOnlyDictionary<WatchedField, string> failures)
{
    private readonly Dictionary<(string Rule, SourceRange? Place), Candidate> _candidates = [];

    /// <summary>The fields that can be watched now.</summary>
    public List<WatchedField> FieldsFor(IEnumerable<Finding> warnings) =>
        [.. Possible(warnings).Where(one => one.HasRuntime).Select(one => one.Field).Distinct()];

    public async Task AddAsync(AnalyzedDocument source, Diagnostic warning)
    {
        if (Fault.TryCreate(source, warning, default) is not { } fault || HolderWatch.EditFor(fault) is not { } edit)
            return;
        var document = source.Document.Project.Solution.GetDocument(fault.Holder!.Locations[0].SourceTree)!;
        var field = WatchedField.Of(fault.Holder);
        var obstacle = edit.Flaw
            ?? failures.GetValueOrDefault(field)
            ?? await RuntimePackage.ObstacleAsync(document.Project);
        _candidates.TryAdd(
            (warning.Id, SourceRange.Of(warning.Location)),
            new(field, await RuntimePackage.IsInAsync(document.Project), obstacle)
        );
    }

    /// <summary>The line that follows the reason why a warning has no exact fix, after a line break. Empty if it is about no field.</summary>
    public string RemarkOn(Finding warning) =>
        Find(warning) switch
        {
            null => "",
            { Obstacle: { } obstacle } => $"\nThe field cannot be watched, because {obstacle}",
            { HasRuntime: true } =>
                "\n'memtrace fix --watch' would add a call of MemoryTrace.Watch, which measures the field at run time.",
            _ =>
                "\nWith the package MemTrace, 'memtrace fix --watch' would add a call of MemoryTrace.Watch, which measures the field at run time.",
        };

    public IEnumerable<string> NextSteps(IEnumerable<Finding> warnings) =>
        from candidate in Possible(warnings)
        group candidate by candidate.HasRuntime into same
        let effect = $"'memtrace fix --watch' would fix {Words.Count(same.Count(), "warning")}"
        select same.Key ? effect + "." : $"{effect} after: {RuntimePackage.InstallCommand}";

    private Candidate? Find(Finding warning) => _candidates.GetValueOrDefault((warning.Rule.Id, warning.Place));

    private IEnumerable<Candidate> Possible(IEnumerable<Finding> warnings) =>
        warnings.Select(Find).OfType<Candidate>().Where(one => one.Obstacle is null);

    private sealed record Candidate(WatchedField Field, bool HasRuntime, string? Obstacle);
}

/// <summary>A field, named so that edits and frameworks do not matter.</summary>
/// <param name="Id">Its documentation ID.</param>
/// <param name="Path">The file that declares it.</param>
internal sealed record WatchedField(string Id, string Path)
{
    public WatchKind Kind { get; init; } = WatchKind.Holder;

    /// <summary>With its class, as the trace names it. An id such as <c>F:Shop.Cache`1._pages</c> gives <c>Cache._pages</c>.</summary>
    public string Name => string.Join('.', Id.Split(':', '.').TakeLast(2).Select(part => part.Split('`')[0]));

    public static WatchedField Of(ISymbol field) =>
        new(field.GetDocumentationCommentId() ?? field.Name, field.Locations[0].SourceTree!.FilePath);
}
