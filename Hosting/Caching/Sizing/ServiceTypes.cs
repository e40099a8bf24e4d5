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

/// <summary>Finds the <see cref="ServiceRole"/> of a type. Immutable.</summary>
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
            .Where(service => service.Lifetime == ServiceLifetime.Singleton)
            .Select(service =>
                (service.IsKeyedService ? service.KeyedImplementationType : service.ImplementationType)
                ?? service.ServiceType
            ),
    ];

    public ServiceRole RoleOf(Type type)
    {
        if (type.IsAssignableTo(typeof(IServiceScope)) && type.Assembly == typeof(ServiceProvider).Assembly)
            return ServiceRole.Scope;
        if (type.IsAssignableTo(typeof(HttpContext)))
            return ServiceRole.Request;
        if (Array.Exists(s_infrastructure, type.IsAssignableTo))
            return ServiceRole.Infrastructure;

        bool isOfOpenGeneric = type.IsGenericType && _singletons.Contains(type.GetGenericTypeDefinition());
        return isOfOpenGeneric || _singletons.Any(type.IsAssignableTo)
            ? ServiceRole.PossibleSingleton
            : ServiceRole.Data;
    }
}
