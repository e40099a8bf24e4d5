using System.Text;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Tool;

/// <summary>A text file that the tool edits. Its text, in its encoding, gives exactly its bytes, so saving it loses nothing.</summary>
/// <param name="Path">The full path.</param>
/// <param name="Text">Its content, without the byte order mark.</param>
/// <param name="Encoding">It has a preamble only if the file has one.</param>
internal sealed record UserFile(string Path, string Text, Encoding Encoding)
{
    /// <summary>The line ending for new lines.</summary>
    public string NewLine => Text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";

    /// <param name="path">The file.</param>
    /// <param name="initialText">Its text if it does not exist.</param>
    /// <exception cref="BadInputException">It cannot be read, or is in a code page.</exception>
    public static UserFile Read(string path, string initialText = "")
    {
        var bytes = File.Exists(path) ? InputFile.ReadBytes(path) : Encoding.UTF8.GetBytes(initialText);
        var text = SourceText.From(bytes, bytes.Length);
        var file = new UserFile(path, text.ToString(), text.Encoding!);
        return file.Encode(file.Text).SequenceEqual(bytes)
            ? file
            : throw new BadInputException(
                $"'{path}' is not valid UTF-8 or UTF-16, so changing it would lose characters. Save it as UTF-8."
            );
    }

    public FileChange ChangeTo(string text) => new(Path, Encode(text), Encoding);

    private byte[] Encode(string text) => [.. Encoding.Preamble, .. Encoding.GetBytes(text)];
}
