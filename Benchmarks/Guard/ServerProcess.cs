using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;

namespace MemTrace.Benchmarks;

internal enum CollectorKind
{
    Workstation,
    Server,
}

/// <summary>The answers to some requests. A failure is any answer but 200 and 503, or none.</summary>
internal sealed record Answers(int Served, int Refused, int Failed);

/// <summary>A <see cref="Server"/> under a hard heap limit in a child process, and its clients. All traffic is on loopback.</summary>
internal sealed class ServerProcess : IDisposable
{
    public const long HeapLimitBytes = 256 << 20;

    private const int Clients = 16;
    private const int MaxFailures = 20;

    private readonly Process _process;
    private readonly HttpClient _client;

    public ServerProcess(CollectorKind collector, bool isGuarded = true)
    {
        var start = new ProcessStartInfo(Environment.ProcessPath!, [Server.Command, $"{isGuarded}"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            Environment =
            {
                ["DOTNET_GCHeapHardLimit"] = $"{HeapLimitBytes:X}",
                ["DOTNET_gcServer"] = collector == CollectorKind.Server ? "1" : "0",
            },
        };
        _process = Process.Start(start)!;
        _client = new(new SocketsHttpHandler { UseProxy = false })
        {
            BaseAddress = new Uri(_process.StandardOutput.ReadLine()!),
            Timeout = TimeSpan.FromSeconds(20),
        };
    }

    public async Task<ServerFigures> ReadFiguresAsync() => (await _client.GetFromJsonAsync<ServerFigures>("/figures"))!;

    /// <summary>Null if there is no answer.</summary>
    public async Task<HttpStatusCode?> GetAsync(string path)
    {
        try
        {
            using HttpResponseMessage response = await _client.GetAsync(path);
            return response.StatusCode;
        }
        catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException)
        {
            return null;
        }
    }

    /// <summary>Sends requests from all clients, until one of the bounds is reached.</summary>
    public async Task<Answers> LoadAsync(string path, long requests, int seconds, int maxRefusals = int.MaxValue)
    {
        (int served, int refused, int failed) = (0, 0, 0);
        var time = Stopwatch.StartNew();
        await Task.WhenAll(Enumerable.Range(0, Clients).Select(_ => SendAsync()));
        return new(served, refused, failed);

        async Task SendAsync()
        {
            while (Interlocked.Decrement(ref requests) >= 0 && !IsOver())
            {
                HttpStatusCode? status = await GetAsync(path);
                Interlocked.Increment(
                    ref status == HttpStatusCode.OK
                        ? ref served
                        : ref status == HttpStatusCode.ServiceUnavailable ? ref refused : ref failed
                );
            }
        }

        bool IsOver() => time.Elapsed.TotalSeconds >= seconds || refused >= maxRefusals || failed >= MaxFailures;
    }

    public void Dispose()
    {
        _client.Dispose();
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }
}
