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

    public static void Delete(string path) => Change(path, () => File.Delete(path));

    /// <summary>
    /// Writes a temporary file beside each file, and renames them when all are complete. So a failed write changes none, and a
    /// killed process leaves no half-written one. A file keeps its permissions, and a symbolic link its target.
    /// </summary>
    public static void Save(params IReadOnlyList<FileChange> changes) =>
        Cleanup.DelaySignals(() =>
        {
            List<(string Temporary, string Target)> moves = [];
            using var removal = new Cleanup(() => moves.ForEach(move => File.Delete(move.Temporary)));
            foreach (var (path, content, _) in changes)
            {
                Prepare(path);
                Change(path, () =>
                {
                    var target = InputFile.TargetOf(path);
                    var temporary = $"{target}.{Path.GetRandomFileName()}.tmp";
                    moves.Add((temporary, target));

                    // A copy has the permissions of the file.
                    if (File.Exists(target))
                        File.Copy(target, temporary);
                    File.WriteAllBytes(temporary, content);
                });
            }

            foreach (var (temporary, target) in moves)
                Change(target, () => File.Move(temporary, target, overwrite: true));
        });

    private static void Change(string path, Action change)
    {
        try
        {
            change();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"Cannot write '{path}'. {InputFile.CauseOf(failure, path)}");
        }
    }
}
