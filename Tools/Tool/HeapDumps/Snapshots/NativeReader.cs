using System.Diagnostics;
using System.Runtime.InteropServices;
using MemTrace.Tool.HeapDumps.Snapshots.Platforms;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;
using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Snapshots;

/// <summary>Finds the native library that reads a dump. It runs in this process, so no path in a dump may choose it.</summary>
internal static class NativeReader
{
    /// <summary>Follows the name of a process or a dump.</summary>
    public const string SingleFileRefusal =
        "has its runtime in the program's own file. A self-contained single file or a Native AOT program cannot be measured. Publish it without PublishSingleFile and PublishAot.";

    public static string RuntimeFile { get; } = IPlatform.Current.LibraryFile("coreclr");

    /// <param name="runtime">The runtime in the dump.</param>
    /// <param name="folderOfProcess">See <see cref="RunningProgram.RuntimeFolder"/>.</param>
    /// <exception cref="BadInputException">No folder has the same build of the runtime.</exception>
    public static string For(ClrInfo runtime, string? folderOfProcess)
    {
        var versions = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), ".."));
        var readers =
            from folder in Directory.EnumerateDirectories(versions).Append(folderOfProcess).OfType<string>()
            where IsSameBuild(Path.Combine(folder, RuntimeFile), runtime)
            select Path.Combine(folder, IPlatform.Current.LibraryFile("mscordaccore"));

        // A process helps only where its folder can be trusted, and only if it was not just tried.
        var otherRemedy =
            IPlatform.Current.KnowsUsers && folderOfProcess is null ? ", or measure the running process" : "";
        return readers.FirstOrDefault(File.Exists)
            ?? throw new BadInputException(
                Words.Printable(
                    $"The program ran on '{runtime.ModuleInfo.FileName}', and '{versions}' lacks that build of .NET. Install exactly that version{otherRemedy}."
                )
            );
    }

    private static bool IsSameBuild(string path, ClrInfo runtime)
    {
        if (!File.Exists(path))
            return false;
        if (runtime.BuildId.IsDefaultOrEmpty)
        {
            var file = FileVersionInfo.GetVersionInfo(path);
            return runtime.Version.Major > 0
                && runtime.Version
                    == new Version(file.FileMajorPart, file.FileMinorPart, file.FileBuildPart, file.FilePrivatePart);
        }

        return IPlatform.Current.HasBuildId(path, runtime.BuildId.AsSpan());
    }
}
