using MemTrace.Tool.Checking;

namespace MemTrace.Tool.Reports;

/// <summary>The source line of a place, without its indentation. A very long line is cut around the place.</summary>
/// <param name="Text">The line.</param>
/// <param name="Start">Where the place starts in it.</param>
/// <param name="Length">How much of it belongs to the place. At least 1.</param>
internal readonly record struct Excerpt(string Text, int Start, int Length)
{
    private const int MaxLength = 160;
    private const int LengthBefore = 40;
    private const string Cut = "...";

    public static Excerpt Of(SourceRange place)
    {
        var line = Words.Printable(place.SourceLine).TrimEnd();
        var start = Math.Min(place.Span.Start.Character, line.Length);
        var end = place.Span.End.Line == place.Span.Start.Line ? place.Span.End.Character : line.Length;
        var indent = Math.Min(line.Length - line.TrimStart().Length, start);
        var from = line.Length - indent > MaxLength ? Math.Max(indent, start - LengthBefore) : indent;
        var to = Math.Min(line.Length, from + MaxLength);
        var before = from > indent ? Cut : "";
        return new(
            before + line[from..to] + (to < line.Length ? Cut : ""),
            before.Length + start - from,
            Math.Max(1, Math.Min(end, to) - start)
        );
    }
}
