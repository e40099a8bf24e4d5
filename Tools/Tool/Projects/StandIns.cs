using System.Runtime.InteropServices;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Projects;

/// <summary>
/// Completes the projects that have not loaded, such as those for a framework that is not installed. They get the libraries of this
/// .NET. That is enough to find caches and holders, but not for the verdicts of a check.
/// </summary>
internal static class StandIns
{
    private static readonly string[] s_coreLibraries = ["mscorlib.dll", "netstandard.dll", "System.Runtime.dll"];
    private static readonly string[] s_packs = ["Microsoft.NETCore.App.Ref", "Microsoft.AspNetCore.App.Ref"];
    private static readonly Lazy<List<MetadataReference>> s_libraries = new(() => [.. s_packs.SelectMany(LibrariesOf)]);

    public static bool AreNeededBy(Project project) => !project.MetadataReferences.Any(IsCoreLibrary);

    public static Solution AddTo(Solution solution, IReadOnlyList<ProjectId> failed)
    {
        foreach (var id in failed)
            solution = WithoutMissingProjects(solution.GetProject(id)!).Solution;
        foreach (var id in failed)
            solution = WithLibraries(ProjectText.Complete(solution.GetProject(id)!)).Solution;
        foreach (var id in failed)
            solution = WithIndirectReferences(solution.GetProject(id)!).Solution;
        return solution;
    }

    /// <summary>If MSBuild cannot evaluate a project, the workspace gives it this runtime's facade, which has no types.</summary>
    private static bool IsCoreLibrary(MetadataReference library) =>
        s_coreLibraries.Contains(NameOf(library), StringComparer.OrdinalIgnoreCase)
        && !library.Display!.StartsWith(RuntimeEnvironment.GetRuntimeDirectory(), StringComparison.Ordinal);

    /// <summary>Roslyn cannot add a reference to a project that has one to a missing project.</summary>
    private static Project WithoutMissingProjects(Project project) =>
        project.WithProjectReferences([.. project.ProjectReferences]);

    private static Project WithLibraries(Project project) =>
        project.WithMetadataReferences(
            s_libraries
                .Value.Concat(project.MetadataReferences.OfType<PortableExecutableReference>())
                .DistinctBy(NameOf)
        );

    /// <summary>A build learns of these from the restore.</summary>
    private static Project WithIndirectReferences(Project project)
    {
        var (solution, graph) = (project.Solution, project.Solution.GetProjectDependencyGraph());
        var direct = project.ProjectReferences.Select(reference => FileOf(reference.ProjectId));
        var indirect = graph
            .GetProjectsThatThisProjectTransitivelyDependsOn(project.Id)
            .Where(solution.ContainsProject)
            .OrderBy(id => solution.GetProject(id)!.Name, StringComparer.Ordinal)
            .ExceptBy(direct, FileOf);
        return project.AddProjectReferences([.. indirect.Select(id => new ProjectReference(id))]);

        string? FileOf(ProjectId id) => solution.GetProject(id)!.FilePath;
    }

    private static string? NameOf(MetadataReference library) => Path.GetFileName(library.Display);

    /// <summary>Empty if the SDK was installed without that pack.</summary>
    private static IEnumerable<MetadataReference> LibrariesOf(string pack)
    {
        var folder = Path.GetFullPath($"../../../packs/{pack}", RuntimeEnvironment.GetRuntimeDirectory());
        return (Directory.Exists(folder) ? Directory.GetDirectories(folder) : [])
            .Select(version => Path.Combine(version, "ref", $"net{Environment.Version.ToString(2)}"))
            .Where(Directory.Exists)
            .Take(1)
            .SelectMany(libraries => Directory.GetFiles(libraries, "*.dll").Order(StringComparer.Ordinal))
            .Select(library => MetadataReference.CreateFromFile(library));
    }
}
