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
        var content = onDisk[mark.Length..];
        if (Encoding.GetString(content) != Before.ToString())
            throw new BadInputException($"'{Path}' has changed since it was loaded.");
        var isValid = content.SequenceEqual(Encoding.GetBytes(Before.ToString()));
        var bytes = isValid ? Encoding.GetBytes(text) : EncodeWithLinesOf(content, text);
        return Encoding.GetString(bytes) == text ? [.. mark, .. bytes] : throw LossOfCharacters();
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

    /// <summary>On Linux, the compiler reads a file of a Windows code page as UTF-8, and replaces its accents. Those lines keep their bytes.</summary>
    private byte[] EncodeWithLinesOf(byte[] content, string text)
    {
        // Latin-1 has one character for each byte, so these strings stand for bytes.
        var raw = Encoding.Latin1;
        var originals = raw.GetString(content).Split('\n').Distinct().ToLookup(line => Encoding.GetString(raw.GetBytes(line)));
        return raw.GetBytes(string.Join('\n', text.Split('\n').Select(RawLine)));

        string RawLine(string line) =>
            !line.Contains((char)Rune.ReplacementChar.Value) ? raw.GetString(Encoding.GetBytes(line))
            : originals[line].ToList() is [var only] ? only
            : throw LossOfCharacters();
    }

    private BadInputException LossOfCharacters() => new($"Saving '{Path}' would lose characters. Convert it to UTF-8.");

    private ReadOnlySpan<byte> MarkOf(byte[] content) =>
        content.AsSpan().StartsWith(Encoding.Preamble) ? Encoding.Preamble : [];
}
