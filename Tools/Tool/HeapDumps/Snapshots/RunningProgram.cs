using System.ComponentModel;
using System.Diagnostics;
using MemTrace.Tool.HeapDumps.Snapshots.Platforms;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;
using Microsoft.Diagnostics.NETCore.Client;

namespace MemTrace.Tool.HeapDumps.Snapshots;

/// <summary>A .NET process that can write a dump.</summary>
/// <param name="Id">Its process id.</param>
/// <param name="Client">Sends it requests.</param>
/// <param name="ResidentBytes">Its memory in RAM.</param>
/// <param name="CommittedBytes">Its private memory, also if that is not in RAM. A dump can have all of it.</param>
/// <param name="RuntimeFolder">Null unless it is known to run as this user, because the tool loads native code from there.</param>
internal sealed record RunningProgram(
    int Id,
    DiagnosticsClient Client,
    long ResidentBytes,
    long CommittedBytes,
    string? RuntimeFolder
)
{
    public string Name { get; private init; } = "";

    /// <exception cref="BadInputException">There is no such program.</exception>
    public static async Task<RunningProgram> WithIdAsync(int id)
    {
        try
        {
            using var process = id > 0 && Process.TryGetProcessById(id, out var found) ? found : throw Missing();
            if (IPlatform.Current.BelongsToOtherUser(id))
                throw new BadInputException($"Process {id} belongs to another user. Run the command as that user.");
            var folder = RuntimeFolderOf(process);
            var client = await DiagnosticPort.ConnectAsync(id)
                ?? throw new BadInputException(
                    folder is null
                        ? $"Process {id} is no .NET program, or is a single file that has diagnostics off."
                        : $"Process {id} has diagnostics off, or its socket in the temporary folder is gone. Start it again, without DOTNET_EnableDiagnostics=0."
                );

            // Such a program has its runtime and the native reader inside its own file.
            if (folder is null)
                throw new BadInputException($"Process {id} {NativeReader.SingleFileRefusal}");
            return new(
                id,
                client,
                process.WorkingSet64,
                process.PrivateMemorySize64,
                IPlatform.Current.KnowsUsers ? folder : null
            )
            {
                Name = AssemblyOf(process) ?? process.ProcessName,
            };
        }
        catch (Exception failure) when (failure is InvalidOperationException or IOException)
        {
            // It has ended meanwhile.
            throw Missing();
        }
        catch (Exception failure) when (failure is Win32Exception or UnauthorizedAccessException)
        {
            throw new BadInputException($"Cannot read process {id}. {Words.Printable(failure.Message)}");
        }

        BadInputException Missing() => new($"No process has the id {id}.");
    }

    /// <param name="name">That of the process, or of the assembly in <c>dotnet Server.dll</c>.</param>
    /// <exception cref="BadInputException">There is no such program, or more than one.</exception>
    public static Task<RunningProgram> WithNameAsync(string name)
    {
        var all = Process.GetProcesses();
        List<int> ids = [.. all.Where(process => HasName(process, name)).Select(process => process.Id).Order()];
        Array.ForEach(all, process => process.Dispose());
        return ids switch
        {
            [] => throw new BadInputException($"No process has the name '{Words.Printable(name)}'."),
            [var only] => WithIdAsync(only),
            _ => throw new BadInputException(
                $"{ids.Count} processes have the name '{Words.Printable(name)}'. Choose one with --process-id: {string.Join(", ", ids)}."
            ),
        };
    }

    private static bool HasName(Process process, string name)
    {
        try
        {
            return process.Id != Environment.ProcessId && (process.ProcessName == name || AssemblyOf(process) == name);
        }
        catch (Exception failure)
            when (failure is InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            // It has ended, or is hidden from this user.
            return false;
        }
    }

    private static string? AssemblyOf(Process process) =>
        process.ProcessName == "dotnet" ? IPlatform.Current.AssemblyOf(process.Id) : null;

    private static string? RuntimeFolderOf(Process process) =>
        Path.GetDirectoryName(
            process
                .Modules.Cast<ProcessModule>()
                .FirstOrDefault(module => module.ModuleName == NativeReader.RuntimeFile)
                ?.FileName
        );
}
