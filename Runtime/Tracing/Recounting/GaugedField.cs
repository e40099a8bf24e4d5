using System.Reflection;

namespace MemTrace;

/// <summary>The field that a gauge's node is named for, as in <c>Server._tiles</c>.</summary>
/// <param name="Value">What the field has now.</param>
internal sealed record GaugedField(object? Value)
{
    /// <summary>Null unless the owner has a field of that name which can hold objects. A <see cref="Type"/> has its static fields.</summary>
    public static GaugedField? Find(object owner, string name)
    {
        Type type = owner as Type ?? owner.GetType();
        if (!ObjectRoles.Lineage(type).Any(one => HolderNames.IsOfClass(name, HolderNames.OfClass(one))))
            return null;

        try
        {
            IEnumerable<FieldInfo> fields =
                owner is Type ? StaticRoot.FieldsOf(type) : TypeFacts.Of(type).ReferenceFields;
            return fields.FirstOrDefault(one => HolderNames.OfField(one, type) == name) is { } field
                ? new(field.GetValue(owner))
                : null;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The walk of the roots says why this class cannot be read, if they reach it.
            return null;
        }
    }
}
