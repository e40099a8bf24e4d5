using System.Collections;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace MemTrace;

/// <summary>A class of the program. Its fields name rows if it has few objects, which are then taken for long-lived. Immutable.</summary>
/// <param name="Fields">One for each field that has references.</param>
/// <param name="HasCollection">Whether one of them is a collection.</param>
/// <param name="IsInner">Whether it is a part of what holds it. It then names a row only if no field above it can.</param>
/// <param name="IsCache">Whether it has its bytes before other holders.</param>
/// <param name="HasOwnInterface">Whether it implements an interface of the program.</param>
internal sealed record HolderClass(
    HolderField[] Fields,
    bool HasCollection,
    bool IsInner,
    bool IsCache,
    bool HasOwnInterface
)
{
    private const int MaxWithCollection = 16;

    /// <summary>With more objects, the class is data.</summary>
    public int MaxObjects => HasCollection ? MaxWithCollection : 1;

    /// <summary>Null unless it is a class that the user has written.</summary>
    /// <param name="type">The class.</param>
    /// <param name="fields">Its fields that have references.</param>
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "Nothing calls an interface that is trimmed.")]
    public static HolderClass? Of(Type type, FieldInfo[] fields)
    {
        if (type.IsArray || type.IsValueType || HolderNames.IsGenerated(type) || !Assemblies.IsOwn(type))
            return null;

        Type[] contents = [.. fields.Select(field => field.FieldType).Where(one => !IsAccessory(one))];
        bool wrapsOneCollection = contents is [var only] && (only.IsArray || IsCollection(only));
        return new(
            Array.ConvertAll(fields, field => new HolderField(
                HolderNames.OfField(field, type),
                IsCollection(field.FieldType),
                IsEvent(field)
            )),
            contents.Any(IsCollection),
            IsInner: wrapsOneCollection || type.IsNested || IsCollection(type),
            CacheClasses.Includes(type),
            Array.Exists(type.GetInterfaces(), Assemblies.IsOwn)
        );
    }

    // A string or an array of numbers is one value.
    private static bool IsCollection(Type type) =>
        type.IsArray
            ? HeapLayout.HasReferences(type.GetElementType()!)
            : (type != typeof(string) && type.IsAssignableTo(typeof(IEnumerable)))
                || type.Namespace is "System.Threading.Channels" or "System.IO.Pipelines";

    // The compiler gives an event's field the name of the event.
    [UnconditionalSuppressMessage(
        "Trimming",
        "IL2075",
        Justification = "Nothing subscribes to an event that is trimmed."
    )]
    private static bool IsEvent(FieldInfo field) =>
        field.FieldType.IsAssignableTo(typeof(Delegate))
        && field.DeclaringType!.GetEvent(field.Name, HeapLayout.Declared) is not null;

    // What a wrapper needs beside its collection: a lock, a name, a callback or a comparer.
    private static bool IsAccessory(Type type) =>
        type == typeof(object)
        || type == typeof(string)
        || type.Namespace == "System.Threading"
        || type.IsAssignableTo(typeof(Delegate))
        || type.Name is "IComparer`1" or "IEqualityComparer`1";
}

/// <param name="Name">The name of its row.</param>
/// <param name="IsCollection">Whether it has any number of elements.</param>
/// <param name="IsEvent">Whether it has the subscribers of an event. They are no part of an inner class, so it names their row there too.</param>
internal sealed record HolderField(string Name, bool IsCollection, bool IsEvent);
