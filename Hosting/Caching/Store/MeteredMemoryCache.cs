using System.Diagnostics.Metrics;
using System.Reflection;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>A <see cref="MemoryCache"/> whose metrics belong to the host, in the versions that have metrics.</summary>
/// <remarks>
/// Version 11 adds a public constructor for that, which a subclass that is compiled against version 10 cannot name. So the
/// old constructor gets default options, with which it publishes nothing, and the new one then initializes the object again.
/// </remarks>
internal abstract class MeteredMemoryCache : MemoryCache
{
    protected MeteredMemoryCache(MemoryCacheOptions options, ILoggerFactory loggers, IMeterFactory meters)
        : base(FindMeteredConstructor(options) is null ? options : new MemoryCacheOptions(), loggers) =>
        FindMeteredConstructor(options)?.Invoke(this, [options, loggers, meters]);

    private static ConstructorInfo? FindMeteredConstructor(MemoryCacheOptions options) =>
        options.TrackStatistics
            ? typeof(MemoryCache).GetConstructor([
                typeof(IOptions<MemoryCacheOptions>),
                typeof(ILoggerFactory),
                typeof(IMeterFactory),
            ])
            : null;
}
