using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Reads from a dump the facts that a recount gets by reflection.</summary>
internal sealed class TypeOutlines(TypeNames names)
{
    public ClassShape ShapeOf(ClrType type) => ClassShape.Of(Of(type), type.Fields.Where(HasReferences).Select(Of));

    private static bool HasReferences(ClrInstanceField field) =>
        field.IsObjectReference || (field.IsValueType && field.Type?.ContainsPointers == true);

    // The runtime need not have loaded the type of a field.
    private TypeOutline Of(ClrInstanceField field) => field.Type is { } type ? Of(type) : new("");

    private TypeOutline Of(ClrType type) =>
        new(names.Of(type))
        {
            IsArray = type.IsArray,
            HasElementsWithReferences =
                type.IsArray && (type.ContainsPointers || type.ComponentType?.IsObjectReference == true),
            IsEnumerable =
                IsEnumerable(names.Of(type)) || type.EnumerateInterfaces().Any(one => IsEnumerable(one.Name)),
            IsDelegate = type.BaseType?.Name == "System.MulticastDelegate",
        };

    private static bool IsEnumerable(string name) =>
        name is "System.Collections.IEnumerable" or "System.Collections.Generic.IEnumerable`1";
}
