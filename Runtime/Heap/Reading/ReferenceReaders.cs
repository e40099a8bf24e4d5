using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Passes the references in an object, or in the array element at an index, to a visitor.</summary>
internal delegate void ReferenceReader(object owner, nint index, IReferenceVisitor visitor);

internal interface IReferenceVisitor
{
    void Visit(object? value);
}

/// <summary>The <see cref="ReferenceReader"/> of each type.</summary>
/// <remarks><see cref="FieldInfo.GetValue"/> would box every struct, and can run the user's static constructors.</remarks>
internal static class ReferenceReaders
{
    private static readonly ConditionalWeakTable<Type, ReferenceReader> s_readers = [];

    /// <summary>A new reader compiles a method, so types with the same references share one.</summary>
    [RequiresDynamicCode("Emits IL.")]
    public static ReferenceReader Of(Type type) =>
        s_readers.GetValue(WithSameReferences(type), static type => new ReferenceOffsets(type).Read);

    /// <summary>The field of each reference that the reader of a class passes on, in that order. A struct can have several.</summary>
    public static IEnumerable<FieldInfo> FieldsInOrder(Type type) =>
        ReferenceFields(type).SelectMany(field => Enumerable.Repeat(field, CountReferences(field.FieldType)));

    /// <summary>How often a struct has its fields. That is more than once in an inline array.</summary>
    public static int RepeatsOf(Type type) =>
        type.IsValueType ? type.GetCustomAttribute<InlineArrayAttribute>()?.Length ?? 1 : 1;

    public static IEnumerable<FieldInfo> ReferenceFields(Type type) =>
        HeapLayout.FieldsOf(type).Where(field => HeapLayout.HasReferences(field.FieldType));

    private static Type WithSameReferences(Type type)
    {
        if (type.GetElementType() is { } element)
            return element.IsValueType ? type : typeof(object[]);

        // Own fields come before inherited ones, so this is the first base class that adds a reference.
        return ReferenceFields(type).First().DeclaringType!;
    }

    private static int CountReferences(Type type) =>
        type.IsValueType ? RepeatsOf(type) * FieldsInOrder(type).Count() : 1;
}
