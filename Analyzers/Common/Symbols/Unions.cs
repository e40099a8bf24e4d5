using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

/// <summary>The unions of C# 15. Every analysis lets a union stand for its content, as it does with <see cref="Nullable{T}"/>.</summary>
internal static class Unions
{
    /// <summary>A deeper union may contain any object. That ends <c>union Nest&lt;T&gt;(T, Nest&lt;T[]&gt;)</c>, whose cases get ever longer.</summary>
    private const int MaxTypeDepth = 6;

    /// <summary>Whether it is <c>IUnion</c>, which stands for any union.</summary>
    public static bool IsInterface(ITypeSymbol type) => type.Name == "IUnion" && IsSystem(type);

    /// <summary>The types that a union can contain. Empty for any other type.</summary>
    public static ImmutableArray<ITypeSymbol> CasesOf(ITypeSymbol type) =>
        !type.IsUnion ? []
        : DepthOf(type) <= MaxTypeDepth ? type.UnionCaseTypes
        : [.. type.SelfAndBases().Where(part => part.SpecialType == SpecialType.System_Object)];

    /// <summary>Whether it is the constructor or factory that puts one case into a union.</summary>
    public static bool Wraps(IMethodSymbol method) =>
        method switch
        {
            { MethodKind: MethodKind.Constructor, DeclaredAccessibility: Accessibility.Public, Parameters: [_] } =>
                method.ContainingType.IsUnion,
            { IsStatic: true, Name: "Create", Parameters: [_], ContainingType.Name: "IUnionMembers" } => method
                .ReturnType
                .IsUnion,
            _ => false,
        };

    /// <summary>Whether it is the <c>Value</c> of a union, or a field in which a union with its own code keeps a case.</summary>
    public static bool IsContent(ISymbol member) =>
        member is { IsStatic: false, ContainingType: { } union }
        && (union.IsUnion || IsInterface(union))
        && (
            member is IFieldSymbol or IPropertySymbol { Name: "Value" }
            || (member as IPropertySymbol)?.IsAutomatic() == true
        )
        && member.HeldType() is { } held
        && (held.SpecialType == SpecialType.System_Object || IsCase(held.WithoutNullable(), union));

    public static bool IsCase(ITypeSymbol type, ITypeSymbol union) =>
        CasesOf(union).Contains(type, SymbolEqualityComparer.Default);

    private static int DepthOf(ITypeSymbol type) =>
        type switch
        {
            IArrayTypeSymbol array => 1 + DepthOf(array.ElementType),
            INamedTypeSymbol { TypeArguments: [_, ..] arguments } => 1 + arguments.Max(DepthOf),
            _ => 0,
        };
}
