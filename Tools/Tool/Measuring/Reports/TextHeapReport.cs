using MemTrace.Tool.Map;
using MemTrace.Tool.Reports;
using static MemTrace.Tool.Reports.TextStyle;

namespace MemTrace.Tool.Measuring.Reports;

/// <summary>A measurement as a table for a terminal.</summary>
internal sealed class TextHeapReport(HeapReport report, bool hasColors)
{
    public string Render() =>
        string.Join(
            '\n',
            [
                Paint(Bold, $"{"MB", 7} {"+cache", 7}  {"state", -9}  holder"),
                .. report.ShownRows.Select(Row),
                .. report.Rest is var (bytes, text)
                    ? [$"{Megabytes.Of(bytes), 7} {"", 7}  {"", -9}  {text}"]
                    : Array.Empty<string>(),
                Paint(Bold, $"{Megabytes.Of(report.LiveBytes), 7} {report.TraceSummary}"),
                .. SmallWarnings(),
                .. report.Doubt is { } doubt ? [Paint(Yellow, doubt)] : Array.Empty<string>(),
                .. report.Map.Notes.Select(Words.Printable),
                "",
            ]
        );

    private string Row(HeapRow row)
    {
        var state = row.State == MapState.Library ? "" : row.State.Name;
        var counter = row.CounterText is "" ? "" : $" ({row.CounterText})";
        var place = row.Holders[0].Declaration is { } declaration
            ? $"  {Paint(Faint, report.Map.PositionOf(declaration))}"
            : "";
        return $"{Megabytes.Of(row.Bytes), 7} {row.CachedText, 7}  {Paint(row.State.Style, $"{state, -9}")}  {Words.Printable(row.Name)}{counter}{place}";
    }

    private IEnumerable<string> SmallWarnings() =>
        report.SmallWarnings.Count == 0
            ? []
            : report
                .SmallWarnings.Select(holder =>
                    $"  {Words.Printable(holder.Name)}  {Paint(Faint, report.Map.PositionOf(holder.Place))}"
                )
                .Prepend($"\n{HeapReport.SmallWarningsTitle}:");

    private string Paint(string style, string text) =>
        hasColors ? Apply(style, Words.Printable(text)) : Words.Printable(text);
}
