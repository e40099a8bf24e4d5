using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Common;

/// <summary>Tells where an annotation file comes from, by its path and the properties of the build.</summary>
internal static class AnnotationFileOrigin
{
    // The layout of an installed package, in any package folder: a version, and then a folder for build or content files.
    private static readonly Regex PackageLayout = new(
        @"[/.][0-9]+(\.[0-9]+){2,3}(-[\w.-]+)?/(build|buildTransitive|buildMultiTargeting|content|contentFiles)/",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    );

    public static bool IsPackage(string path, AnalyzerConfigOptions options) =>
        IsUnder(path, options, "build_property.NuGetPackageRoot") || PackageLayout.IsMatch(path.Replace('\\', '/'));

    /// <summary>Whether other projects or other target frameworks may use the file too.</summary>
    public static bool IsShared(string path, AnalyzerConfigOptions options) =>
        !IsUnder(path, options, "build_property.ProjectDir")
        || (options.TryGetValue("build_property.TargetFrameworks", out var frameworks) && frameworks.Length > 0);

    /// <summary>False if the host does not tell the project's folder.</summary>
    public static bool IsOutsideProject(string path, AnalyzerConfigOptions options) =>
        options.TryGetValue("build_property.ProjectDir", out _) && !IsUnder(path, options, "build_property.ProjectDir");

    private static bool IsUnder(string path, AnalyzerConfigOptions options, string property) =>
        options.TryGetValue(property, out var folder)
        && folder.Length > 0
        && path.Replace('\\', '/') is var file
        && file.StartsWith(folder.Replace('\\', '/').TrimEnd('/') + "/", StringComparison.OrdinalIgnoreCase)
        && !file.Contains("/../");
}
