using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Tool.Fixing;

/// <summary>A source file as it was loaded, and as the fixes leave it.</summary>
internal sealed record FileEdit(string Path, SourceText Before, SourceText After)
{
    /// <exception cref="BadInputException">Saving it would change more than the fixes did.</exception>
    public FileChange ToChange() =>
        UserFile.Read(Path) is var file && file.Text == Before.ToString()
            ? file.ChangeTo(After.ToString())
            : throw new BadInputException($"'{Path}' has changed since it was loaded.");

    /// <exception cref="BadInputException">The edit could not be saved.</exception>
    public void ThrowIfUnwritable()
    {
        ToChange();
        if (new FileInfo(Path).IsReadOnly)
            throw new BadInputException($"'{Path}' is read-only.");
    }

    /// <summary>Its path is relative to the folder.</summary>
    public string DiffFrom(string folder) => ToChange().DiffFrom(folder);
}
