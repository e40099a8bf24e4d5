using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace MemTrace.Benchmarks;

/// <summary>A traced or a plain cache, without periodic checks.</summary>
internal sealed class CacheHost : IDisposable
{
    private readonly ServiceProvider _services;

    public CacheHost(bool isTraced, long limitBytes)
    {
        IServiceCollection services = new ServiceCollection()
            .AddSingleton<IConfiguration>(new ConfigurationManager())
            .AddMemTrace(options => options.LimitBytes = limitBytes);
        _services = (isTraced ? services.AddTracedMemoryCache() : services.AddMemoryCache()).BuildServiceProvider();
        Cache = _services.GetRequiredService<IMemoryCache>();
    }

    public IMemoryCache Cache { get; }

    public MemoryTrace Root => _services.GetRequiredService<MemoryTrace>();

    public long EvictedBytes => _services.GetRequiredService<MemoryPressure>().EvictedBytes;

    public void Dispose() => _services.Dispose();
}
