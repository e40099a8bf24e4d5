using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>How the runtime lays objects out on the heap. Sizes are bytes.</summary>
internal static class HeapLayout
{
    public const BindingFlags Declared =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <summary>An object has two words of header, and at least one of content.</summary>
    public static long OfObject(long contentBytes) =>
        2 * nint.Size + Math.Max(nint.Size, (contentBytes + nint.Size - 1) & -nint.Size);

    public static long OfString(string text) => OfObject(sizeof(int) + (text.Length + 1L) * sizeof(char));

    public static long OfArray(long length, int elementBytes) => OfObject(nint.Size + length * elementBytes);

    /// <summary>The size of a field or an array element of this type.</summary>
    public static int OfField(Type type) => type.IsValueType ? RuntimeHelpers.SizeOf(type.TypeHandle) : nint.Size;

    public static bool HasReferences(Type fieldType) =>
        fieldType.IsValueType
            ? !fieldType.IsPrimitive && FieldsOf(fieldType).Any(field => HasReferences(field.FieldType))
            : !fieldType.IsPointer && !fieldType.IsFunctionPointer;

    /// <summary>The instance fields, with the inherited ones.</summary>
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "A field that is trimmed takes no memory.")]
    public static IEnumerable<FieldInfo> FieldsOf(Type type) =>
        type.GetFields(Declared).Concat(type.BaseType is { } parent ? FieldsOf(parent) : []);

    public static Type DefinitionOf(Type type) => type.IsGenericType ? type.GetGenericTypeDefinition() : type;
}
