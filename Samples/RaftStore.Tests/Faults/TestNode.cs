using MemTrace;

namespace RaftStore.Tests;

/// <summary>The sample's node, with endpoints that slow its applier and recount its memory.</summary>
internal static class TestNode
{
    public static Task<int> RunAsync(NodeSettings settings)
    {
        // The slow table blocks a thread, which must not delay heartbeats.
        ThreadPool.SetMinThreads(Environment.ProcessorCount + 2, 1);
        var table = new SlowTable();
        WebApplicationBuilder builder = NodeHost.CreateBuilder(settings);
        builder.Services.AddSingleton<KeyValueTable>(table);
        builder.Logging.SetMinimumLevel(LogLevel.Error);
        WebApplication app = builder.Build();
        app.Lifetime.ApplicationStopping.Register(() => table.SetDelay(0));
        app.MapPut("/apply-delay/{milliseconds}", table.SetDelay);
        app.MapGet("/recount", () =>
            Recount.Take(app.Services.GetRequiredService<MemoryTrace>(), app.Services.GetRequiredService<EntryCache>())
        );
        return NodeHost.RunAsync(app);
    }
}
