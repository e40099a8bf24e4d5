using System.Text;
using MemTrace.Tool.Checking;

namespace MemTrace.Tool.Reports;

/// <summary>
/// The values that GitHub defines for <c>primaryLocationLineHash</c>. Its upload action warns of any other. The hash of a line is a
/// polynomial of the 100 characters that start there, without spaces and tabs.
/// </summary>
internal sealed class LineHashes
{
    private const int Length = 100;
    private const ulong Base = 37;
    private const char EndOfFile = '\uffff';

    private readonly Dictionary<string, List<string>> _byFile = [];

    /// <summary>One for each line. The number after the colon tells equal hashes apart.</summary>
    public static List<string> Of(string source)
    {
        var text = source.Replace("\r\n", "\n").Replace('\r', '\n').Replace(" ", "").Replace("\t", "");
        var padded = text + EndOfFile + new string('\0', Length);
        var occurrences = new Dictionary<ulong, int>();
        List<string> hashes = [];
        foreach (var line in text.AsSpan().Split('\n'))
        {
            var hash = padded
                .Substring(line.Start.Value, Length)
                .Aggregate(0UL, (sum, letter) => unchecked((sum * Base) + letter));
            occurrences[hash] = occurrences.GetValueOrDefault(hash) + 1;
            hashes.Add($"{hash:x}:{occurrences[hash]}");
        }

        return hashes;
    }

    /// <summary>Null if no file has that line, as for the output of a source generator.</summary>
    public string? At(SourceRange place)
    {
        if (!_byFile.TryGetValue(place.Path, out var hashes))
            _byFile[place.Path] = hashes = Read(place.Path);
        return hashes.ElementAtOrDefault(place.Line - 1);
    }

    private static List<string> Read(string path)
    {
        try
        {
            // A byte order mark counts as a character, and ReadAllText would drop it.
            return Of(Encoding.UTF8.GetString(File.ReadAllBytes(path)));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
