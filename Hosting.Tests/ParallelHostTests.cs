using System.Diagnostics;
using System.Net;
using Microsoft.Extensions.Logging.Abstractions;

namespace MemTrace.Hosting.Tests;

/// <summary>Test classes run their hosts side by side, in one process.</summary>
public sealed class ParallelHostTests
{
    [Fact]
    public async Task Recount_LacksTheBuffersOfOtherHosts()
    {
        await using WebApplication before = await StartAsync(bytes: 1_000_000);
        await using WebApplication host = await StartAsync(bytes: 30_000);
        await using WebApplication after = await StartAsync(bytes: 1_000_000);

        MemoryRecount recount = new MemoryTrace("test").Recount(host.Services);

        Assert.Equal(30_000, recount.Holders.Sum(holder => holder.BufferBytes));
    }

    private static async Task<WebApplication> StartAsync(int bytes)
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders().AddEventSourceLogger();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        builder.Services.AddSingleton<Outbox>().AddSingleton<ILoggerProvider, Telemetry>().AddControllers();
        WebApplication app = builder.Build();
        app.Services.GetRequiredService<Outbox>().Add(bytes);
        await app.StartAsync(TestContext.Current.CancellationToken);
        return app;
    }

    /// <summary>Like an exporter, it has its host's services, and the logging and tracing of all hosts lead to it.</summary>
    private sealed class Telemetry : ILoggerProvider
    {
        private readonly ActivityListener _listener;

        public Telemetry(IServiceProvider services, ActivitySource own)
        {
            _listener = new()
            {
                ShouldListenTo = source => source.Name == own.Name,
                ActivityStarted = _ => GC.KeepAlive(services),
            };
            ActivitySource.AddActivityListener(_listener);
        }

        public ILogger CreateLogger(string categoryName) => NullLogger.Instance;

        public void Dispose() => _listener.Dispose();
    }
}
