using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

/// <summary>Tells from a .NET type alone what kind of buffer it is.</summary>
internal static class BufferTypes
{
    /// <summary>A buffer of fixed length whose elements are all units, or one of bytes that grows.</summary>
    public static bool IsBuffer(ITypeSymbol type, Func<ITypeSymbol, bool> isUnit) =>
        IsByteBuilder(type)
        || ((type is IArrayTypeSymbol || IsTagged(type, ModelTag.Buffers)) && ArgumentsOf(type).All(isUnit));

    /// <summary>A <c>MemoryStream</c>, a <c>List&lt;byte&gt;</c>, or a class that derives from one.</summary>
    public static bool IsByteBuilder(ITypeSymbol type) =>
        type is INamedTypeSymbol
        && type.SelfAndBases().Any(part => IsTagged(part, ModelTag.Builds) && ArgumentsOf(part).All(IsByte));

    /// <summary>It shows all or a part of other buffers, and keeps them alive.</summary>
    public static bool IsView(ITypeSymbol? type) =>
        type is not null
        && (IsSpanOrMemory(type) || (type.MetadataName is "ArraySegment`1" or "ReadOnlySequence`1" && IsSystem(type)));

    public static bool IsByte(ITypeSymbol type) => type.SpecialType == SpecialType.System_Byte;

    /// <summary>It holds bytes or text itself. The length of a list of objects says nothing about the size of those objects.</summary>
    public static bool HasSizeAsLength(ITypeSymbol? type)
    {
        if (type is null || !IsSystem(type))
            return false;
        var hasLength = type is IArrayTypeSymbol || IsTagged(type, ModelTag.Holds);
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

    /// <summary>The type whose length is a size: the type itself, or the one inside its collections, tasks and tuples. Null if there is none, or several.</summary>
    public static ITypeSymbol? In(ITypeSymbol type) =>
        type switch
        {
            _ when HasSizeAsLength(type) => type,
            INamedTypeSymbol { IsTupleType: true } tuple => InTuple(tuple),
            _ when IsSystem(type) && type.TypeKind != TypeKind.Delegate && HeldIn(type) is { } held => In(held),
            _ => null,
        };

    /// <summary>Whether a member may give the size of such a value. A .NET member that needs more than the value reads its content.</summary>
    public static bool IsMeasuredBy(IMethodSymbol method)
    {
        if (!NumericTypes.IsNumeric(method.ReturnType))
            return false;
        if (HasSizeAsLength(method.ContainingType))
            return method.Parameters.IsEmpty;
        var readsContent = IsSystem(method.ContainingType) && method.Parameters.Length > 1;
        return !readsContent && method.Parameters.Any(parameter => HasSizeAsLength(parameter.Type));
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
