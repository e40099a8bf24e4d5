using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

/// <summary>Gives each test a traced cache without a server or a timer. The first use builds the services.</summary>
public abstract class CacheTest : IDisposable
{
    protected IServiceCollection Services { get; } =
        new ServiceCollection()
            .AddSingleton<IConfiguration>(new ConfigurationManager())
            .AddFakeLogging()
            .AddTracedMemoryCache();

    protected MemoryCache Cache => (MemoryCache)Provider.GetRequiredService<IMemoryCache>();

    protected MemoryTrace Root => Provider.GetRequiredService<MemoryTrace>();

    protected IEnumerable<string?> LoggedEvents =>
        Provider
            .GetFakeLogCollector()
            .GetSnapshot()
            .Where(line => line.Category == "MemTrace")
            .Select(line => line.Id.Name);

    protected ServiceProvider Provider => field ??= Services.BuildServiceProvider();

    public void Dispose()
    {
        Provider.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Does the timer's work until the condition holds.</summary>
    protected void TickUntil(Func<bool> condition)
    {
        long deadline = Environment.TickCount64 + 60_000;
        while (!condition())
        {
            Assert.True(Environment.TickCount64 < deadline, $"The trace stays at {Root.TotalBytes} bytes.");
            ((TracedMemoryCache)Cache).CountChanges();
            Thread.Sleep(1);
        }
    }

    /// <summary>How much more the value costs than null.</summary>
    protected long BytesOf(object value)
    {
        Cache.Set<object?>("key", null);
        long empty = Root.TotalBytes;
        Cache.Set("key", value);
        return Root.TotalBytes - empty;
    }
}
