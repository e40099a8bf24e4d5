using System.Buffers;
using System.Diagnostics.Tracing;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace MemTrace;

/// <summary>The one table of where walks stop, and of what a recount leaves for later.</summary>
internal static class ObjectRoles
{
    // These fill with the time, or drop what is dead only in batches. The first name is internal to .NET. A test fails if it changes.
    private static readonly string[] s_bookkeeping =
    [
        "System.Runtime.CompilerServices.ConditionalWeakTable`2+Container",
        "MemTrace.Hosting.MemoryHistory",
        "MemTrace.Hosting.MemoryCacheLedger",
        "MemTrace.Hosting.EntryCharger",
        "MemTrace.Hosting.EntrySizer",
    ];

    // A generic definition fits all its instances. The first role that fits, other than Plain, is the type's.
    private static readonly Row[] s_rows =
    [
        // These belong to the process, and most lead to all of it.
        new(typeof(MemberInfo), ObjectRole.Stop, EndsWatch: true),
        new(typeof(ParameterInfo), ObjectRole.Stop, EndsWatch: true),
        new(typeof(Module), ObjectRole.Stop, EndsWatch: true),
        new(typeof(Assembly), ObjectRole.Stop, EndsWatch: true),
        new(typeof(AssemblyLoadContext), ObjectRole.Stop, EndsWatch: true),
        new(typeof(Thread), ObjectRole.Stop, EndsWatch: true),
        new(typeof(ExecutionContext), ObjectRole.Stop, EndsWatch: true),
        new(typeof(SynchronizationContext), ObjectRole.Stop, EndsWatch: true),
        new(typeof(EventSource), ObjectRole.Stop, EndsWatch: true),
        // A trace, and the ways from a cache, a reservation or a pool into the rest of it.
        new(typeof(MemoryTrace), ObjectRole.Stop, EndsWatch: true),
        new(typeof(TreeState), ObjectRole.Stop, EndsWatch: true),
        new(typeof(Quota), ObjectRole.Stop, EndsWatch: true),
        new(typeof(CacheSet.Member), ObjectRole.Stop, EndsWatch: true),
        new(typeof(IPlainCaches), ObjectRole.Stop, EndsWatch: true),
        new(typeof(NodeHoldings), ObjectRole.Stop, EndsWatch: true),
        new(typeof(ByteHolding), ObjectRole.Stop, EndsWatch: true),
        new(typeof(PartCharges), ObjectRole.Stop, EndsWatch: true),
        new(typeof(RentalTable), ObjectRole.Stop, EndsWatch: true),
        new(typeof(GrowthMeasurement), ObjectRole.Stop, EndsWatch: true),
        new(typeof(FaultInjector), ObjectRole.Stop, EndsWatch: true),
        // These lead far beyond one field. The analyzer's WalkStops knows those that can hide payload from a watch.
        new(typeof(Task), ObjectRole.Plain, EndsWatch: true) { EndsEntry = false },
        new(typeof(Delegate), ObjectRole.Delegate, EndsWatch: true) { EndsEntry = false },
        new(typeof(CancellationTokenSource), ObjectRole.Waiters, EndsWatch: true),
        new(typeof(IServiceProvider), ObjectRole.Plain, EndsWatch: true) { EndsEntry = false },
        new(typeof(ITimer), ObjectRole.Plain, EndsWatch: true),
        new(typeof(TaskScheduler), ObjectRole.Plain, EndsWatch: true),
        // Many fields share these.
        new(typeof(CultureInfo), ObjectRole.Plain, EndsWatch: true),
        new(typeof(JsonSerializerOptions), ObjectRole.Plain, EndsWatch: true),
        new(typeof(JsonTypeInfo), ObjectRole.Plain, EndsWatch: true),
        new(typeof(HttpMessageHandler), ObjectRole.Plain, EndsWatch: true),
        new(typeof(ArrayPool<byte>), ObjectRole.Pool, EndsWatch: true),
        new(typeof(ArrayPool<char>), ObjectRole.Pool, EndsWatch: true),
        new(typeof(MemoryPool<byte>), ObjectRole.Pool, EndsWatch: true),
        // A watch reads these like any other object.
        new(typeof(ArrayPool<>), ObjectRole.Pool, EndsWatch: false),
        new(typeof(MemoryPool<>), ObjectRole.Pool, EndsWatch: false),
        new(typeof(CopyLedger), ObjectRole.EntryCache, EndsWatch: false),
        new(typeof(PayloadLedger), ObjectRole.PayloadTable, EndsWatch: false),
        new(typeof(CachedEntries), ObjectRole.Copy, EndsWatch: false),
    ];

