using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace MemTrace.Hosting;

/// <summary>Stops the start of a host whose later registrations replace the traced cache, or would serve expired values beside it.</summary>
internal sealed class MemoryCacheStartCheck(IServiceScopeFactory scopes, MemoryCacheRegistration registration)
    : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        using IServiceScope scope = scopes.CreateScope();
        IMemoryCache? cache = scope.ServiceProvider.GetService<IMemoryCache>();
        if (HybridCacheSetup.HasUnwantedSecondLevel(registration.Services, scope.ServiceProvider))
        {
            throw new InvalidOperationException(
                "Call AddTracedMemoryCache after AddHybridCache. In this order, HybridCache would use the cache of "
                    + "AddDistributedMemoryCache as a second level, keep each value twice, and serve it after its local expiry."
            );
        }

        // A test of the type would reject a decorator, which creates the traced cache and uses it.
        if (registration.Cache is not null)
            return Task.CompletedTask;

        throw new InvalidOperationException(
            $"IMemoryCache is not traced: after AddTracedMemoryCache, it was replaced with '{cache?.GetType().FullName ?? "null"}'. "
                + "Remove that registration, or remove AddTracedMemoryCache and implement IEvictable for that cache."
        );
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
