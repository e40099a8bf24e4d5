using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace MemTrace.Benchmarks;

/// <summary>What the middleware adds to an admitted request. It is called in a loop, with the context of a routed request of Kestrel.</summary>
internal static class MiddlewareTable
{
    private const int Calls = 20_000_000;
    private const int Pairs = 5;

    public static async Task PrintAsync()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        builder.Services.AddRoutingCore().AddMemTrace();
        await using WebApplication app = builder.Build();
        app.MapGet("/", (HttpContext context) => Print(app.Services, context));
        await app.StartAsync();

        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        await client.GetStringAsync(new Uri(app.Urls.Single()));
    }

    private static void Print(IServiceProvider services, HttpContext context)
    {
        RequestDelegate plain = Complete(new ApplicationBuilder(services));
        RequestDelegate guarded = Complete(new ApplicationBuilder(services).UseMemTrace());
        Measure(guarded, context);

        (double Nanoseconds, long Bytes)[] added =
        [
            .. Enumerable
                .Range(0, Pairs)
                .Select(_ => (Plain: Measure(plain, context), Guarded: Measure(guarded, context)))
                .Select(pair => (pair.Guarded.Nanoseconds - pair.Plain.Nanoseconds, pair.Guarded.Bytes))
                .Order(),
        ];
        Console.WriteLine("| Median CPU time for each request, ns | Bytes that all requests have allocated |");
        Console.WriteLine("|---:|---:|");
        Console.WriteLine($"| {added[Pairs / 2].Nanoseconds:F0} | {added.Sum(one => one.Bytes)} |");
    }

    private static RequestDelegate Complete(IApplicationBuilder app)
    {
        app.Run(static _ => Task.CompletedTask);
        return app.Build();
    }

    private static (double Nanoseconds, long Bytes) Measure(RequestDelegate pipeline, HttpContext context)
    {
        (TimeSpan cpu, long allocated) = (Environment.CpuUsage.TotalTime, GC.GetAllocatedBytesForCurrentThread());
        for (int call = 0; call < Calls; call++)
            pipeline(context);
        long bytes = GC.GetAllocatedBytesForCurrentThread() - allocated;
        return ((Environment.CpuUsage.TotalTime - cpu).TotalNanoseconds / Calls, bytes);
    }
}
