using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Rules;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Checking;

/// <summary>What the build of a project shows with <c>MemTraceFollowReferences</c>.</summary>
/// <remarks>
/// More code in sight can both prove and excuse a holder. So neither the project alone nor the whole solution has all findings of that
/// build, and the rules run once more on exactly the projects that it reads.
/// </remarks>
/// <param name="Holders">Those that it sees.</param>
/// <param name="OwnFindings">What the rules report in the project's own files.</param>
internal sealed record FollowingBuild(HolderFindings Holders, IReadOnlyList<Diagnostic> OwnFindings)
{
    /// <summary>Null if there is nothing to follow.</summary>
    /// <param name="project">The project that is built.</param>
    /// <param name="targets">The projects whose settings are known.</param>
    public static async Task<FollowingBuild?> RunAsync(LoadedProject project, IReadOnlyList<LoadedProject> targets)
    {
        var below = UnlinkedProject.CompilationsBelow([project.Compilation]).ConvertAll(one => InputOf(one, targets));
        var linked = LinkedProjects.Following(
            UnlinkedProject.Analyzed(project.Compilation, project.Options),
            project.Analysis.Contracts(default),
            below,
            ReferenceManifest.Empty,
            default
        );
        if (linked.Projects.Length == 1)
            return null;

        var analysis = project.Analysis.Following(linked, new SharedModels(targets).Of);
        var own = await project
            .Compilation.WithAnalyzers(AllRules.Reading(analysis), project.Options)
            .GetAnalyzerDiagnosticsAsync();
        return new(analysis.Holders(default), own);
    }

    /// <summary>The findings of its holders, in any project. One in a project below costs another analysis, so those that are shown already are left out.</summary>
    public IEnumerable<Diagnostic> HoldersBeyond(IEnumerable<Diagnostic> shown)
    {
        var known = shown.Select(finding => (finding.Location, finding.Id)).ToHashSet();
        var others = Holders.Holders.Where(holder =>
            !known.Contains((holder.Location, HolderFinding.RuleFor(holder).Id))
        );
        return Holders.For(others, default).Select(finding => FindingDiagnostic.Create(finding));
    }

    /// <summary>A checked project can differ from the referenced compilation, because it may lack its baseline.</summary>
    private static UnlinkedProject InputOf(Compilation referenced, IReadOnlyList<LoadedProject> targets) =>
        targets.FirstOrDefault(target =>
            target.Compilation.AssemblyName == referenced.AssemblyName
            && target.Compilation.SyntaxTrees.All(referenced.ContainsSyntaxTree)
        )
            is { } known
            ? UnlinkedProject.Followed(known.Compilation, known.Options)
            : UnlinkedProject.Followed(referenced, new([]));
}
