using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The classes of .NET whose fields do not show what their objects hold.</summary>
/// <remarks>Some names here are internal to .NET. A test for each fails if it changes.</remarks>
internal static class LibraryReferences
{
    private const string KestrelConnection =
        "Microsoft.AspNetCore.Server.Kestrel.Core.Internal.Infrastructure.KestrelConnection";

    private static readonly (string Class, string Field)[] s_links =
    [
        // To the other timers of the process.
        ("System.Threading.TimerQueueTimer", "_associatedTimerQueue"),
        ("System.Threading.TimerQueueTimer", "_next"),
        ("System.Threading.TimerQueueTimer", "_prev"),
        // To the thread's values of all other ThreadLocals of the same type.
        ("System.Threading.ThreadLocal`1+LinkedSlot", "_slotArray"),
    ];

    /// <summary>Whether the field only leads to the neighbors of its object, which others hold.</summary>
    public static bool IsLink(FieldInfo field) =>
        field.DeclaringType!.Assembly == typeof(object).Assembly
        && s_links.Contains((HeapLayout.DefinitionOf(field.DeclaringType).FullName!, field.Name));

    /// <summary>The reader of what the type's objects hold through handles, or null. It uses only their public members.</summary>
    [RequiresDynamicCode("Instantiates a generic method.")]
    [UnconditionalSuppressMessage(
        "Trimming",
        "IL2060",
        Justification = "The methods create no objects of those types."
    )]
    public static ReferenceReader? HandleReaderOf(Type type)
    {
        Type definition = HeapLayout.DefinitionOf(type);

        // Kestrel refers to its open connections weakly. Only their sockets keep them alive.
        ReferenceReader? example =
            definition == typeof(ConditionalWeakTable<,>) ? ReadValues<object, object>
            : definition == typeof(WeakReference<>) && type.GenericTypeArguments[0].FullName == KestrelConnection
                ? ReadTarget<object>
            : null;
        return example
            ?.Method.GetGenericMethodDefinition()
            .MakeGenericMethod(type.GenericTypeArguments)
            .CreateDelegate<ReferenceReader>();
    }

    private static void ReadValues<
        TKey,
        [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicParameterlessConstructor)] TValue
    >(object table, nint _, IReferenceVisitor visitor)
        where TKey : class
        where TValue : class
    {
        foreach ((TKey _, TValue value) in (ConditionalWeakTable<TKey, TValue>)table)
            visitor.Visit(value, field: 0);
    }

    private static void ReadTarget<T>(object reference, nint _, IReferenceVisitor visitor)
        where T : class
    {
        if (((WeakReference<T>)reference).TryGetTarget(out T? target))
            visitor.Visit(target, field: 0);
    }
}