    /// <summary>Whether the walk of a watched field stops at the type's objects.</summary>
    public static bool EndsWatch(Type type) => Array.Exists(s_rows, row => row.EndsWatch && row.Fits(type));

    /// <summary>Whether the walk of a value in the traced <c>IMemoryCache</c> stops there.</summary>
    public static bool EndsEntry(Type type) => Array.Exists(s_rows, row => row.EndsEntry && row.Fits(type));

    /// <summary>Whether its objects can grow for a while in a healthy program. They alone lead to none of its data.</summary>
    public static bool IsBookkeeping(Type type) => s_bookkeeping.Contains(HeapLayout.DefinitionOf(type).FullName);

    public static ObjectRole Of(Type type)
    {
        if (Array.Find(s_rows, row => row.Role != ObjectRole.Plain && row.Fits(type)) is { } found)
            return found.Role;
        if (StateMachineOf(type) is { } machine)
            return Assemblies.IsOwn(machine) ? ObjectRole.Await : ObjectRole.Waiters;
        if (IsClosure(type) && Assemblies.OriginOf(type) == Origin.Program)
            return ObjectRole.Closure;
        return type.IsArray || Assemblies.IsOwn(type) ? ObjectRole.Plain : OfLibraryClass(type);
    }

    /// <summary>The state machine that the type is, or that it boxes. In an optimized build, that is a struct inside its task.</summary>
    public static Type? StateMachineOf(Type type) =>
        type.GenericTypeArguments.Prepend(type).FirstOrDefault(typeof(IAsyncStateMachine).IsAssignableFrom);

    /// <summary>Whether it is a cache of the framework, or a part of one.</summary>
    public static bool IsMemoryCache(Type type) =>
        Lineage(type).Any(one => Assemblies.OriginOf(one) == Origin.MemoryCache);

    /// <summary>The type and its base classes.</summary>
    public static IEnumerable<Type> Lineage(Type type)
    {
        for (Type? one = type; one is not null; one = one.BaseType)
            yield return one;
    }

    private static bool IsClosure(Type type) =>
        type.IsClass && !type.IsArray && type.Name.StartsWith("<>c__DisplayClass", StringComparison.Ordinal);

    private static ObjectRole OfLibraryClass(Type type)
    {
        if (Assemblies.OriginOf(type) == Origin.Container || type.IsAssignableTo(typeof(IServiceProvider)))
            return ObjectRole.Container;
        if (Assemblies.OriginOf(type) == Origin.Services)
            return ObjectRole.Service;

        bool hasDataOnly = type.IsGenericType && !type.GenericTypeArguments.Any(MayBeService);
        return IsMemoryCache(type) || hasDataOnly ? ObjectRole.Storage : ObjectRole.Plain;
    }

    // The container's own tables have such elements.
    private static bool MayBeService(Type type) =>
        type == typeof(object) || Assemblies.OriginOf(type) is Origin.Services or Origin.Container;

    private sealed record Row(Type Base, ObjectRole Role, bool EndsWatch)
    {
        /// <summary>A cached value owns what its delegates and tasks keep, and a host knows which providers are its own.</summary>
        public bool EndsEntry { get; init; } = EndsWatch;

        public bool Fits(Type type) =>
            Base.IsGenericTypeDefinition
                ? Lineage(type).Any(one => HeapLayout.DefinitionOf(one) == Base)
                : type.IsAssignableTo(Base);
    }
}
