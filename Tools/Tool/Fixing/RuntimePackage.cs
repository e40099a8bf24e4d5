using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing;

/// <summary>Whether a project has the package <c>MemTrace</c>, in each of its frameworks that has loaded.</summary>
internal static class RuntimePackage
{
    /// <summary>It adds the tool's own version, however the solution manages its packages.</summary>
    public const string InstallCommand = "memtrace init --install";

    private const int OldestFramework = 8;

    public static async Task<bool> IsInAsync(Project project) =>
        (await FrameworksOfAsync(project)).All(code => TraceMembers.TypeIn(code) is not null);

    /// <summary>Why the package cannot be added, or null.</summary>
    public static async Task<string?> ObstacleAsync(Project project) =>
        (await FrameworksOfAsync(project)).Any(code =>
            code.ObjectType.ContainingAssembly.Identity.Version.Major < OldestFramework
        )
            ? $"the package MemTrace needs .NET {OldestFramework}, and {project.AssemblyName} has an older framework. Add a counter, and let the application read it."
            : null;

    private static async Task<IEnumerable<Compilation>> FrameworksOfAsync(Project project)
    {
        var targets = project.Solution.Projects.Where(target => target.FilePath == project.FilePath);
        var compiled = await Task.WhenAll(targets.Select(target => target.GetCompilationAsync()));
        return compiled.OfType<Compilation>().Where(code => code.ObjectType.TypeKind != TypeKind.Error);
    }
}
