using System.Globalization;
using MemTrace.Tool.HeapDumps.Rows;
using MemTrace.Tool.HeapDumps.Source;
using MemTrace.Tool.Map;

namespace MemTrace.Tool.HeapDumps.Reports;

/// <summary>The page of the map, which starts with a bar for each row of a measurement.</summary>
internal sealed class HtmlHeapReport(HeapReport report)
{
    private readonly HtmlMap _page = new(report.Map);
    private readonly long _longestBar = report.Rows.Select(row => row.Bytes + row.CachedBytes).Append(1).Max();

    public string Render()
    {
        Html section = $"""
            <section class="heap">
              <h2>{Megabytes.Of(report.LiveBytes)} MB {report.TraceSummary}</h2>
              <p>{string.Join(" ", report.Origin is { } origin ? report.Totals.Prepend(origin.Text) : report.Totals)}</p>
              {report.WrongCounters.Select(counter => Html.Of($"""<p class="note fault">{counter.Text}</p>"""))}
              {report.Remarks.Select(remark => Html.Of($"""<p class="note">{remark}</p>"""))}
              {(report.Doubt is { } doubt ? Html.Of($"""<p class="note">{doubt}</p>""") : null)}
              {report.ShownRows.Select(Row)}
              {(
                report.Rest is var (bytes, text)
                    ? Html.Of($"<p><small>{Megabytes.Of(bytes)} MB {text}</small></p>")
                    : null
            )}
              {(report.SmallWarnings.Count > 0 ? SmallWarnings() : null)}
            </section>
            """;
        return _page.Render(
            new(section, report.HasSource ? report.ShownRows.Select(row => row.State) : [])
            {
                IsWholePage = !report.HasSource,
            }
        );
    }

    private Html Row(HeapRow row)
    {
        string[] remarks = [row.CachedText is "" ? "" : $"+{row.CachedText} MB in a cache", report.CounterTextOf(row)];
        var state = report.HasSource ? row.State.Name : "";
        var position = row.Holders[0].Declaration is { } place ? report.Map.PositionOf(place) : "";
        var growth = row.Growth is { } bytes ? $"{Megabytes.Signed(bytes)} MB" : "";
        return $"""
            <div class="branch" data-state="{state}" style="--state: {row.State.Color}"><div class="holders">
              <button title="{position}">
                <strong>{Megabytes.Of(row.Bytes)} MB</strong>
                <span>{HtmlMap.Name(row.Name)} <small>{string.Join(", ", remarks.Except([""]))}</small></span>
                <span><span class="growth">{growth}</span> <span class="state">{state}</span></span>
                <small class="share">{Share(row.Bytes)}</small>
                <span class="bar">{Bar(row.Bytes)}{Bar(row.CachedBytes)}</span>
                <small class="types">{row.TypesText}</small>
              </button>
              <template>{row.Holders.Select(Details)}{PathOf(row)}{TypesOf(row)}</template>
            </div></div>
            """;
    }

    private static Html Advice(MapState state) =>
        $"<p>{state.Meaning}</p><p><strong>Next:</strong> {state.NextStep}</p>";

    private static Html? PathOf(HeapRow row) =>
        row.Path is { } path
            ? Html.Of($"""<h2>Path</h2><ul class="path">{path.Steps.Prepend(path.Root).Select(Step)}</ul>""")
            : null;

    private static Html Step(string name) => $"<li>{HtmlMap.Name(name)}</li>";

    private static Html? TypesOf(HeapRow row) =>
        row.Types.Count > 0
            ? Html.Of($"<h2>Types</h2><table><tr><th>Type<th>Objects<th>MB{row.Types.Select(TypeRow)}</table>")
            : null;

    private static Html TypeRow(TypeTotal type)
    {
        var count = type.Count.ToString("N0", CultureInfo.InvariantCulture);
        return $"<tr><td>{HtmlMap.Name(PlaceNames.TypeName(type.Name))}<td>{count}<td>{Megabytes.Of(type.Bytes)}";
    }

    private string Share(long bytes) =>
        string.Create(CultureInfo.InvariantCulture, $"{100.0 * bytes / Math.Max(1, report.LiveBytes):F1}%");

    private Html Bar(long bytes) =>
        $"""<span style="width: {(100.0 * bytes / _longestBar).ToString("F2", CultureInfo.InvariantCulture)}%"></span>""";

    private Html Details(SourceHolder holder) =>
        $"""
            <h2>{HtmlMap.Name(holder.FullName)}</h2>{(
                holder.Declaration is { } place ? Html.Of($"<small>{report.Map.PositionOf(place)}</small>") : null
            )}
            {(report.HasSource ? Advice(holder.State) : null)}
            {holder.OnMap.SelectMany(_page.StoresOf)}
            """;

    private Html SmallWarnings() =>
        $"<p>{HeapReport.SmallWarningsTitle}: {string.Join(", ", report.SmallWarnings.Select(holder => holder.Name))}</p>";
}
