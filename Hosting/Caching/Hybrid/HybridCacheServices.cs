using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.DependencyInjection;

namespace MemTrace.Hosting;

/// <summary>The host's services without a <see cref="MemoryDistributedCache"/>. <see cref="HybridCacheSetup"/> says why.</summary>
internal sealed class HybridCacheServices(IServiceProvider services) : IKeyedServiceProvider
{
    public static bool IsHidden(object? service) => service?.GetType() == typeof(MemoryDistributedCache);

    public object? GetService(Type serviceType) =>
        serviceType == typeof(IServiceProvider) ? this : UnlessHidden(services.GetService(serviceType));

    public object? GetKeyedService(Type serviceType, object? serviceKey) =>
        UnlessHidden(services.GetKeyedService(serviceType, serviceKey));

    // HybridCache takes null for "no second level", however it has asked.
    public object GetRequiredKeyedService(Type serviceType, object? serviceKey) =>
        UnlessHidden(services.GetRequiredKeyedService(serviceType, serviceKey))!;

    private static object? UnlessHidden(object? service) => IsHidden(service) ? null : service;
}
