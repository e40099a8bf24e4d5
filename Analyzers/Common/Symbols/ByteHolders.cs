using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

/// <summary>The .NET types that hold bytes or text themselves, so that their length says how large they are.</summary>
internal static class ByteHolders
{
    /// <summary>A list of objects is none, because its length says nothing about the size of those objects.</summary>
    public static bool IsOne(ITypeSymbol? type)
    {
        if (type is null || !IsSystem(type))
            return false;
        var hasLength = type is IArrayTypeSymbol || ModelTable.Shipped.HasTag(ModelTag.Holds, type.Name, "*");
        return hasLength && (HeldIn(type) is not { } element || PlainTypes.IsScalar(element) || IsPlainStruct(element));
    }

    /// <summary>A struct of numbers, such as a sample or a pixel. One with a disposal or a memory attribute is a handle for other bytes.</summary>
    private static bool IsPlainStruct(ITypeSymbol type) =>
        type is INamedTypeSymbol { TypeKind: TypeKind.Struct, IsUnmanagedType: true, IsGenericType: false }
        && !type.GetMembers()
            .Any(member =>
                member.Name == nameof(IDisposable.Dispose)
                || member
                    .GetAttributes()
                    .Any(attribute => attribute.AttributeClass?.ContainingNamespace.Name == nameof(MemTrace))
            );

    /// <summary>The type itself, or the one inside its collections, tasks and tuples. Null if there is none, or several.</summary>
    public static ITypeSymbol? In(ITypeSymbol type) =>
        type switch
        {
            _ when IsOne(type) => type,
            INamedTypeSymbol { IsTupleType: true } tuple => InTuple(tuple),
            _ when IsSystem(type) && type.TypeKind != TypeKind.Delegate && HeldIn(type) is { } held => In(held),
            _ => null,
        };

    /// <summary>Whether a member may give the size of such a value. A .NET member that needs more than the value reads its content.</summary>
    public static bool IsMeasuredBy(IMethodSymbol method)
    {
        if (!NumericTypes.IsNumeric(method.ReturnType))
            return false;
        if (IsOne(method.ContainingType))
            return method.Parameters.IsEmpty;
        var readsContent = IsSystem(method.ContainingType) && method.Parameters.Length > 1;
        return !readsContent && method.Parameters.Any(parameter => IsOne(parameter.Type));
    }

    /// <summary>A string beside other elements may be only their key.</summary>
    private static ITypeSymbol? InTuple(INamedTypeSymbol tuple)
    {
        var holders = tuple
            .TupleElements.Select(element => In(element.Type))
            .Where(holder => holder is { SpecialType: not SpecialType.System_String });
        return holders.ToList() is [var only] ? only : null;
    }
}
