using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Holders.Projects;

/// <summary>Decides whether a project follows its references.</summary>
/// <remarks>
/// MSBuild sets the default of a build, but cannot set that of an editor. Both pass their properties in the same generated file, so
/// each would overwrite the other's value.
/// </remarks>
internal static class ReferenceFollowing
{
    /// <summary>The characters of referenced source that an editor follows by default. An edit can run their holder analysis again.</summary>
    public const int EditorLimit = 1_000_000;

    public static bool IsOn(Compilation project, AnalyzerOptions options) =>
        BuildProperties.FollowsReferences(options) ?? (IsInWorkspace(project) && SourceBelow(project) <= EditorLimit);

    /// <summary>An editor and <c>dotnet format</c> have the referenced projects as compilations. A build has their assemblies.</summary>
    public static bool IsInWorkspace(Compilation project) => project.References.OfType<CompilationReference>().Any();

    private static long SourceBelow(Compilation project) =>
        UnlinkedProject
            .CompilationsBelow([project])
            .SelectMany(below => below.SyntaxTrees)
            .Sum(file => (long)file.Length);
}
