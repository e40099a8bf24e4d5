using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace MemTrace.Benchmarks;

/// <summary>The server of a <see cref="ServerProcess"/>. It prints its address, and ends when its input does.</summary>
internal static class Server
{
    public const string Command = "serve";

    public static async Task RunAsync(bool isGuarded)
    {
        int outOfMemory = 0;
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) =>
            Interlocked.Add(ref outOfMemory, thrown.Exception is OutOfMemoryException ? 1 : 0);

        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(["--urls", "http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        builder.Services.AddMemoryCache().AddSingleton<Stores>().AddSingleton<Catalog>();
        if (isGuarded)
            builder.Services.AddMemTrace().AddTracedMemoryCache();
        await using WebApplication app = builder.Build();
        if (isGuarded)
            app.UseMemTrace();

        app.MapGet("/store", (Stores stores, Store store, int size) => stores.AddBatch(store, size));
        app.MapGet("/drain", (Stores stores) => stores.Clear()).DisableRateLimiting();
        app.MapGet("/fill", (Catalog catalog, int percent) => catalog.Fill(percent));
        app.MapGet("/work", (Catalog catalog) => catalog.WorkAsync());
        app.MapGet("/figures", () => ServerFigures.Read(outOfMemory)).DisableRateLimiting();
        await app.StartAsync();
        Console.WriteLine(app.Urls.First());
        await Task.Factory.StartNew(Console.ReadLine, default, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }
}
