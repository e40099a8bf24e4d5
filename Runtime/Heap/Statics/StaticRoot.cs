using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace MemTrace;

/// <summary>The static fields of one class.</summary>
/// <param name="Fields">The name of each field's row, and its value.</param>
/// <param name="Turn">When they get their objects.</param>
/// <param name="IsOfProgram">Whether it was passed as a root, and is outside the frameworks and the tests.</param>
/// <param name="Failure">Why the fields could not be read, or null.</param>
internal sealed record StaticRoot(
    (string Name, object? Value)[] Fields,
    Turn Turn,
    bool IsOfProgram,
    string? Failure = null
)
{
    public const BindingFlags Statics = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>Replaces a type with its fields, which may run its static constructor. Any other root stays.</summary>
    public static object Resolve(object root) => root is Type type ? Read(type) : root;

    /// <summary>It may run the static constructor.</summary>
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "A field that is trimmed holds nothing.")]
    public static StaticRoot Read(Type type)
    {
        try
        {
            IEnumerable<FieldInfo> fields = type.GetFields(Statics).Where(HoldsSharedObjects);
            return new(
                [.. fields.Select(field => (HolderNames.OfField(field, type), StaticValue.Of(field)))],
                CacheClasses.Includes(type) ? Turn.Caches : Turn.Fields,
                TestDoubles.IsOfProgram(type)
            );
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            return Unreadable(type, exception);
        }
    }

    public static StaticRoot Unreadable(Type type, Exception cause) =>
        new(
            [],
            Turn.Fields,
            IsOfProgram: false,
            $"The static fields of {type} cannot be read, because of a {cause.GetBaseException().GetType().Name}."
        );

    // The value of a thread-static field would depend on the thread that reads.
    private static bool HoldsSharedObjects(FieldInfo field) =>
        !field.IsLiteral
        && HeapLayout.HasReferences(field.FieldType)
        && !field.IsDefined(typeof(ThreadStaticAttribute), inherit: false);
}
