using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.DependencyInjection;

namespace MemTrace.Hosting;

/// <summary>Keeps Microsoft's <see cref="HybridCache"/> from gaining a second level because its first one is traced.</summary>
/// <remarks>
/// It ignores a <see cref="MemoryDistributedCache"/> only if the first level's type is exactly <c>MemoryCache</c>. Beside a
/// subclass, it would keep each value twice, and serve it after its local expiry.
/// </remarks>
internal static class HybridCacheSetup
{
    private const string Library = "Microsoft.Extensions.Caching.Hybrid";

    /// <summary>Gives the hybrid caches that are registered so far <see cref="HybridCacheServices"/>.</summary>
    public static void Adapt(IServiceCollection services)
    {
        for (int index = 0; index < services.Count; index++)
        {
            ServiceDescriptor original = services[index];
            if (NeedsAdapting(original))
                services[index] = new ServiceDescriptor(
                    typeof(HybridCache),
                    original.ServiceKey,
                    (provider, key) => Create(original, new HybridCacheServices(provider), key),
                    original.Lifetime
                );
        }
    }

    /// <summary>Whether a hybrid cache was registered too late for <see cref="Adapt"/>, and has a second level because of that.</summary>
    public static bool HasUnwantedSecondLevel(IEnumerable<ServiceDescriptor> services, IServiceProvider provider) =>
        services.Where(NeedsAdapting).Any(service => AsksForHiddenCache(service, provider));

    // Only the cache knows which service is its second level. This instance is not used.
    private static bool AsksForHiddenCache(ServiceDescriptor service, IServiceProvider provider)
    {
        var services = new HybridCacheServices(provider);
        Create(service, services, service.ServiceKey);
        return services.HasHidden;
    }

    private static bool NeedsAdapting(ServiceDescriptor service) =>
        service.ServiceType == typeof(HybridCache) && CreatorOf(service)?.Assembly.GetName().Name == Library;

    // The target of a lambda is an object of the assembly that has it.
    private static Type? CreatorOf(ServiceDescriptor service) =>
        service.IsKeyedService
            ? service.KeyedImplementationFactory?.Target?.GetType()
            : service.ImplementationType ?? service.ImplementationFactory?.Target?.GetType();

    private static object Create(ServiceDescriptor service, IServiceProvider provider, object? key) =>
        service.IsKeyedService
            ? service.KeyedImplementationFactory!(provider, key)
            : service.ImplementationFactory?.Invoke(provider)
                ?? ActivatorUtilities.CreateInstance(provider, service.ImplementationType!);
}
