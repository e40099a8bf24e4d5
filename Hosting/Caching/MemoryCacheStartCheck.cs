using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace MemTrace.Hosting;

/// <summary>Checks what was registered after the traced cache. It stops the start of a host in which that cache is replaced.</summary>
internal sealed class MemoryCacheStartCheck(
    IServiceScopeFactory scopes,
    MemoryCacheRegistration registration,
    GuardedLogger logger
) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        using IServiceScope scope = scopes.CreateScope();
        IMemoryCache? cache = scope.ServiceProvider.GetService<IMemoryCache>();
        if (HybridCacheSetup.HasUnwantedSecondLevel(registration.Services, scope.ServiceProvider))
            logger.HybridCacheHasSecondLevel();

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
