using MemTrace.Analyzers.Common;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Discovery;

/// <summary>Finds the uses of cache libraries, which need a setting and no annotation.</summary>
internal static class LibraryCacheFinder
{
    /// <summary>The cache types that are named in projects without <c>MemTraceLibraryCaches</c>.</summary>
    public static List<string> Unchecked(SolutionCode code) =>
        [
            .. code
                .Files.GroupBy(file => file.Compilation, file => file.SyntaxTree)
                .Where(project => !BuildProperties.ChecksLibraryCaches(code.ProjectOf(project.Key.Assembly)!.Options))
                .SelectMany(project => ProjectCaches.LibraryCachesIn(project.Key, project))
                .Select(cache => cache.Name)
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
}
