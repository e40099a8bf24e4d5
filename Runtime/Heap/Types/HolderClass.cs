using System.Collections;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace MemTrace;

/// <summary>A class of the program. Its fields name rows if it has few objects, which are then taken for long-lived. Immutable.</summary>
/// <param name="Fields">One for each field that has references.</param>
/// <param name="Shape">Whether they do.</param>
/// <param name="IsCache">Whether it has its bytes before other holders.</param>
/// <param name="HasOwnInterface">Whether it implements an interface of the program.</param>
internal sealed record HolderClass(HolderField[] Fields, ClassShape Shape, bool IsCache, bool HasOwnInterface)
{
    /// <summary>Null unless it is a class that the user has written.</summary>
    /// <param name="type">The class.</param>
    /// <param name="fields">Its fields that have references.</param>
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "Nothing calls an interface that is trimmed.")]
    public static HolderClass? Of(Type type, FieldInfo[] fields)
    {
        if (type.IsArray || type.IsValueType || HolderNames.IsGenerated(type) || !Assemblies.IsOwn(type))
            return null;

        return new(
            Array.ConvertAll(fields, field => new HolderField(
                HolderNames.OfField(field, type),
                OutlineOf(field.FieldType).IsCollection,
                IsEvent(field)
            )),
            ClassShape.Of(OutlineOf(type), fields.Select(field => OutlineOf(field.FieldType))),
            CacheClasses.Includes(type),
            Array.Exists(type.GetInterfaces(), Assemblies.IsOwn)
        );
    }

    private static TypeOutline OutlineOf(Type type) =>
        new($"{HeapLayout.DefinitionOf(type).FullName}")
        {
            IsArray = type.IsArray,
            HasElementsWithReferences = type.IsArray && HeapLayout.HasReferences(type.GetElementType()!),
            IsEnumerable = type.IsAssignableTo(typeof(IEnumerable)),
            IsDelegate = type.IsAssignableTo(typeof(Delegate)),
        };

    // The compiler gives an event's field the name of the event.
    [UnconditionalSuppressMessage(
        "Trimming",
        "IL2075",
        Justification = "Nothing subscribes to an event that is trimmed."
    )]
    private static bool IsEvent(FieldInfo field) =>
        field.FieldType.IsAssignableTo(typeof(Delegate))
        && field.DeclaringType!.GetEvent(field.Name, HeapLayout.Declared) is not null;
}

/// <param name="Name">The name of its row.</param>
/// <param name="IsCollection">Whether it has any number of elements.</param>
/// <param name="IsEvent">Whether it has the subscribers of an event. They are no part of an inner class, so it names their row there too.</param>
internal sealed record HolderField(string Name, bool IsCollection, bool IsEvent);
