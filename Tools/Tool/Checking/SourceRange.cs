using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Tool.Checking;

/// <summary>A location that keeps no compilation alive, and is equal for all target frameworks.</summary>
/// <param name="Path">The full path, after <c>#line</c> directives.</param>
/// <param name="Span">Zero-based, after <c>#line</c> directives.</param>
/// <param name="SourceLine">The first line of the span. Empty if it is not known.</param>
internal sealed record SourceRange(string Path, LinePositionSpan Span, string SourceLine)
{
    public int Line => Span.Start.Line + 1;

    public int Column => Span.Start.Character + 1;

    /// <summary>Null for a location that is in no file.</summary>
    public static SourceRange? Of(Location location)
    {
        var mapped = location.GetMappedLineSpan();
        if (!mapped.IsValid || mapped.Path is "")
            return null;

        // A #line directive may name a file relative to the one that has it.
        var own = location.GetLineSpan();
        var path = mapped.HasMappedPath
            ? System.IO.Path.Combine(System.IO.Path.GetDirectoryName(own.Path) ?? "", mapped.Path)
            : own.Path;
        var line =
            location.SourceTree is { } tree && !mapped.HasMappedPath
                ? tree.GetText().Lines[own.StartLinePosition.Line].ToString()
                : ReadLine(path, mapped.StartLinePosition.Line);
        return new(System.IO.Path.GetFullPath(path), mapped.Span, line);
    }

    public string PathFrom(string folder) => Folders.Relative(folder, Path);

    /// <summary><c>path(line,column)</c>, as the compiler writes it.</summary>
    public string PositionFrom(string folder) => $"{PathFrom(folder)}({Line},{Column})";

    private static string ReadLine(string path, int index)
    {
        try
        {
            return File.ReadLines(path).ElementAtOrDefault(index) ?? "";
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }
}
