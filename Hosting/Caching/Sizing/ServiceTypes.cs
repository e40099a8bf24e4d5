using System.Buffers;
using System.Globalization;
using System.Reflection;
using System.Runtime.Loader;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace MemTrace.Hosting;

/// <summary>The types and objects at which a walk stops, because they live on without the cache. Immutable.</summary>
internal sealed class ServiceTypes(IEnumerable<ServiceDescriptor> services)
{
    // Most of these lead to the whole process.
    private static readonly Type[] s_infrastructure =
    [
        typeof(MemberInfo),
        typeof(Module),
        typeof(Assembly),
        typeof(AssemblyLoadContext),
        typeof(CultureInfo),
        typeof(Thread),
        typeof(ExecutionContext),
        typeof(SynchronizationContext),
        typeof(TaskScheduler),
        typeof(ITimer),
        typeof(CancellationTokenSource),
        typeof(ArrayPool<byte>),
        typeof(ArrayPool<char>),
        typeof(MemoryPool<byte>),
        typeof(JsonSerializerOptions),
        typeof(JsonTypeInfo),
        typeof(HttpMessageHandler),
        typeof(HttpContext),
        typeof(IKeyedServiceProvider),
        typeof(IConfigurationRoot),
        typeof(ILogger),
        typeof(ILoggerFactory),
        typeof(IMemoryCache),
        typeof(ICacheEntry),
        typeof(MemoryTrace),
    ];

    private readonly HashSet<Type> _singletons =
    [
        .. services
            .Where(service =>
                service is { Lifetime: ServiceLifetime.Singleton, IsKeyedService: false, ImplementationInstance: null }
            )
            .Select(service => service.ImplementationType ?? service.ServiceType)
            .Where(type => !IsGeneralPurpose(type)),
    ];

    private readonly ILookup<Type, object> _instances = services
        .Select(service =>
            service.IsKeyedService ? service.KeyedImplementationInstance : service.ImplementationInstance
        )
        .OfType<object>()
        .ToLookup(instance => instance.GetType());

    /// <summary>The objects that are registered themselves. Others of their type may be plain data.</summary>
    public object[] InstancesOf(Type type) => [.. _instances[type]];

    public bool Contains(Type type) =>
        _singletons.Contains(type) || Array.Exists(s_infrastructure, type.IsAssignableTo);

    // One dictionary that is registered as a singleton says nothing about the others.
    private static bool IsGeneralPurpose(Type type) => type.IsArray || type.Namespace?.Split('.')[0] == nameof(System);
}
