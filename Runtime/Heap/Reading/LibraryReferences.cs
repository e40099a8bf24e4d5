using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The classes of .NET whose fields do not show what their objects hold.</summary>
/// <remarks>Some names here are internal to .NET. A test for each fails if it changes.</remarks>
internal static class LibraryReferences
{
    /// <summary>The queue of an unbounded channel with one reader.</summary>
    public const string SingleReaderQueue = "System.Collections.Concurrent.SingleProducerSingleConsumerQueue`1";

    private const string KestrelConnection =
        "Microsoft.AspNetCore.Server.Kestrel.Core.Internal.Infrastructure.KestrelConnection";
    public const string CallbackNode = "System.Threading.CancellationTokenSource+CallbackNode";
    private const string CallbackLists = "System.Threading.CancellationTokenSource+Registrations";

    private static readonly (string Class, string Field)[] s_links =
    [
        // To the other timers of the process.
        ("System.Threading.TimerQueue", "_shortTimers"),
        ("System.Threading.TimerQueue", "_longTimers"),
        ("System.Threading.TimerQueueTimer", "_associatedTimerQueue"),
        ("System.Threading.TimerQueueTimer", "_next"),
        ("System.Threading.TimerQueueTimer", "_prev"),
        // To the other registered waits of the same thread.
        ("System.Threading.RegisteredWaitHandle", "<WaitThread>k__BackingField"),
        // To the last segment of a queue. The first leads there too, and past the others in their order.
        ("System.Collections.Concurrent.ConcurrentQueue`1", "_tail"),
        (SingleReaderQueue, "_tail"),
        // To the thread's values of all other ThreadLocals of the same type.
        ("System.Threading.ThreadLocal`1+LinkedSlot", "_slotArray"),
        // To the other callbacks of a cancellation token. Only its source leads to them all.
        (CallbackNode, "Registrations"),
        (CallbackNode, "Prev"),
        (CallbackNode, "Next"),
        // To the other sockets of the process that have an event, outside of Windows.
        ("System.Net.Sockets.SocketAsyncContext", "_asyncEngine"),
        // Telemetry joins each source in the process with each listener, and so each host with the others.
        ("System.Diagnostics.DiagnosticListener", "_next"),
        ("System.Diagnostics.Tracing.EventListener", "m_Next"),
        ("System.Diagnostics.ActivitySource", "_listeners"),
        ("System.Diagnostics.Metrics.Instrument", "_subscriptions"),
        ("System.Diagnostics.Metrics.MeterListener", "_enabledMeasurementInstruments"),
    ];

    /// <summary>Whether the field only leads to the neighbors of its object, which others hold.</summary>
    public static bool IsLink(FieldInfo field) =>
        s_links.Contains((HeapLayout.DefinitionOf(field.DeclaringType!).FullName!, field.Name));

    /// <summary>The reader of what the type's objects hold through handles or through the links of their parts, or null.</summary>
    [RequiresDynamicCode("Instantiates a generic method.")]
    [UnconditionalSuppressMessage(
        "Trimming",
        "IL2060",
        Justification = "The methods create no objects of those types."
    )]
    public static ReferenceReader? HiddenReaderOf(Type type)
    {
        Type definition = HeapLayout.DefinitionOf(type);
        if (definition.FullName == CallbackLists)
            return ListReaderOf(type);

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

    // The source has the first node of each list: that of its callbacks, and that of its free nodes.
    private static ReferenceReader ListReaderOf(Type lists)
    {
        FieldInfo[] heads = [.. HeapLayout.FieldsOf(lists).Where(field => field.FieldType.FullName == CallbackNode)];
        FieldInfo[] nodeFields = [.. heads.Take(1).SelectMany(head => HeapLayout.FieldsOf(head.FieldType))];
        FieldInfo? next = Array.Find(nodeFields, field => field.Name == "Next");
        return (source, _, visitor) =>
        {
            foreach (FieldInfo head in heads)
            {
                for (object? node = head.GetValue(source); node is not null; node = next?.GetValue(node))
                    visitor.Visit(node, field: 0);
            }
        };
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
