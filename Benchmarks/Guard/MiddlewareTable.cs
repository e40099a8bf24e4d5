using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;

namespace MemTrace.Benchmarks;

/// <summary>What the middleware adds to an admitted request, in this process and without a server.</summary>
internal static class MiddlewareTable
{
    private const int Calls = 20_000_000;
    private const int Pairs = 5;

    private static readonly RouteEndpoint s_endpoint = new(
        static _ => Task.CompletedTask,
        RoutePatternFactory.Parse("/work"),
        order: 0,
        metadata: null,
        displayName: null
    );

    public static void Print()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        using ServiceProvider services = builder.Services.AddMemTrace().BuildServiceProvider();
        RequestDelegate plain = Complete(new ApplicationBuilder(services));
        RequestDelegate guarded = Complete(new ApplicationBuilder(services).UseMemTrace());
        Measure(guarded);

        (double Nanoseconds, long Bytes)[] added =
        [
            .. Enumerable
                .Range(0, Pairs)
                .Select(_ => (Plain: Measure(plain), Guarded: Measure(guarded)))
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

    private static (double Nanoseconds, long Bytes) Measure(RequestDelegate pipeline)
    {
        var context = new DefaultHttpContext { Request = { Headers = { Host = "localhost" } } };
        context.SetEndpoint(s_endpoint);
        (TimeSpan cpu, long allocated) = (Environment.CpuUsage.TotalTime, GC.GetAllocatedBytesForCurrentThread());
        for (int call = 0; call < Calls; call++)
            pipeline(context);
        long bytes = GC.GetAllocatedBytesForCurrentThread() - allocated;
        return ((Environment.CpuUsage.TotalTime - cpu).TotalNanoseconds / Calls, bytes);
    }
}
