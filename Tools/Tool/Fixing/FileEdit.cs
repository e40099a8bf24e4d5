using System.Text;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Tool.Fixing;

/// <summary>A source file as it was loaded, and as the fixes leave it.</summary>
internal sealed record FileEdit(string Path, SourceText Before, SourceText After)
{
    private Encoding Encoding => Before.Encoding ?? Encoding.UTF8;

    /// <summary>The new content, with the encoding and the byte order mark that the file has.</summary>
    /// <exception cref="BadInputException">Saving it would change more than the fixes did.</exception>
    public byte[] Encode()
    {
        var (onDisk, text) = (InputFile.ReadBytes(Path), After.ToString());
        var mark = MarkOf(onDisk);
        if (!onDisk.AsSpan(mark.Length).SequenceEqual(Encoding.GetBytes(Before.ToString())))
            throw new BadInputException($"'{Path}' has changed since it was loaded, or is not valid {Encoding.WebName}.");
        var bytes = Encoding.GetBytes(text);
        return Encoding.GetString(bytes) == text
            ? [.. mark, .. bytes]
            : throw new BadInputException($"The fix has characters that {Encoding.WebName} lacks. Save '{Path}' as UTF-8.");
    }

    /// <exception cref="BadInputException">The edit could not be saved.</exception>
    public void ThrowIfUnwritable()
    {
        Encode();
        if (new FileInfo(Path).IsReadOnly)
            throw new BadInputException($"'{Path}' is read-only.");
    }

    /// <summary>Its path is relative to the folder.</summary>
    public string DiffFrom(string folder)
    {
        // To 'patch', a byte order mark is a part of the first line.
        var mark = Encoding.GetString(MarkOf(InputFile.ReadBytes(Path)));
        return UnifiedDiff.Of(PathFrom(folder), mark + Before, mark + After);
    }

    public string PathFrom(string folder) =>
        System.IO.Path.GetRelativePath(folder, Path).Replace(System.IO.Path.DirectorySeparatorChar, '/');

    private ReadOnlySpan<byte> MarkOf(byte[] content) =>
        content.AsSpan().StartsWith(Encoding.Preamble) ? Encoding.Preamble : [];
}
