using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The references in the objects of one type. Immutable.</summary>
/// <param name="Fields">The fields that have references, with the inherited ones. A struct field can have several.</param>
/// <param name="Reader">Reads exactly those fields, also after a hot reload has added another.</param>
internal sealed record TypeReferences(FieldInfo[] Fields, ReferenceReader Reader)
{
    private static readonly ConditionalWeakTable<Type, TypeReferences> s_compiled = [];

    /// <summary>Null if its objects refer to no others.</summary>
    [RequiresDynamicCode("Emits IL.")]
    public static TypeReferences? Of(Type type)
    {
        // A reader is a compiled method of about 2 KB, so types with the same references share one.
        TypeReferences? inFields = WithSameReferences(type) is { } same ? s_compiled.GetValue(same, Compile) : null;
        return LibraryReferences.HiddenReaderOf(type) is { } hidden
            ? new(inFields?.Fields ?? [], hidden + inFields?.Reader)
            : inFields;
    }

    public static IEnumerable<FieldInfo> FieldsOf(Type type) =>
        HeapLayout
            .FieldsOf(type)
            .Where(field => HeapLayout.HasReferences(field.FieldType) && !LibraryReferences.IsLink(field));

    public static void ForgetAll() => s_compiled.Clear();

    [RequiresDynamicCode("Emits IL.")]
    private static TypeReferences Compile(Type type)
    {
        FieldInfo[] fields = [.. FieldsOf(type)];
        return new(fields, ReaderCompiler.Compile(type, fields));
    }

    private static Type? WithSameReferences(Type type) =>
        type.GetElementType() switch
        {
            // Own fields come before inherited ones, so this is the first base class that adds a reference.
            null => FieldsOf(type).FirstOrDefault()?.DeclaringType,
            var element when !HeapLayout.HasReferences(element) => null,
            var element => element.IsValueType ? type : typeof(object[]),
        };
}
