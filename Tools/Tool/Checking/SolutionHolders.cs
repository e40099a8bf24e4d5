using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Rules.Holding;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Checking;

/// <summary>Follows cached bytes through all projects at once, also between siblings that no executable joins.</summary>
internal sealed class SolutionHolders
{
    private readonly List<LoadedProject> _projects;
    private readonly LinkedProjects _linked;
    private readonly ILookup<LoadedProject?, Finding> _findings;

    /// <param name="targets">The checked projects. Of a project's frameworks, the first stands for it.</param>
    public SolutionHolders(IEnumerable<LoadedProject> targets)
    {
        _projects = [.. targets.DistinctBy(project => project.Path)];
        _linked = Link(_projects);

        // The check of a single project finds its holders itself.
        var found =
            _linked.Projects.Length > 1
                ? new HolderFindings(_linked, (owner, file) => owner.GetSemanticModel(file), PathFindings, default).In(
                    _ => true,
                    default
                )
                : [];
        _findings = found.SelectMany(Describe).ToLookup(pair => pair.Project, pair => pair.Finding);
    }

    public static LinkedProjects Link(IEnumerable<LoadedProject> targets) =>
        LinkedProjects.OfSolution(
            [.. targets.DistinctBy(project => project.Path).Select(project => (project.Compilation, project.Options))],
            default
        );

    /// <summary>Adds the holders of a project to the result of its own check.</summary>
    public TargetResult AddTo(TargetResult own, LoadedProject project)
    {
        var added = _findings[project].ToList();
        var warned = added
            .Where(finding => finding.Rule.Id == Descriptors.MT1010UncountedHolder.Id)
            .Select(finding => finding.Place)
            .ToHashSet();
        var undecidedAlone = own.Findings.Where(finding =>
            finding.Rule.Id == Descriptors.MT5001CouldNotBeChecked.Id && warned.Contains(finding.Place)
        );
        var seesAnnotations = _linked.Projects.Any(linked =>
            (linked.Contracts is not null || linked.ChecksLibraryCaches)
            && linked.Compilation.AssemblyName == project.Compilation.AssemblyName
        );
        return own with
        {
            IsAnnotated = own.IsAnnotated || seesAnnotations || added.Count > 0,
            Findings = Finding.Merge([.. own.Findings.Except(undecidedAlone), .. added]),
        };
    }

    private LoadedProject? OwnerOf(Location place) =>
        _projects.Find(project => project.Compilation.ContainsSyntaxTree(place.SourceTree!));

    private IEnumerable<Analyzers.Rules.Finding> PathFindings(SyntaxTree file, CancellationToken cancellation) =>
        OwnerOf(file.GetLocation(default))?.PathFindings(file, cancellation) ?? [];

    /// <summary>A holder in a project that is not checked is shown with a checked project on its chain. No baseline there can name it.</summary>
    private IEnumerable<(LoadedProject? Project, Finding Finding)> Describe(Diagnostic holder)
    {
        var compilation = _linked
            .Projects.Last(project => project.Compilation.ContainsSyntaxTree(holder.Location.SourceTree!))
            .Compilation;
        var (owner, passed) = (
            OwnerOf(holder.Location),
            holder.AdditionalLocations.Select(OwnerOf).OfType<LoadedProject>().Distinct().ToList()
        );
        return from effective in CompilationWithAnalyzers.GetEffectiveDiagnostics([holder], compilation)
            where effective.Severity != DiagnosticSeverity.Hidden
            let finding = Finding.Of(effective, compilation) with
            {
                FoundThrough =
                [
                    .. passed.Where(other => other != owner).Select(other => (other.Path, other.Framework)),
                ],
            }
            select owner is null
                ? (passed.FirstOrDefault(), finding with { Member = null, Holder = null })
                : (owner, finding);
    }
}
