using System.Security.Cryptography;
using System.Text;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Map;

/// <summary>The map as one page that loads nothing. A cache has one branch for each state, so many holders need no more lines.</summary>
internal sealed class HtmlMap(MemoryMap map)
{
    /// <param name="lead">A section before the caches.</param>
    public string Render(PageSection? lead = null)
    {
        var script = Resource("map.js");
        var hash = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(script)));
        var states = map
            .Caches.SelectMany(cache => cache.Holders)
            .Concat(map.Collections)
            .Select(holder => holder.State)
            .Concat(lead?.States ?? [])
            .Distinct()
            .OrderBy(state => state.Rank);
        Html page = $"""
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-{hash}'">
            <title>Memory map of {map.Name}</title>
            <style>{Html.Raw(Resource("map.css"))}</style>
            <main>
              <h1>Memory map of {map.Name}</h1>
              <p>{(lead is { IsWholePage: true } ? "" : map.Summary)}</p>
              {Notes()}
              <nav>{states.Select(
                Filter
            )}<input type="search" placeholder="Name or file" aria-label="Filter by name or file"></nav>
              {lead?.Markup}{map.Caches.Select(Cache)}
              {(map.Collections.Count > 0 ? Collections() : null)}
              <p id="no-match" hidden>No holder matches.</p>
              {(map.Counters.Count > 0 ? Counters() : null)}
            </main>
            <aside aria-live="polite"><p>Select a holder to see how the bytes get there.</p></aside>
            <script>{Html.Raw(script)}</script>
            </html>

            """;
        return page.ToString();
    }

    /// <summary>The chains of a holder, for the side panel.</summary>
    public IEnumerable<Html> StoresOf(MapHolder holder) => holder.Stores.Select(Store);

    private Html Notes() =>
        map.FoldsNotes
            ? Html.Of($"<details><summary>{map.NotesTitle}</summary>{map.Notes.Select(Note)}</details>")
            : Html.Of($"{map.Notes.Select(Note)}");

    private static Html Note(string text) => $"""<p class="note">{text}</p>""";

    private static Html Filter(MapState state) =>
        $"""<label style="--state: {state.Color}"><input type="checkbox" value="{state.Name}" checked> {state.Name}</label>""";

    private Html Counters() => $"<h2>Counters</h2><ul>{map.Counters.Select(Counter)}</ul>";

    private Html Counter(MapCounter counter) =>
        $"<li>{counter.Name} <small>{map.PositionOf(counter.Place)}</small></li>";

    private Html Cache(MapCache cache) =>
        $"""
            <section>
              <header title="{map.PositionOf(cache.Place)}"><h2>{Name(cache.Name)}</h2><small>{string.Join(
                ", ",
                cache.Members
            )}</small></header>
              <div>{cache.Holders.GroupBy(holder => holder.State).Select(Branch)}{cache.Remarks.Select(Remark)}</div>
            </section>
            """;

    private static Html Remark(string text) => $"<p>{text}</p>";

    private Html Collections() =>
        $"""
            <section>
              <header><h2>{MemoryMap.CollectionsTitle}</h2><small>{MemoryMap.CollectionsRemark}</small></header>
              <div>{map.Collections.GroupBy(place => place.State).Select(Branch)}</div>
            </section>
            """;

    private Html Branch(IGrouping<MapState, MapHolder> holders) =>
        $"""
            <div class="branch" data-state="{holders.Key.Name}" style="--state: {holders.Key.Color}">
              <h3><span class="state">{holders.Count()} {holders.Key.Name}</span> <small>{holders.Key.Meaning}</small></h3>
              <div class="holders">{holders.Select(Holder)}</div>
            </div>
            """;

    private Html Holder(MapHolder holder) =>
        $"""
            <button title="{map.PositionOf(holder.Place)}">
              {Name(holder.Name)}
              <small>{Path.GetFileName(map.PositionOf(holder.Place))}</small>
              {Counter(holder.Counters)}
            </button>
            <template><h2>{Name(holder.Name)}</h2><small>{map.PositionOf(holder.Place)}</small>
              <p><strong>Next:</strong> {holder.State.NextStep}</p>
              {StoresOf(holder)}
            </template>
            """;

    private static Html? Counter(string? name) =>
        string.IsNullOrEmpty(name) ? null : Html.Of($"<small>Counter: {Name(name)}</small>");

    private Html Store(MapStore store, int index) =>
        $"""
            <details style="--state: {store.State.Color}" {(index == 0 ? "open" : "")}>
              <summary><span class="state">{store.State.Name}</span> {store.Reason} {Counter(store.Counter)}</summary>
              <ol>{store.Steps.Select(Step)}</ol>
            </details>
            """;

    private Html Step(Step step)
    {
        var (line, start, length) = Excerpt.Of(step.Place);
        var end = Math.Min(start + length, line.Length);
        return $"<li>{step.Text}<small>{map.PositionOf(step.Place)}</small><pre>{line[..start]}<mark>{line[start..end]}</mark>{line[end..]}</pre></li>";
    }

    /// <summary>A long name wraps before a dot.</summary>
    public static IEnumerable<Html> Name(string name) =>
        name.Split('.').Select((part, index) => index == 0 ? Html.Of($"{part}") : Html.Of($"<wbr>.{part}"));

    /// <summary>A browser computes the hash of a script after it has normalized the line ends.</summary>
    private static string Resource(string name)
    {
        using var reader = new StreamReader(typeof(HtmlMap).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}

/// <param name="Markup">A <c>section</c> with the classes that the page's script selects and filters.</param>
/// <param name="States">Those of its holders.</param>
internal sealed record PageSection(Html Markup, IEnumerable<MapState> States)
{
    /// <summary>No source was read, so the map has nothing to sum up.</summary>
    public bool IsWholePage { get; init; }
}
