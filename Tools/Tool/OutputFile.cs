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

    public static void Delete(string path) => Change(path, () => File.Delete(path));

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
