using static MemTrace.Tool.Reports.MarkdownReport;

namespace MemTrace.Tool.Map;

/// <summary>The map for a pull request or the summary of a CI job.</summary>
internal sealed class MarkdownMap(MemoryMap map)
{
    public string Render() =>
        string.Join(
            "\n\n",
            [
                $"# Memory map of {Escape(map.Name)}",
                map.Summary,
                .. Notes(),
                .. map.Caches.SelectMany(Cache),
                .. Collections(),
                .. Counters(),
            ]
        ) + "\n";

    private IEnumerable<string> Notes() =>
        map.FoldsNotes
            ? [$"<details><summary>{map.NotesTitle}</summary>", .. map.Notes.Select(Escape), "</details>"]
            : map.Notes.Select(Escape);

    private IEnumerable<string> Cache(MapCache cache)
    {
        yield return $"## {Escape(cache.Name)}";
        yield return Escape($"{string.Join(", ", cache.Members)}: {map.PositionOf(cache.Place)}");
        foreach (var remark in cache.Remarks)
            yield return Escape(remark);
        if (cache.Holders.Count == 0)
            yield break;

        yield return string.Join('\n', ["```mermaid", .. MermaidDiagram.Of(cache), "```"]);
        yield return Table(
            ["State", "Holder", "Counter", "Place"],
            cache.Holders.Select(holder =>
                new[] { holder.State.Name, holder.Name, holder.Counters, map.PositionOf(holder.Place) }
            )
        );
        yield return $"<details><summary>Chains</summary>\n\n{string.Join('\n', cache.Holders.SelectMany(Chain))}\n\n</details>";
    }

    private IEnumerable<string> Chain(MapHolder holder) =>
        holder
            .Stores[0]
            .Steps.Select((step, index) => $"  {index + 1}. {Escape($"{map.PositionOf(step.Place)}: {step.Text}")}")
            .Prepend($"- **{Escape(holder.Name)}**. {Escape(holder.Stores[0].Reason)}");

    private IEnumerable<string> Collections()
    {
        if (map.Collections.Count == 0)
            yield break;
        yield return $"## {MemoryMap.CollectionsTitle}";
        yield return $"{MemoryMap.CollectionsRemark}.";
        yield return Table(
            ["State", "Collection", "Type and reason", "Place"],
            map.Collections.Select(place =>
                new[] { place.State.Name, place.Name, place.Stores[0].Reason, map.PositionOf(place.Place) }
            )
        );
    }

    private IEnumerable<string> Counters() =>
        map.Counters.Count > 0
            ?
            [
                "## Counters",
                Table(
                    ["Counter", "Place"],
                    map.Counters.Select(counter => new[] { counter.Name, map.PositionOf(counter.Place) })
                ),
            ]
            : [];

    private static string Table(string[] heads, IEnumerable<string[]> rows)
    {
        IEnumerable<string>[] lines = [heads, heads.Select(_ => "---"), .. rows.Select(row => row.Select(Escape))];
        return string.Join('\n', lines.Select(cells => $"| {string.Join(" | ", cells)} |"));
    }
}
