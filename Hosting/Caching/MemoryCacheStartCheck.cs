using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace MemTrace.Hosting;

/// <summary>Stops the start of a host in which a later registration has replaced the traced cache.</summary>
internal sealed class MemoryCacheStartCheck(IServiceScopeFactory scopes, MemoryCacheLedger ledger) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        using IServiceScope scope = scopes.CreateScope();
        IMemoryCache? cache = scope.ServiceProvider.GetService<IMemoryCache>();

        // A test of the type would reject a decorator, which creates the traced cache and uses it.
        if (ledger.HasCache)
            return Task.CompletedTask;

        throw new InvalidOperationException(
            $"IMemoryCache is not traced: after AddTracedMemoryCache, it was replaced with '{cache?.GetType().FullName ?? "null"}'. "
                + "Remove that registration, or remove AddTracedMemoryCache and implement IEvictable for that cache."
        );
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
