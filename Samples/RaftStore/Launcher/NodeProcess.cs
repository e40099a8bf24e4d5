using System.Diagnostics;
using System.Net.Sockets;
using System.Reflection;
using System.Text.Json;

namespace RaftStore;

/// <summary>Runs a node as a child process of this program. It keeps its ports and its files across restarts.</summary>
internal sealed class NodeProcess(NodeSettings settings) : IDisposable
{
    private Process? _process;

    public string Name => settings.Name;

    public Process Process => _process ?? throw new InvalidOperationException($"{Name} is not running.");

    public HttpClient Http { get; } =
        new(new SocketsHttpHandler { UseProxy = false })
        {
            BaseAddress = new Uri($"http://127.0.0.1:{settings.HttpPort}"),
        };

    public Task StartAsync(long? limitBytes, CancellationToken token)
    {
        string[] arguments =
        [
            Assembly.GetEntryAssembly()!.Location,
            NodeSettings.Command,
            JsonSerializer.Serialize(settings with { LimitBytes = limitBytes }),
        ];
        string dotnet = Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";
        _process = Process.Start(new ProcessStartInfo(dotnet, arguments) { RedirectStandardInput = true });
        return Wait.UntilAsync($"{Name} answers", async () => await GetStatusAsync(token) is not null, token);
    }

    public async Task<NodeStatus> GetStatusAsync(CancellationToken token) =>
        Process.HasExited ? throw Exited() : (await Http.GetFromJsonAsync<NodeStatus>("/status", token))!;

    /// <summary>Returns whether the write was acknowledged. If it was not, it may still be applied.</summary>
    public async Task<bool> TryWriteAsync(string key, long version, byte[] value, CancellationToken token)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(token);
        timeout.CancelAfter(TimeSpan.FromSeconds(2));
        using var body = new ByteArrayContent(value);
        try
        {
            using HttpResponseMessage response = await Http.PutAsync(
                $"/keys/{key}?version={version}",
                body,
                timeout.Token
            );
            return response.IsSuccessStatusCode;
        }
        catch (Exception exception)
            when (exception is HttpRequestException or OperationCanceledException or SocketException)
        {
            return false;
        }
    }

    /// <exception cref="IOException">The node failed, or its trace was not zero after shutdown.</exception>
    public async Task StopAsync(CancellationToken token)
    {
        Process.StandardInput.Close();
        await Wait.UntilAsync($"{Name} exits", () => Task.FromResult(Process.HasExited), token);
        if (Process.ExitCode != 0)
            throw Exited();
        Process.Dispose();
        _process = null;
    }

    public void Kill()
    {
        using Process? process = Interlocked.Exchange(ref _process, null);
        process?.Kill();
        process?.WaitForExit();
    }

    public void Dispose()
    {
        Kill();
        Http.Dispose();
    }

    private IOException Exited() => new($"{Name} exited with code {Process.ExitCode}.");
}
