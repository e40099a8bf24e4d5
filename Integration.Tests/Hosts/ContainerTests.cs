using System.Net;
using Autofac.Extensions.DependencyInjection;
using Lamar.Microsoft.DependencyInjection;
using MemTrace.Hosting.Tests;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosts.Tests;

/// <summary>A container from a package is one of the framework's services.</summary>
public sealed class ContainerTests
{
    [Theory]
    [InlineData("Microsoft")]
    [InlineData("Autofac")]
    [InlineData("Lamar")]
    public async Task EmptyHost_Passes_AndItsSingletonsAreStillCounted(string container)
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        builder.Services.AddSingleton<Outbox>().AddMemoryCache().AddControllers();
        if (container == "Autofac")
            builder.Host.UseServiceProviderFactory(new AutofacServiceProviderFactory());
        if (container == "Lamar")
            builder.Host.UseLamar();
        await using WebApplication app = builder.Build();
        await app.StartAsync(TestContext.Current.CancellationToken);
        var trace = new MemoryTrace("test");

        trace.Recount(app.Services).ThrowIfUncounted(0);

        app.Services.GetRequiredService<Outbox>().Add(30_000);
        app.Services.GetRequiredService<IMemoryCache>().Set(1, new byte[50_000_000]);
        MemoryRecount recount = trace.Recount(app.Services);
        Assert.Equal("MemoryCache", recount.Holders[0].Name);
        Assert.StartsWith(
            "30,000 bytes are not counted. That is the size of Outbox._unsent.",
            Assert.Throws<MemoryMismatchException>(() => recount.ThrowIfUncounted()).Message,
            StringComparison.Ordinal
        );
    }
}
