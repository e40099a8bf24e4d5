using System.Net.Sockets;
using MemTrace.Tool.Projects;
using Microsoft.Diagnostics.NETCore.Client;

namespace MemTrace.Tool.Measuring.Snapshots;

/// <summary>Finds the socket or pipe on which a .NET process takes diagnostic requests.</summary>
internal static class DiagnosticPort
{
    /// <summary>Where a process without TMPDIR has its socket. The client looks in this tool's TMPDIR instead.</summary>
    private const string DefaultFolder = "/tmp";

    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);

    /// <summary>Null if the process has none.</summary>
    /// <exception cref="BadInputException">The process does not answer.</exception>
    public static async Task<DiagnosticsClient?> ConnectAsync(int id)
    {
        var usual = new DiagnosticsClient(id);
        if (await AnswersAsync(usual, id))
            return usual;

        // An earlier process with this id may have left its socket behind.
        var canSearch = OperatingSystem.IsLinux() && Directory.Exists(DefaultFolder);
        foreach (var socket in canSearch ? Directory.GetFiles(DefaultFolder, $"dotnet-diagnostic-{id}-*-socket") : [])
        {
            // A connector that is no server has nothing to dispose.
            var client = (await DiagnosticsClientConnector.FromDiagnosticPort($"{socket},connect", default)).Instance;
            if (await AnswersAsync(client, id))
                return client;
        }

        return null;
    }

    /// <summary>Asks for the environment, because no other public request is without effects. The answer is dropped.</summary>
    private static async Task<bool> AnswersAsync(DiagnosticsClient client, int id)
    {
        try
        {
            await Task.Run(client.GetProcessEnvironment).WaitAsync(s_patience);
            return true;
        }
        catch (TimeoutException)
        {
            throw new BadInputException($"Process {id} does not answer. It may be stopped, or held by a debugger.");
        }
        catch (Exception failure) when (failure is DiagnosticsClientException or IOException or SocketException)
        {
            return false;
        }
    }
}
