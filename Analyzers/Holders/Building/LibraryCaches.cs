using MemTrace.Analyzers.Common;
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
        from type in PublicTypesIn(library)
        from method in type.GetMembers().OfType<IMethodSymbol>()
        where Retrieves(method)
        select method;

    public static bool Retrieves(IMethodSymbol method) =>
        CacheLibraries.Includes(method.ContainingAssembly?.Name) && method.HasTag(ModelTag.Retrieves);

    /// <summary>The cached value is the result or an <c>out</c> argument, or is written to a writer.</summary>
    public static bool IsSource(IMethodSymbol method, int port) =>
        Retrieves(method)
        && (port == 0 || method.Parameters[port - 1].RefKind == RefKind.Out || port == PortOfWriter(method));

    public static int? PortOfWriter(IMethodSymbol method) =>
        Retrieves(method)
            ? method.Parameters.FirstOrDefault(parameter => parameter.Type.Name == "IBufferWriter")?.Ordinal + 1
            : null;

    /// <summary>The source that stands for an enumeration of a cache. An interface declares no enumerator. Null for any other type.</summary>
    public static IMethodSymbol? ReaderOf(ITypeSymbol type) =>
        CacheLibraries.Includes(type.ContainingAssembly?.Name) && SequenceOf(type) is not null
            ? type.SelfAndBases()
                .SelectMany(part => part.GetMembers().OfType<IMethodSymbol>())
                .Where(Retrieves)
                .OrderBy(method => method.Name != WellKnownMemberNames.GetEnumeratorMethodName)
                .FirstOrDefault()
            : null;

    public static ITypeSymbol? SequenceOf(ITypeSymbol cache) =>
        cache.AllInterfaces.FirstOrDefault(face =>
            face.OriginalDefinition.SpecialType == SpecialType.System_Collections_Generic_IEnumerable_T
        );

    /// <summary>The caches whose enumeration a source stands for.</summary>
    public static IEnumerable<INamedTypeSymbol> ReadBy(ISymbol source) =>
        source is IMethodSymbol method && Retrieves(method) && SequenceOf(method.ContainingType) is not null
            ? PublicTypesIn(method.ContainingAssembly)
                .Where(type => SymbolFacts.Same(ReaderOf(type)?.OriginalDefinition, method))
            : [];

    private static IEnumerable<INamedTypeSymbol> PublicTypesIn(IAssemblySymbol library) =>
        ShapeTable.TypesIn(library.GlobalNamespace).Where(type => type.DeclaredAccessibility == Accessibility.Public);
}
