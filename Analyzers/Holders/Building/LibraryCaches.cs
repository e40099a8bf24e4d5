using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>The sources in the <see cref="CacheLibraries"/>: each overload of the <c>retrieves</c> rows.</summary>
internal static class LibraryCaches
{
    public static IEnumerable<IMethodSymbol> SourcesIn(Compilation compilation) =>
        from library in compilation.SourceModule.ReferencedAssemblySymbols
        where CacheLibraries.Includes(library.Name)
        from type in ShapeTable.TypesIn(library.GlobalNamespace)
        where type.DeclaredAccessibility == Accessibility.Public
        from method in type.GetMembers().OfType<IMethodSymbol>()
        where Retrieves(method)
        select method;

    public static bool Retrieves(IMethodSymbol method) =>
        CacheLibraries.Includes(method.ContainingAssembly?.Name) && method.HasTag(ModelTag.Retrieves);

    /// <summary>The cached value is the result or an <c>out</c> argument.</summary>
    public static bool IsSource(IMethodSymbol method, int port) =>
        Retrieves(method) && (port == 0 || method.Parameters[port - 1].RefKind == RefKind.Out);
}
