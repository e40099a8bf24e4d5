using Microsoft.VisualStudio.SolutionPersistence.Model;

namespace MemTrace.Tool.Projects;

/// <summary>Tells which projects a build of a solution leaves out. Its restore leaves them out too.</summary>
internal static class SolutionConfiguration
{
    /// <summary>Their paths as the solution has them. Empty if it lacks the configuration or the platform that the properties ask for.</summary>
    public static IEnumerable<string> UnbuiltProjects(
        SolutionModel solution,
        IReadOnlyDictionary<string, string> properties
    )
    {
        // A solution in XML need not list the usual configurations.
        var configuration = Choose(
            "Configuration",
            solution.BuildTypes is [] ? ["Debug", "Release"] : solution.BuildTypes,
            "Debug"
        );
        var platform = Choose(
            "Platform",
            solution.Platforms is [] ? ["Any CPU"] : solution.Platforms,
            "Mixed Platforms",
            "Any CPU"
        );
        return configuration is null || platform is null
            ? []
            : solution
                .SolutionProjects.Where(project => !project.GetProjectConfiguration(configuration, platform).Build)
                .Select(project => project.FilePath);

        string? Choose(string property, IReadOnlyList<string> listed, params string[] defaultsOfMSBuild)
        {
            var wanted = properties.TryGetValue(property, out var value) ? [value] : defaultsOfMSBuild.Concat(listed);
            return wanted
                .SelectMany(name => listed.Intersect([name], StringComparer.OrdinalIgnoreCase))
                .FirstOrDefault();
        }
    }
}
