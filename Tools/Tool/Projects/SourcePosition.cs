using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Projects;

/// <summary>Writes a location as the compiler does.</summary>
internal static class SourcePosition
{
    /// <summary><c>path(line,column)</c>. The path is relative if the file is under the current folder.</summary>
    public static string Of(Location location)
    {
        var span = location.GetMappedLineSpan();
        var folder = Path.TrimEndingDirectorySeparator(Environment.CurrentDirectory) + Path.DirectorySeparatorChar;
        var path = span.Path.StartsWith(folder, StringComparison.Ordinal) ? span.Path[folder.Length..] : span.Path;
        return $"{path}({span.StartLinePosition.Line + 1},{span.StartLinePosition.Character + 1})";
    }
}
