using System.Text;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool;

/// <summary>New content for a file.</summary>
/// <param name="Path">The full path.</param>
/// <param name="Content">All of its bytes.</param>
/// <param name="Encoding">Null if it is not text.</param>
internal sealed record FileChange(string Path, byte[] Content, Encoding? Encoding = null)
{
    /// <summary>Null if the file is new.</summary>
    public byte[]? Original { get; } = File.Exists(Path) ? InputFile.ReadBytes(Path) : null;

    public bool HasEffect => Original?.SequenceEqual(Content) != true;

    /// <summary>Empty if the file is not text. A byte order mark stays a part of the first line, as <c>patch</c> expects.</summary>
    public string DiffFrom(string folder) =>
        Encoding is null
            ? ""
            : UnifiedDiff.Of(
                Folders.Relative(folder, Path),
                Encoding.GetString(Original ?? []),
                Encoding.GetString(Content)
            );
}
