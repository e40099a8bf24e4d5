using MemTrace.Analyzers.Findings.Holding;
using MemTrace.CodeFixes;
using MemTrace.CodeFixes.Checking;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Fixing;

/// <summary>Lets the fixes see what <c>memtrace check</c> sees.</summary>
internal sealed class SolutionFixHost(
    IReadOnlyList<SolutionProject> projects,
    AddedSettings settings,
    RecentHolders recent,
    UnfixedReasons refusals
) : FixHost
{
    public override bool SelectsWholeProjects => true;

    public override AnalyzerOptions OptionsOf(Project project) => settings.AddTo(project.AnalyzerOptions);

    public override async Task<HolderFindings?> HoldersAsync(Solution solution, CancellationToken cancellationToken)
    {
        var targets = await TargetsAsync(solution, cancellationToken);
        var isOneProject = targets is [var only] && !only.Compilation.References.OfType<CompilationReference>().Any();
        return isOneProject ? null : recent.Of(targets);
    }

    /// <summary>The same, also for a lone project.</summary>
    public async Task<HolderFindings> AllHoldersAsync(Solution solution) =>
        recent.Of(await TargetsAsync(solution, default));

    /// <summary>Finds the warnings of a job again, because earlier jobs may have moved or removed those of the check.</summary>
    public async Task<SelectedFindings> StartAsync(FixJob job, Solution solution)
    {
        var source = (await AnalyzedDocument.OfAsync(solution.GetDocument(job.Document)!, this, default))!;
        var shown = await source.ShownAsync(default);
        recent.StartEdits();
        return new(source, [.. shown.Where(finding => finding.Id == job.Rule)]);
    }

    /// <summary>The same host, for checks whose refusals are not shown.</summary>
    public SolutionFixHost WithoutRefusals() => new(projects, settings, recent, new());

    public override void OnRejected(Diagnostic finding, string reason) =>
        refusals.Add(finding, $"The fix is refused, because {reason}");

    private ValueTask<List<LoadedProject>> TargetsAsync(Solution solution, CancellationToken cancellationToken) =>
        projects
            .ToAsyncEnumerable()
            .SelectMany(project =>
                project.In(solution).CompileAsync(settings).Where(one => !ProjectSettings.IsExempt(one.Options)).Take(1)
            )
            .ToListAsync(cancellationToken);
}
