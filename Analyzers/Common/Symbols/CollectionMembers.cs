using MemTrace.Analyzers.Collections;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

/// <summary>Looks up symbols in the <see cref="CollectionTable"/>.</summary>
internal static class CollectionMembers
{
    /// <summary>Whether the table has a row for each public member of the type.</summary>
    public static bool IsKnownCollection(this ITypeSymbol type) =>
        CollectionTable.Shipped.Knows(NameOf(type)) && IsSystem(type) && !type.IsInSource();

    public static bool IsSet(this ITypeSymbol type) => type.SelfAndBases().Any(part => part.MetadataName == "ISet`1");

    /// <summary>What a method or accessor does with the elements. Null for a constructor, and for a name that says nothing in another type.</summary>
    public static CollectionOperation? Operation(this IMethodSymbol method)
    {
        if (method is not { MethodKind: not MethodKind.Constructor, ContainingType: { } type })
            return null;
        if (type.IsKnownCollection())
            return RowOf(method)?.Operation ?? CollectionOperation.Unknown;
        return method.OverriddenMethod?.Operation() ?? CollectionTable.Shipped.Presume(type.MetadataName, method.Name);
    }

    /// <summary>The same, where that rests on more than a name.</summary>
    public static CollectionOperation? KnownOperation(this IMethodSymbol method) =>
        method.ContainingType?.IsKnownCollection() == true ? method.Operation() : null;

    /// <summary>Whether the result of a method tells if a key is there.</summary>
    public static bool TestsKey(this IMethodSymbol method) =>
        method.OriginalDefinition.ReturnType.SpecialType == SpecialType.System_Boolean
        && method.Operation() is { Effect: CollectionEffect.Read, Target: ElementTarget.AtKey };

    /// <summary>The row for a member of a known collection, or null.</summary>
    public static CollectionRow? RowOf(IMethodSymbol method) =>
        CollectionTable.Shipped.Find(
            NameOf(method.ContainingType),
            method.Name,
            method.Definition().Parameters.Select(parameter => TypeNameOf(parameter.Type))
        );

    public static ArgumentRole RoleOf(IParameterSymbol parameter) =>
        parameter.ContainingSymbol is IMethodSymbol method && method.KnownOperation() is { Roles: [_, ..] roles }
            // 'map.TryAdd(key, value)' as an extension method has no parameter for its receiver.
            ? roles[parameter.Ordinal + (method.ReducedFrom is null ? 0 : 1)]
            : ArgumentRole.Other;

    /// <summary>The name of a type in the table.</summary>
    public static string NameOf(ITypeSymbol type) =>
        type.ContainingType is { } outer ? $"{outer.MetadataName}.{type.MetadataName}" : type.MetadataName;

    private static string TypeNameOf(ITypeSymbol type) =>
        type is IArrayTypeSymbol array ? TypeNameOf(array.ElementType) + "[]" : type.Name;
}
