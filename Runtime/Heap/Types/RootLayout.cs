using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>What a recount must know about the objects of one type. Immutable.</summary>
internal sealed class RootLayout : TypeLayout
{
    private const int SmallestBuffer = 128;

    private static readonly ConditionalWeakTable<Type, RootLayout?> s_layouts = [];

    // The fields in which the hash tables of the .NET libraries keep integers that are no elements.
    private static readonly string[] s_bucketFields = ["_buckets", "_countPerLock", "_hashTable"];

    // Zero unless the type is a string or an array of numbers.
    private readonly int _numberBytes;

    [RequiresDynamicCode("Compiles a reader.")]
    private RootLayout(Type type, ObjectRole role)
        : base(type, mayCompile: true)
    {
        Role = role;
        Type? element = type == typeof(string) ? typeof(char) : type.GetElementType();
        _numberBytes = element is not null && IsNumber(element) ? HeapLayout.OfField(element) : 0;
        HasBuckets = HeapLayout.FieldsOf(type).Any(IsBuckets);
        AwaitName = role == ObjectRole.Await ? HolderNames.OfAwait(ObjectRoles.StateMachineOf(type)!) : null;
        Holder = role is ObjectRole.Plain or ObjectRole.Pool && !IsLeaf ? HolderClass.Of(type) : null;
    }

    public ObjectRole Role { get; }

    /// <summary>Whether the arrays of integers that it refers to are the buckets of a hash table.</summary>
    public bool HasBuckets { get; }

    public string? AwaitName { get; }

    /// <summary>Null if its fields never name a row.</summary>
    public HolderClass? Holder { get; }

    /// <summary>Null for a type at which the walk stops. It throws if the type of a field cannot be loaded.</summary>
    [UnconditionalSuppressMessage("AOT", "IL3050", Justification = "No walk starts without dynamic code.")]
    public static RootLayout? Of(Type type) =>
        s_layouts.GetValue(type, static type =>
            ObjectRoles.Of(type) is var role and not ObjectRole.Stop ? new RootLayout(type, role) : null
        );

    /// <summary>The bytes of its content if the object is a buffer, and otherwise zero.</summary>
    public long BufferBytesOf(object value)
    {
        if (_numberBytes == 0)
            return 0;

        long bytes = _numberBytes * (value is string text ? text.Length : ((Array)value).LongLength);
        return bytes >= SmallestBuffer ? bytes : 0;
    }

    private static bool IsNumber(Type type) =>
        type.IsPrimitive || type.IsEnum || type == typeof(decimal) || type == typeof(Half);

    private static bool IsBuckets(FieldInfo field) =>
        s_bucketFields.Contains(field.Name) && !Assemblies.IsOwn(field.DeclaringType!);
}
