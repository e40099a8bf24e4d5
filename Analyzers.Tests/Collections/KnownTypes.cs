using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Collections;

/// <summary>The types of the table of collections, as the metadata of the running .NET declares them.</summary>
internal static class KnownTypes
{
    public static List<INamedTypeSymbol> All { get; } =
    [
        .. Graphs
            .Closure<INamespaceOrTypeSymbol>([TestCompilation.Empty.GlobalNamespace], outer => outer
                    is INamespaceSymbol space
                    ? space.GetMembers()
                : outer.DeclaredAccessibility == Accessibility.Public ? outer.GetTypeMembers()
                : [])
            .OfType<INamedTypeSymbol>()
            .Where(type => type.DeclaredAccessibility == Accessibility.Public && type.IsKnownCollection()),
    ];

    public static IEnumerable<IMethodSymbol> MembersOf(ITypeSymbol type) =>
        type.GetMembers()
            .OfType<IMethodSymbol>()
            .Where(method =>
                method is { DeclaredAccessibility: Accessibility.Public, MethodKind: not MethodKind.Constructor }
            );

    public static IEnumerable<CollectionRow> RowsOf(IEnumerable<IMethodSymbol> members) =>
        members.Select(CollectionMembers.RowOf).OfType<CollectionRow>();
}
