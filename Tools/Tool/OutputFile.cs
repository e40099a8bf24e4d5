using System.ComponentModel;
using System.Diagnostics;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool;

/// <summary>Changes a file. Each method throws <see cref="BadInputException"/> with the cause if it cannot.</summary>
internal static class OutputFile
{
    /// <summary>Creates the folder, and fails now if the file could not be written later. The content stays as it is.</summary>
    public static void Prepare(string path) => Change(path, () =>
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
            var isNew = !File.Exists(path);
            File.AppendAllText(path, "");
            if (isNew)
                File.Delete(path);
        });

    public static void Write(string path, string text) => Change(path, () => File.WriteAllText(path, text));

    /// <summary>Adds text in the encoding of the file. The bytes that it has are not written again.</summary>
    public static void Append(string path, string text) => Change(path, () =>
        {
            using var file = File.Open(path, FileMode.OpenOrCreate);
            using var reader = new StreamReader(file);
            reader.ReadToEnd();
            file.Write(reader.CurrentEncoding.GetBytes(text));
        });

    /// <summary>Creates the file, or replaces it as <see cref="ReplaceAll"/> does.</summary>
    public static void Save(string path, byte[] content)
    {
        if (File.Exists(path))
            ReplaceAll([(path, content)]);
        else
            Change(path, () => File.WriteAllBytes(path, content));
    }

    public static void Delete(string path) => Change(path, () => File.Delete(path));

    /// <summary>
    /// Writes a draft beside each file, and renames the drafts when all are complete. So even a process that is killed leaves no
    /// half-written file. A file keeps its permissions, and a symbolic link its target. Root keeps its owner too.
    /// </summary>
    public static void ReplaceAll(IReadOnlyList<(string Path, byte[] Content)> files) =>
        Cleanup.DelaySignals(() =>
        {
            List<(string Draft, string Target)> drafts = [];
            using var removal = new Cleanup(() => drafts.ForEach(file => File.Delete(file.Draft)));
            foreach (var (path, content) in files)
            {
                Change(path, () =>
                {
                    var target = File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;
                    drafts.Add(($"{target}.{Path.GetRandomFileName()}.tmp", target));
                    WriteDraft(drafts[^1].Draft, target, content);
                });
            }

            foreach (var (draft, target) in drafts)
                Change(target, () => File.Replace(draft, target, destinationBackupFileName: null));
        });

    private static void WriteDraft(string path, string target, byte[] content)
    {
        var isRoot = !OperatingSystem.IsWindows() && Environment.IsPrivilegedProcess;
        if (isRoot)
            CopyWithOwner(target, path);
        using var draft = File.Open(path, isRoot ? FileMode.Truncate : FileMode.CreateNew);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(draft.SafeFileHandle, File.GetUnixFileMode(target));
        draft.Write(content);
        draft.Flush(flushToDisk: true);
    }

    /// <summary>A new file belongs to its creator, and .NET cannot read or set an owner.</summary>
    private static void CopyWithOwner(string source, string destination)
    {
        using var copy = Process.Start(
            new ProcessStartInfo("cp", ["-p", "--", source, destination]) { RedirectStandardError = true }
        )!;
        var error = copy.StandardError.ReadToEnd();
        copy.WaitForExit();

        // Some file systems have no owners. The copy is then made, and reported as a failure.
        if (!File.Exists(destination))
            throw new IOException(error.Trim());
    }

    private static void Change(string path, Action change)
    {
        try
        {
            change();
        }
        catch (Exception failure)
            when (failure is IOException or UnauthorizedAccessException or ArgumentException or Win32Exception)
        {
            throw new BadInputException($"Cannot write '{path}'. {InputFile.CauseOf(failure, path)}");
        }
    }
}
