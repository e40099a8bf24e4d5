using System.Globalization;
using MemTrace.Tool.Map;
using MemTrace.Tool.Measuring.Source;

namespace MemTrace.Tool.Measuring.Reports;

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
        return _page.Render(new(section, report.ShownRows.Select(row => row.State)));
    }

    private Html Row(HeapRow row)
    {
        string[] remarks = [row.CachedText is "" ? "" : $"+{row.CachedText} MB in a cache", row.CounterText];
        return $"""
            <div class="branch" data-state="{row.State.Name}" style="--state: {row.State.Color}"><div class="holders">
              <button title="{report.Map.PositionOf(row.Holders[0].Declaration)}">
                <strong>{Megabytes.Of(row.Bytes)} MB</strong>
                <span>{HtmlMap.Name(row.Name)} <small>{string.Join(", ", remarks.Except([""]))}</small></span>
                <span class="state">{row.State.Name}</span>
                <span class="bar">{Bar(row.Bytes)}{Bar(row.CachedBytes)}</span>
              </button>
              <template>{row.Holders.Select(Details)}</template>
            </div></div>
            """;
    }

    private Html Bar(long bytes) =>
        $"""<span style="width: {(100.0 * bytes / _longestBar).ToString("F2", CultureInfo.InvariantCulture)}%"></span>""";

    private Html Details(SourceHolder holder) =>
        $"""
            <h2>{HtmlMap.Name(holder.FullName)}</h2>{(
                holder.Declaration is { } place ? Html.Of($"<small>{report.Map.PositionOf(place)}</small>") : null
            )}
            <p>{holder.State.Meaning}</p>
            <p><strong>Next:</strong> {holder.State.NextStep}</p>
            {holder.OnMap.SelectMany(_page.StoresOf)}
            """;

    private Html SmallWarnings() =>
        $"<p>{HeapReport.SmallWarningsTitle}: {string.Join(", ", report.SmallWarnings.Select(holder => holder.Name))}</p>";
}
