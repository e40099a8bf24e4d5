using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace MemTrace;

/// <summary>The static fields of a type that was passed as a root.</summary>
/// <param name="Fields">The name of each field's row, and its value.</param>
/// <param name="IsCache">Whether the type is an annotated cache.</param>
/// <param name="IsOfProgram">Whether it is outside the frameworks and the tests.</param>
/// <param name="Failure">Why the fields could not be read, or null.</param>
internal sealed record StaticRoot(
    (string Name, object? Value)[] Fields,
    bool IsCache,
    bool IsOfProgram,
    string? Failure = null
)
{
    private const BindingFlags Statics = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>Replaces a type with its fields, which may run its static constructor. Any other root stays.</summary>
    public static object Resolve(object root) => root is Type type ? Read(type) : root;

    /// <summary>The static fields that can hold objects.</summary>
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "A field that is trimmed holds nothing.")]
    public static IEnumerable<FieldInfo> FieldsOf(Type type) => type.GetFields(Statics).Where(HoldsSharedObjects);

    private static StaticRoot Read(Type type)
    {
        try
        {
            return new(
                [.. FieldsOf(type).Select(field => (HolderNames.OfField(field, type), field.GetValue(null)))],
                CacheClasses.Includes(type),
                TestDoubles.IsOfProgram(type)
            );
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            string cause = exception.GetBaseException().GetType().Name;
            return new(
                [],
                IsCache: false,
                IsOfProgram: false,
                $"The static fields of {type} cannot be read, because of a {cause}."
            );
        }
    }

    // The value of a thread-static field would depend on the thread that reads.
    private static bool HoldsSharedObjects(FieldInfo field) =>
        !field.IsLiteral
        && HeapLayout.HasReferences(field.FieldType)
        && !field.IsDefined(typeof(ThreadStaticAttribute), inherit: false);
}
