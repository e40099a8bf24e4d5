using System.Net;
using System.Text.Json.Nodes;

namespace MemTrace.Hosting.Tests;

/// <summary>Gives each test a real host on a loopback port.</summary>
public abstract class HostTest : IAsyncDisposable
{
    private WebApplication? _app;

    // Set afterwards, because a host that begins in Development also validates its services.
    protected HostTest()
    {
        Builder.Environment.EnvironmentName = Environments.Development;
        Builder.Services.AddSingleton<IHostEnvironment>(Builder.Environment);
    }

    protected static CancellationToken Token => TestContext.Current.CancellationToken;

    protected WebApplicationBuilder Builder { get; } = WebApplication.CreateEmptyBuilder(new());

    protected WebApplication App => _app ?? throw new InvalidOperationException("The host is not started.");

    protected HttpClient Http { get; } = new(new SocketsHttpHandler { UseProxy = false });

    protected MemoryTrace Root => App.Services.GetRequiredService<MemoryTrace>();

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        if (_app is not null)
            await _app.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    protected static EntryCache CacheWithOneEntry(MemoryTrace node, int bytes = 10_000)
    {
        var cache = new EntryCache(node);
        cache.Append([new LogEntry(1, 1, 0, new byte[bytes])]);
        cache.MarkPersisted(1);
        return cache;
    }

    protected static Task UntilAsync(Func<bool> condition) => UntilAsync(() => Task.FromResult(condition()));

    protected static async Task UntilAsync(Func<Task<bool>> condition)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (!await condition())
            await Task.Delay(10, deadline.Token);
    }

    protected async Task<JsonNode> ReportAsync(string query = "") =>
        (await Http.GetFromJsonAsync<JsonNode>($"/debug/memory/json{query}", Token))!;

    /// <param name="settings">Lines such as <c>Name=store</c>, separated by spaces.</param>
    /// <param name="map">Maps the endpoints. The default maps the page.</param>
    protected async Task StartAsync(string settings = "", Action<WebApplication>? map = null)
    {
        Builder.Configuration.AddCommandLine([
            .. settings.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(setting => $"MemTrace:{setting}"),
        ]);
        Builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        Builder.Services.AddRoutingCore().AddFakeLogging().AddMemTrace();
        _app = Builder.Build();
        (map ?? (app => app.MapMemTrace()))(_app);
        await _app.StartAsync(Token);
        Http.BaseAddress = new Uri(_app.Urls.Single());
    }
}
