global using static MemTrace.Analyzers.Common.FrameworkTypes;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

/// <summary>Tells the types of the base class library from all others.</summary>
internal static class FrameworkTypes
{
    /// <summary>An array, or a type in <c>System</c> or a namespace within it.</summary>
    public static bool IsSystem(ITypeSymbol type)
    {
        for (var space = type.ContainingNamespace; space is { IsGlobalNamespace: false }; space = space.ContainingNamespace)
        {
            if (space.ContainingNamespace.IsGlobalNamespace)
                return space.Name == "System";
        }

        return type is IArrayTypeSymbol;
    }

    public static bool IsSpanOrMemory(ITypeSymbol type) => type.MetadataName is "Span`1" or "ReadOnlySpan`1" or "Memory`1" or "ReadOnlyMemory`1" && IsSystem(type);

    /// <summary>Whether it is a .NET type that a row of the models names as a whole.</summary>
    public static bool IsTagged(ITypeSymbol type, ModelTag tag) => ModelTable.Shipped.HasTag(tag, type.Name, "*") && IsSystem(type);

    public static IEnumerable<ITypeSymbol> ArgumentsOf(ITypeSymbol? type) =>
        type switch
        {
            IArrayTypeSymbol array => [array.ElementType],
            IPointerTypeSymbol pointer => [pointer.PointedAtType],
            INamedTypeSymbol named => named.TypeArguments.Concat(ArgumentsOf(named.ContainingType)),
            _ => [],
        };

    /// <summary>What an array holds, or a generic type by its last argument: the elements of a list, the values of a dictionary. Null of any other type.</summary>
    public static ITypeSymbol? HeldIn(ITypeSymbol type) => type switch
    {
        IArrayTypeSymbol array => array.ElementType,
        INamedTypeSymbol { TypeArguments: [.., var held] } => held,
        _ => null,
    };

    /// <summary>The one thing within the framework's collections, tasks and tuples that is not the framework's; null where there is none, or more.</summary>
    public static ITypeSymbol? OnlyOwnIn(ITypeSymbol type) => type switch
    {
        ITypeParameterSymbol => type,
        INamedTypeSymbol { TypeKind: TypeKind.Class or TypeKind.Struct or TypeKind.Interface } when !IsSystem(type) => type,
        INamedTypeSymbol { IsTupleType: true } tuple => tuple.TupleElements.Select(static part => OnlyOwnIn(part.Type)).OfType<ITypeSymbol>().Distinct<ITypeSymbol>(SymbolEqualityComparer.Default).ToArray() is [var only] ? only : null,
        _ => type.TypeKind != TypeKind.Delegate && HeldIn(type) is { } held ? OnlyOwnIn(held) : null,
    };
}
