using MemTrace.Tool.HeapDumps.Snapshots.Platforms;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;
using Microsoft.Diagnostics.NETCore.Client;

namespace MemTrace.Tool.HeapDumps.Snapshots;

/// <summary>A dump with a stable heap. One that the tool has taken is deleted on disposal at the latest, or before a signal ends the tool.</summary>
internal sealed class StableDump(Dump dump, Cleanup? removal) : IDisposable
{
    /// <summary>About one dump in ten of a busy program meets a garbage collection.</summary>
    private const int MaxAttempts = 5;

    public Dump Dump => dump;

    /// <summary>The resident size before the dump, which reads pages in. Null for a given file.</summary>
    public long? ProcessBytes { get; private init; }

    public SnapshotOrigin? Origin { get; private init; }

    /// <exception cref="BadInputException">The file cannot be measured.</exception>
    public static StableDump OfFile(string path)
    {
        var dump = new Dump(path, $"'{path}'");
        if (dump.HasStableHeap)
            return new(dump, removal: null)
            {
                Origin = new($"The dump {Path.GetFileName(path)}", File.GetLastWriteTimeUtc(path)),
            };
        dump.Dispose();
        throw dump.Refusal("was taken during a garbage collection. Take another one.");
    }

    /// <exception cref="BadInputException">No dump could be taken.</exception>
    public static StableDump Take(RunningProgram program, Terminal terminal) =>
        Take(program, terminal, IPlatform.Current);

    /// <inheritdoc cref="Take(RunningProgram, Terminal)"/>
    public static StableDump Take(RunningProgram program, Terminal terminal, IPlatform platform)
    {
        // A dump has all data of the program. Only this user can enter a temporary subdirectory.
        DirectoryInfo? folder = null;
        var removal = new Cleanup(() => folder?.Delete(recursive: true));
        try
        {
            Cleanup.DelaySignals(() => folder = CreateFolder(program, platform));
            terminal.Error.WriteLine(
                $"Pausing process {program.Id} for a snapshot. Its runtime prints a few '[createdump]' lines to its output."
            );
            var dump = TakeStable(program, Path.Combine(folder!.FullName, "heap.dmp"), terminal, platform);

            // Unix can read an open file after its deletion. Not even a crash of the tool then leaves the dump behind.
            if (platform.DeletesOpenFiles)
                removal.Dispose();
            return new(dump, removal)
            {
                ProcessBytes = program.ResidentBytes,
                Origin = new($"Process {program.Id} ({program.Name})", DateTimeOffset.UtcNow),
            };
        }
        catch
        {
            removal.Dispose();
            throw;
        }
    }

    public void Dispose()
    {
        dump.Dispose();
        removal?.Dispose();
    }

    private static DirectoryInfo CreateFolder(RunningProgram program, IPlatform platform)
    {
        var parent = Path.GetTempPath();
        if (platform.ObstacleIn(parent) is { } obstacle)
            throw new BadInputException($"Cannot write a dump to '{parent}'. {obstacle}");
        var needed = Math.Max(program.ResidentBytes, program.CommittedBytes);
        try
        {
            // A dump that cannot fit would pause the program in vain, and fill a disk that it may need.
            var free = new DriveInfo(parent).AvailableFreeSpace;
            return free >= needed
                ? Directory.CreateTempSubdirectory("memtrace-")
                : throw new BadInputException(
                    $"The disk of '{parent}' is too full: it has {Megabytes.Of(free)} MB free, and the dump may need {Megabytes.Of(needed)} MB. Set TMPDIR to another folder."
                );
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException($"Cannot write a dump to '{parent}'. {failure.Message}");
        }
    }

    private static Dump TakeStable(RunningProgram program, string path, Terminal terminal, IPlatform platform)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (attempt > 0)
                terminal.Error.WriteLine("The snapshot met a garbage collection. Pausing the process again.");
            Write(program, path);
            var dump = new Dump(
                path,
                $"The dump of process {program.Id}",
                program.RuntimeFolder,
                deletesOnClose: !platform.DeletesOpenFiles
            );
            if (dump.HasStableHeap)
                return dump;
            dump.Dispose();
            File.Delete(path);
        }

        throw new BadInputException(
            $"Each of {MaxAttempts} snapshots of process {program.Id} met a garbage collection. Try again under less load."
        );
    }

    private static void Write(RunningProgram program, string path)
    {
        try
        {
            // The runtime takes the path as a template.
            program.Client.WriteDump(
                DumpType.WithHeap,
                path.Replace("%", "%%", StringComparison.Ordinal),
                WriteDumpFlags.None
            );
        }
        catch (Exception failure) when (failure is DiagnosticsClientException or IOException)
        {
            throw new BadInputException(
                Words
                    .Printable(
                        $"Process {program.Id} could not write its dump to '{Path.GetTempPath()}'. {failure.Message}"
                    )
                    .TrimEnd()
            );
        }
    }
}
