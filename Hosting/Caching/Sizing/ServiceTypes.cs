using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace MemTrace.Hosting;

/// <summary>Finds the <see cref="ServiceRole"/> of a type. Immutable.</summary>
internal sealed class ServiceTypes(IEnumerable<ServiceDescriptor> services)
{
    private static readonly Type[] s_hostInfrastructure =
    [
        typeof(IKeyedServiceProvider),
        typeof(ILogger),
        typeof(ILoggerFactory),
        typeof(ICacheEntry),
    ];

    private static readonly Type[] s_opaque = [typeof(HttpContext), typeof(IConfigurationRoot), typeof(IMemoryCache)];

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
        if (Array.Exists(s_opaque, type.IsAssignableTo))
            return ServiceRole.Opaque;
        if (ObjectRoles.EndsEntry(type) || Array.Exists(s_hostInfrastructure, type.IsAssignableTo))
            return ServiceRole.Infrastructure;

        bool isOfOpenGeneric = type.IsGenericType && _singletons.Contains(type.GetGenericTypeDefinition());
        return isOfOpenGeneric || _singletons.Any(type.IsAssignableTo)
            ? ServiceRole.PossibleSingleton
            : ServiceRole.Data;
    }
}
