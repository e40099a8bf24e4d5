using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Whether a project has the package <c>MemTrace</c>, in each of its frameworks that has loaded.</summary>
internal static class RuntimePackage
{
    /// <summary>It adds the tool's own version, however the solution manages its packages.</summary>
    public const string InstallCommand = "memtrace init --install";

    public const int OldestFramework = 11;

    /// <summary>Whether the framework is new enough for the package.</summary>
    public static bool Supports(Compilation code) =>
        code.ObjectType.ContainingAssembly.Identity.Version.Major >= OldestFramework;

    public static async Task<bool> IsInAsync(Project project) =>
        (await FrameworksOfAsync(project).ConfigureAwait(false)).All(code => TraceMembers.TypeIn(code) is not null);

    /// <summary>Why a project cannot call the runtime, and what to do. Null if it can.</summary>
    public static async Task<string?> WhyMissingAsync(Project project) =>
        await IsInAsync(project).ConfigureAwait(false) ? null
        : (await FrameworksOfAsync(project).ConfigureAwait(false)).All(Supports)
            ? $"its project lacks the runtime. Run this command again after: {InstallCommand}"
        : $"the package MemTrace needs .NET {OldestFramework}, and {project.AssemblyName} has an older framework. Add a counter, and let the application read it.";

    private static async Task<IEnumerable<Compilation>> FrameworksOfAsync(Project project)
    {
        var targets = project.Solution.Projects.Where(target =>
            target == project || (target.FilePath is not null && target.FilePath == project.FilePath)
        );
        var compiled = await Task.WhenAll(targets.Select(target => target.GetCompilationAsync())).ConfigureAwait(false);
        return compiled.OfType<Compilation>().Where(code => code.ObjectType.TypeKind != TypeKind.Error);
    }
}
