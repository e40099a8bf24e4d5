using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings;
using MemTrace.Tool.Init;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Map;

/// <summary>The projects with the annotations that the map uses: the user's, or else proposed ones.</summary>
/// <param name="Projects">With those annotations.</param>
/// <param name="Notes">About the user's lines and settings.</param>
/// <param name="ProposalNotes">Says that the annotations are proposed ones.</param>
internal sealed record MapInput(
    IReadOnlyList<LoadedProject> Projects,
    IReadOnlyList<string> Notes,
    IReadOnlyList<string> ProposalNotes
)
{
    public static MapInput Of(IReadOnlyList<LoadedProject> projects)
    {
        List<string> notes =
        [
            .. projects.SelectMany(WrongLines).Distinct(),
            .. InitAdvice.AboutLibraries(ProjectCaches.UncheckedLibraryCaches(projects)),
        ];
        if (projects.Any(project => project.HasOwnAnnotations()))
            return new(projects, notes, []);

        var plan = new InitPlan(projects);
        var (sure, unsure) = (plan.Proposals.Count(line => line.IsSure), plan.Proposals.Count(line => !line.IsSure));
        var note =
            $"Nothing is annotated, so this map uses the library caches and the {Words.Count(sure, "line")} that 'memtrace init' would write."
            + (unsure > 0 ? $" That command also lists {Words.Count(unsure, "unsure line")}." : "");
        return new([.. projects.Select(plan.ApplyTo)], notes, [note]);
    }

    /// <summary>A mistyped line would leave its cache off the map in silence.</summary>
    private static IEnumerable<string> WrongLines(LoadedProject project) =>
        from file in SharedAnalysis.Of(project.Compilation, project.Options).Annotations(default).Problems.Get(default)
        from wrong in file
        where
            wrong.Line.IsUndecodable
            || wrong.Problem.Kind is not (AnnotationProblemKind.Unused or AnnotationProblemKind.MayExistElsewhere)
        select $"{project.Name}: {Path.GetFileName(file.Key)}({wrong.Line.Position.Start.Line + 1}): {wrong.Problem}";
}
