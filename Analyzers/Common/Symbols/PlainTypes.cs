using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

/// <summary>Which types say something of a copy without holding it: numbers, texts, and the framework's collections, tuples and tasks of them.</summary>
internal static class PlainTypes
{
    public static bool IsPlain(ITypeSymbol? type) => type switch
    {
        // Bytes may be the payload.
        null or { SpecialType: SpecialType.System_Byte } => false,
        { SpecialType: SpecialType.System_String or SpecialType.System_Boolean or SpecialType.System_Char or SpecialType.System_DateTime } or { TypeKind: TypeKind.Enum } => true,
        IArrayTypeSymbol array => IsPlain(array.ElementType),
        INamedTypeSymbol { TypeArguments: { IsEmpty: false } arguments } generic => IsSystem(generic) && arguments.All(IsPlain),
        _ => NumericTypes.IsNumeric(type),
    };

    /// <summary>Numbers, truth values, enums and times are no copies, whatever makes them: <c>[TracksMemory] T Get()</c> of a store of counters.</summary>
    public static bool IsScalar(ITypeSymbol type) =>
        ResultTypes.IsPlainValue(type) || type.TypeKind == TypeKind.Enum || type.SpecialType is SpecialType.System_Char or SpecialType.System_DateTime ||
        type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T, TypeArguments: [var underlying] } && IsScalar(underlying) ||
        type is { Name: "DateTimeOffset" or "DateOnly" or "TimeOnly" or "TimeSpan" or "Guid", ContainingNamespace: { Name: "System", ContainingNamespace.IsGlobalNamespace: true } };
}
