using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Discovery;

/// <summary>Finds the uses of cache libraries, which need a setting and no annotation.</summary>
internal static class LibraryCacheFinder
{
    /// <summary>The cache types that are named in projects without <c>MemTraceLibraryCaches</c>.</summary>
    public static List<string> Unchecked(SolutionCode code) =>
        [
            .. code
                .Files.GroupBy(file => file.Compilation)
                .Where(project => !BuildProperties.ChecksLibraryCaches(code.ProjectOf(project.Key.Assembly)!.Options))
                .SelectMany(project => NamedIn(project.Key, project))
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Every web project references <c>IMemoryCache</c>, so a reference alone says nothing.</summary>
    private static IEnumerable<string> NamedIn(Compilation project, IEnumerable<SemanticModel> files)
    {
        var caches = LibraryCaches
            .SourcesIn(project)
            .Select(source => source.ContainingType)
            .ToLookup(type => type.Name);
        return from file in caches.Count > 0 ? files : []
            from name in file.SyntaxTree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>()
            from cache in caches[name.Identifier.ValueText]
            where SymbolEqualityComparer.Default.Equals(cache, file.GetSymbolInfo(name).Symbol?.OriginalDefinition)
            select cache.Name;
    }
}
