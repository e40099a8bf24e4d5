using System.Net.Sockets;
using MemTrace.Tool.HeapDumps.Snapshots.Platforms;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;
using Microsoft.Diagnostics.NETCore.Client;

namespace MemTrace.Tool.HeapDumps.Snapshots;

/// <summary>Finds the socket or pipe on which a .NET process takes diagnostic requests.</summary>
internal static class DiagnosticPort
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);

    /// <summary>Null if the process has none.</summary>
    /// <exception cref="BadInputException">The process does not answer, or its socket cannot be used.</exception>
    public static async Task<DiagnosticsClient?> ConnectAsync(int id)
    {
        var usual = new DiagnosticsClient(id);
        if (await AnswersAsync(usual, id))
            return usual;

        List<string> sockets = [.. IPlatform.Current.SocketsOf(id)];
        foreach (
            var address in sockets.Select(AddressOf).Where(address => !address.Contains(',', StringComparison.Ordinal))
        )
        {
            // A connector that is no server has nothing to dispose.
            var client = (await DiagnosticsClientConnector.FromDiagnosticPort($"{address},connect", default)).Instance;
            if (await AnswersAsync(client, id))
                return client;
        }

        // The client splits an address at commas.
        return sockets.Find(socket => AddressOf(socket).Contains(',', StringComparison.Ordinal)) is { } unusable
            ? throw new BadInputException(
                Words.Printable(
                    $"Process {id} has its diagnostic socket in '{Path.GetDirectoryName(unusable)}'. A path with a comma cannot be used. Run the command in that folder."
                )
            )
            : null;
    }

    /// <summary>The client reads a full path as a URI, and so escapes its spaces. It leaves a relative path alone.</summary>
    private static string AddressOf(string socket) =>
        socket.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '/' or '-' or '_' or '.')
            ? socket
            : Path.GetRelativePath(Environment.CurrentDirectory, socket);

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
        catch (Exception failure)
            when (failure is DiagnosticsClientException or IOException or SocketException or FormatException)
        {
            return false;
        }
    }
}
