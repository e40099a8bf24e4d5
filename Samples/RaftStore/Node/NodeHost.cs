using System.Net;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.Membership;
using MemTrace;

namespace RaftStore;

/// <summary>One node: Raft over TCP, and HTTP for clients.</summary>
internal static class NodeHost
{
    public const string PagePath = "/debug/memory";

    public static WebApplicationBuilder CreateBuilder(NodeSettings settings)
    {
        // The empty builder reads no environment variable that could make the node listen beyond loopback.
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, settings.HttpPort));
        builder.Logging.AddSimpleConsole(console => console.SingleLine = true).SetMinimumLevel(LogLevel.Warning);
        // DotNext warns at every heartbeat that a member misses.
        builder.Logging.AddFilter("DotNext", LogLevel.Error);
        builder
            .Services.AddRoutingCore()
            .AddSingleton(settings)
            .AddSingleton<KeyValueTable>()
            .AddSingleton<StoreStateMachine>()
            .AddSingleton<IPersistentState, StoreLog>()
            .AddSingleton(provider => CreateCluster(settings, provider))
            .AddSingleton<KeyRequests>()
            .AddSingleton<StatusReader>();
        if (settings.LimitBytes is not null)
            builder.Services.AddTracedStore(settings);
        return builder;
    }

    /// <summary>Runs the node until it is stopped. The exit code is 0 only if the trace is zero afterwards.</summary>
    public static async Task<int> RunAsync(WebApplication app)
    {
        MemoryTrace? trace = app.Services.GetService<MemoryTrace>();
        if (trace is not null)
        {
            // The node listens only on loopback, and is in no environment Development.
            app.MapMemTrace(PagePath).AllowAnonymous();
            app.MapHealthChecks("/health");
            app.MapGet("/trace", () => trace.Snapshot().ToString());
        }

        await using (app)
            await ServeAsync(app);
        if (trace is not { TotalBytes: not 0 })
            return 0;

        Console.Error.WriteLine($"The trace is not zero after shutdown:\n{trace.Snapshot()}");
        return 1;
    }

    private static async Task ServeAsync(WebApplication app)
    {
        StopWhenInputEnds(app.Lifetime);
        // The log's constructor needs the restored snapshot.
        await app.Services.GetRequiredService<StoreStateMachine>().RestoreAsync();
        RaftCluster cluster = app.Services.GetRequiredService<RaftCluster>();
        KeyRequests keys = app.Services.GetRequiredService<KeyRequests>();
        StatusReader status = app.Services.GetRequiredService<StatusReader>();
        await using var sampler = new Timer(_ => status.SampleHeap(), null, dueTime: 0, period: 20);
        app.MapGet("/keys/{key}", keys.Get);
        app.MapPut("/keys/{key}", keys.PutAsync);
        app.MapGet("/status", status.Read);

        await cluster.StartAsync();
        await app.StartAsync();
        await app.WaitForShutdownAsync();
        await cluster.StopAsync();
    }

    // The pipe also closes when the parent is killed, so no node is left behind.
    private static void StopWhenInputEnds(IHostApplicationLifetime lifetime) =>
        Task.Factory.StartNew(
            () =>
            {
                Console.In.ReadToEnd();
                lifetime.ApplicationStarted.Register(lifetime.StopApplication);
            },
            TaskCreationOptions.LongRunning
        );

    private static RaftCluster CreateCluster(NodeSettings settings, IServiceProvider provider)
    {
        var configuration = new RaftCluster.TcpConfiguration(new IPEndPoint(IPAddress.Loopback, settings.RaftPort))
        {
            LowerElectionTimeout = 300,
            UpperElectionTimeout = 600,
            // A candidate waits for every member, so a silent member must time out before the election does.
            RequestTimeout = TimeSpan.FromMilliseconds(280),
            TransmissionBlockSize = 64 << 10,
            LoggerFactory = provider.GetRequiredService<ILoggerFactory>(),
            ColdStart = false,
            // Null selects static membership, kept in memory.
            ConfigurationStorage = null,
        };
        var storage = (InMemoryClusterConfigurationStorage<EndPoint>)configuration.ConfigurationStorage!;
        var members = storage.CreateInitialConfigurationBuilder();
        members.UnionWith(settings.MemberPorts.Select(port => new IPEndPoint(IPAddress.Loopback, port)));
        members.Build();
        return new RaftCluster(configuration) { AuditTrail = provider.GetRequiredService<IPersistentState>() };
    }
}
