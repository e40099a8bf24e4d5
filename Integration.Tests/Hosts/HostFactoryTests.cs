using System.Reflection;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosts.Tests;

/// <summary>Growth tests and sweeps whose work uses ASP.NET Core's factory for hosts.</summary>
public sealed class HostFactoryTests
{
    [Fact, OwnProcess]
    public async Task ClientsThatTheFactoryRemembers_AreNoGrowth_AndHideNoLeakOfItsHost()
    {
        using var parent = new Factory();

        // Its class is the framework's own, so it is no double.
        using WebApplicationFactory<Factory> factory = parent.WithWebHostBuilder(_ => { });

        MemoryGrowth healthy = await MeasureAsync(factory, "/");
        MemoryGrowth leaking = await MeasureAsync(factory, "/leak");

        healthy.ThrowIfGrowing();
        Assert.Equal("ApplicationLifetime", Assert.Single(leaking.Holders).Name);
    }

    [Fact, OwnProcess]
    public async Task Sweeps_SeeWhatTheirOwnRequestsCountOnTheDefaultTrace_AndNothingOfTheHostItself()
    {
        FaultSweep[] sweeps = await Task.WhenAll(SweepAsync(leaks: false), SweepAsync(leaks: true));

        sweeps[0].ThrowIfLeaked();
        Assert.Matches(
            @"^.* after Stream.FlushAsync #1 fails\.\n.*\n  'process/bodies' keeps 10 bytes\.\n  To repeat",
            Assert.Throws<MemoryLeakException>(sweeps[1].ThrowIfLeaked).Message
        );
    }

    [Theory]
    [InlineData("_clients")]
    [InlineData("_derivedFactories")]
    public void FieldsThatGrowthTestsLeaveOut_Exist(string name) =>
        Assert.Contains(typeof(WebApplicationFactory<Factory>).GetRuntimeFields(), field => field.Name == name);

    private static Task<MemoryGrowth> MeasureAsync(WebApplicationFactory<Factory> factory, string path) =>
        MemoryTrace.Default.MeasureGrowthAsync(
            async () =>
            {
                using HttpClient client = factory.CreateClient();
                await client.GetByteArrayAsync(path);
            },
            runs: 128
        );

    private static Task<FaultSweep> SweepAsync(bool leaks) =>
        FaultSweep.RunAsync(
            async run =>
            {
                Stream disk = run.Wrap(Stream.Null);
                await using var parent = new Factory();
                WebApplicationFactory<Factory> factory = parent.WithWebHostBuilder(host =>
                    host.ConfigureServices(services => services.AddMemTrace().AddTracedMemoryCache())
                        .Configure(app => app.Run(context => StoreAsync(context, disk, leaks)))
                );
                await factory.CreateClient().GetAsync("/", run.Token);
            },
            cancellationToken: TestContext.Current.CancellationToken
        );

    private static async Task StoreAsync(HttpContext context, Stream disk, bool leaks)
    {
        context.RequestServices.GetRequiredService<IMemoryCache>().Set("body", new byte[1000]);
        MemoryTrace bodies = MemoryTrace.Default.Child("bodies");
        bodies.Add(10);
        bool hasFailed = await Record.ExceptionAsync(disk.FlushAsync) is not null;
        if (!(hasFailed && leaks))
            bodies.Subtract(10);
    }

    private sealed class Factory : WebApplicationFactory<Factory>
    {
        protected override IHostBuilder CreateHostBuilder() =>
            new HostBuilder().ConfigureWebHost(host => host.Configure(app => app.Run(Serve)));

        protected override void ConfigureWebHost(IWebHostBuilder builder) =>
            builder.UseContentRoot(AppContext.BaseDirectory);

        private static Task Serve(HttpContext context)
        {
            IHostApplicationLifetime lifetime = context.RequestServices.GetRequiredService<IHostApplicationLifetime>();
            if (context.Request.Path == "/leak")
                lifetime.ApplicationStopping.Register(static () => { });
            return Task.CompletedTask;
        }
    }
}
