using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.DependencyInjection;

namespace MemTrace.Hosting;

/// <summary>The host's services without a <see cref="MemoryDistributedCache"/>. <see cref="HybridCacheSetup"/> says why.</summary>
internal sealed class HybridCacheServices(IServiceProvider services) : IKeyedServiceProvider
{
    /// <summary>Whether it was asked for such a cache.</summary>
    public bool HasHidden { get; private set; }

    public object? GetService(Type serviceType) =>
        serviceType == typeof(IServiceProvider) ? this : UnlessHidden(services.GetService(serviceType));

    public object? GetKeyedService(Type serviceType, object? serviceKey) =>
        UnlessHidden(services.GetKeyedService(serviceType, serviceKey));

    // HybridCache takes null for "no second level", however it has asked.
    public object GetRequiredKeyedService(Type serviceType, object? serviceKey) =>
        UnlessHidden(services.GetRequiredKeyedService(serviceType, serviceKey))!;

    private object? UnlessHidden(object? service)
    {
        if (service?.GetType() != typeof(MemoryDistributedCache))
            return service;

        HasHidden = true;
        return null;
    }
}
