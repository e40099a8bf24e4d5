using System.Text;
using MemTrace.Tool.Fixing;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Install;

/// <summary>New content for a file.</summary>
/// <param name="Path">The full path.</param>
/// <param name="Content">All of its bytes.</param>
/// <param name="Encoding">Null if it is not text.</param>
internal sealed record FileChange(string Path, byte[] Content, Encoding? Encoding)
{
    /// <summary>Null if the file is new.</summary>
    public byte[]? Original { get; } = File.Exists(Path) ? InputFile.ReadBytes(Path) : null;

    public bool HasEffect => Original?.SequenceEqual(Content) != true;

    public static FileChange OfText(string path, string text) => new(path, Encoding.UTF8.GetBytes(text), Encoding.UTF8);

    public string PathFrom(string folder) =>
        System.IO.Path.GetRelativePath(folder, Path).Replace(System.IO.Path.DirectorySeparatorChar, '/');

    /// <summary>Empty if the file is not text.</summary>
    public string DiffFrom(string folder) =>
        Encoding is null
            ? ""
            : UnifiedDiff.Of(PathFrom(folder), Encoding.GetString(Original ?? []), Encoding.GetString(Content));

    /// <summary>Saves none unless all can be opened, and lets no signal come in between.</summary>
    /// <param name="changes">The changes.</param>
    /// <param name="saveOthers">Saves further files in the same step.</param>
    /// <exception cref="BadInputException">A file cannot be written.</exception>
    public static void SaveAll(List<FileChange> changes, Action? saveOthers = null) =>
        Cleanup.DelaySignals(() =>
        {
            changes.ForEach(change => OutputFile.Prepare(change.Path));
            saveOthers?.Invoke();
            changes.ForEach(change => OutputFile.Save(change.Path, change.Content));
        });
}
