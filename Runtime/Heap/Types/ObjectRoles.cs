using System.Buffers;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;

namespace MemTrace;

/// <summary>Decides where the walk of a recount stops, and what it leaves for later.</summary>
internal static class ObjectRoles
{
    // The first row that fits decides. A generic definition fits all its instances.
    private static readonly (Type Base, ObjectRole Role)[] s_roles =
    [
        (typeof(MemberInfo), ObjectRole.Stop),
        (typeof(ParameterInfo), ObjectRole.Stop),
        (typeof(Module), ObjectRole.Stop),
        (typeof(Assembly), ObjectRole.Stop),
        (typeof(AssemblyLoadContext), ObjectRole.Stop),
        (typeof(Thread), ObjectRole.Stop),
        (typeof(ExecutionContext), ObjectRole.Stop),
        (typeof(SynchronizationContext), ObjectRole.Stop),
        // A trace, and the ways from a cache, a reservation or a pool into the rest of it.
        (typeof(MemoryTrace), ObjectRole.Stop),
        (typeof(TreeState), ObjectRole.Stop),
        (typeof(Quota), ObjectRole.Stop),
        (typeof(NodeClaims), ObjectRole.Stop),
        (typeof(Claim), ObjectRole.Stop),
        (typeof(PartCharges), ObjectRole.Stop),
        (typeof(RentalTable), ObjectRole.Stop),
        (typeof(CopyLedger), ObjectRole.EntryCache),
        (typeof(PayloadLedger), ObjectRole.PayloadTable),
        (typeof(CachedEntries), ObjectRole.Copy),
        (typeof(Delegate), ObjectRole.Delegate),
        (typeof(CancellationTokenSource), ObjectRole.Waiters),
        (typeof(ArrayPool<>), ObjectRole.Pool),
        (typeof(MemoryPool<>), ObjectRole.Pool),
    ];

    public static ObjectRole Of(Type type)
    {
        Type[] lineage = [.. Lineage(type)];
        foreach ((Type parent, ObjectRole role) in s_roles)
        {
            if (lineage.Contains(parent))
                return role;
        }

        if (StateMachineOf(type) is { } machine)
            return Assemblies.IsOwn(machine) ? ObjectRole.Await : ObjectRole.Waiters;
        return type.IsArray || Assemblies.IsOwn(type) ? ObjectRole.Plain : OfLibraryClass(type, lineage);
    }

    /// <summary>The state machine that the type is, or that it boxes. In an optimized build, that is a struct inside its task.</summary>
    public static Type? StateMachineOf(Type type) =>
        type.GenericTypeArguments.Prepend(type).FirstOrDefault(typeof(IAsyncStateMachine).IsAssignableFrom);

    /// <summary>The type and its base classes, as generic definitions.</summary>
    public static IEnumerable<Type> Lineage(Type type)
    {
        for (Type? one = type; one is not null; one = one.BaseType)
            yield return one.IsGenericType ? one.GetGenericTypeDefinition() : one;
    }

    private static ObjectRole OfLibraryClass(Type type, Type[] lineage) =>
        type switch
        {
            { Namespace: "System.Threading", Name: "TimerQueue" } => ObjectRole.Stop,
            { Namespace: "System.Threading", Name: "TimerQueueTimer" } => ObjectRole.Timer,
            _ when IsService(type) || type.IsAssignableTo(typeof(IServiceProvider)) => ObjectRole.Service,
            _ when lineage.Any(one => Assemblies.OriginOf(one) == Assemblies.Origin.MemoryCache) => ObjectRole.Storage,
            _ when type.IsGenericType && !type.GenericTypeArguments.Any(MayBeService) => ObjectRole.Storage,
            _ => ObjectRole.Plain,
        };

    private static bool IsService(Type type) => Assemblies.OriginOf(type) == Assemblies.Origin.Services;

    // The container's own tables have such elements.
    private static bool MayBeService(Type type) => type == typeof(object) || IsService(type);
}
