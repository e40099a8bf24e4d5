using MemTrace.Tool.Map;
using MemTrace.Tool.Reports;
using static MemTrace.Tool.Reports.TextStyle;

namespace MemTrace.Tool.HeapDumps.Reports;

/// <summary>A measurement as a table for a terminal.</summary>
internal sealed class TextHeapReport(HeapReport report, bool hasColors)
{
    /// <summary>The first rows show their paths and types, if they have a twentieth of the live heap or of its growth.</summary>
    private const int MaxDetailedRows = 5;

    private const int LineWidth = 120;

    public string Render() =>
        string.Join(
            '\n',
            [
                Paint(Bold, Columns("MB", "growth", "+cache", $"{"state", -9}") + "holder"),
                .. report.ShownRows.SelectMany((row, index) => Details(row, index).Prepend(Row(row))),
                .. report.Rest is var (bytes, text) ? [Columns(Megabytes.Of(bytes)) + text] : Array.Empty<string>(),
                Paint(Bold, $"{Megabytes.Of(report.LiveBytes), 7} {report.TraceSummary}"),
                .. report.Totals,
                .. SmallWarnings(),
                .. report.Doubt is { } doubt ? [Paint(Yellow, doubt)] : Array.Empty<string>(),
                .. report.Map.Notes.Concat(report.Remarks).Select(Words.Printable),
                .. report.WrongCounters.Select(counter => Paint(Red, counter.Text)),
                "",
            ]
        );

    /// <summary>All that comes before the holder. The state has its padding already, because it may have colors.</summary>
    private string Columns(string bytes = "", string growth = "", string cached = "", string? state = null) =>
        $"{bytes, 7} "
        + (report.Growth is null ? "" : $"{growth, 7} ")
        + $"{cached, 7}  "
        + (report.HasSource ? $"{state, -9}  " : "");

    private string Row(HeapRow row)
    {
        var state = Paint(row.State.Style, $"{(row.State == MapState.Library ? "" : row.State.Name), -9}");
        var counter = report.CounterTextOf(row) is not "" and var text ? $" ({text})" : "";
        var place = row.Holders[0].Declaration is { } declaration
            ? $"  {Paint(Faint, report.Map.PositionOf(declaration))}"
            : "";
        return Columns(Megabytes.Of(row.Bytes), Megabytes.Signed(row.Growth ?? 0), row.CachedText, state)
            + $"{Words.Printable(row.Name)}{counter}{place}";
    }

    private IEnumerable<string> Details(HeapRow row, int index)
    {
        var isLarge =
            row.Bytes * 20 >= report.LiveBytes || (row.Growth > 0 && row.Growth * 20 >= Math.Abs(report.Growth ?? 0));
        return index < MaxDetailedRows && isLarge && row.Path is { } path
            ? LinesOf(path)
                .Where(line => line != row.Name)
                .Append(row.TypesText)
                .Select(line => $"{Columns()}  {Paint(Faint, line)}")
            : [];
    }

    private IEnumerable<string> LinesOf(RowPath path)
    {
        var line = path.Root;
        foreach (var step in path.Steps)
        {
            if ($"{Columns()}  {line} > {step}".Length > LineWidth)
            {
                yield return line;
                line = " ";
            }

            line += $" > {step}";
        }

        yield return line;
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
