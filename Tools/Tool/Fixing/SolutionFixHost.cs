using MemTrace.Analyzers.Rules.Holding;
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
    Refusals refusals
) : FixHost
{
    /// <summary>The check of one file's last edit is also the start of the next file.</summary>
    private (Solution? Solution, HolderFindings? Holders) _latest;

    public override AnalyzerOptions OptionsOf(Project project) => settings.AddTo(project.AnalyzerOptions);

    public override async Task<HolderFindings?> HoldersAsync(Solution solution, CancellationToken cancellationToken)
    {
        if (_latest.Solution == solution)
            return _latest.Holders;

        var targets = await TargetsAsync(solution, cancellationToken);
        var isOneProject = targets is [var only] && !only.Compilation.References.OfType<CompilationReference>().Any();
        _latest = (solution, isOneProject ? null : SolutionHolders.Analyze(targets));
        return _latest.Holders;
    }

    /// <summary>The same, also for a lone project.</summary>
    public async Task<HolderFindings> AllHoldersAsync(Solution solution) =>
        await HoldersAsync(solution, default) ?? SolutionHolders.Analyze(await TargetsAsync(solution, default));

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
