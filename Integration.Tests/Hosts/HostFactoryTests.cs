using System.Reflection;
using Microsoft.AspNetCore.Mvc.Testing;

namespace MemTrace.Hosts.Tests;

/// <summary>Growth tests whose work uses ASP.NET Core's factory for hosts.</summary>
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
