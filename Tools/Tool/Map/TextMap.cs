using MemTrace.Tool.Checking;
using MemTrace.Tool.Reports;
using static MemTrace.Tool.Reports.TextStyle;

namespace MemTrace.Tool.Map;

/// <summary>The map as a tree for a terminal.</summary>
internal sealed class TextMap(MemoryMap map, bool hasColors)
{
    public string Render() =>
        string.Join(
            '\n',
            [
                .. map.Caches.SelectMany(Cache),
                .. Collections(),
                .. Counters(),
                Paint(Bold, map.Summary),
                .. map.Notes.Select(Words.Printable),
                "",
            ]
        );

    private IEnumerable<string> Cache(MapCache cache) =>
        Tree(
            $"{Paint(Bold, cache.Name)} {At($"({string.Join(", ", cache.Members)})", cache.Place)}",
            [.. cache.Holders.Select(Holder), .. cache.Remarks.Select(remark => new[] { Words.Printable(remark) })]
        );

    private IEnumerable<string> Collections() =>
        map.Collections.Count > 0
            ? Tree(
                $"{Paint(Bold, MemoryMap.CollectionsTitle)}. {MemoryMap.CollectionsRemark}.",
                [.. map.Collections.Select(Holder)]
            )
            : [];

    private IEnumerable<string> Counters() =>
        map.Counters.Count > 0
            ? Tree(
                Paint(Bold, "Counters"),
                [.. map.Counters.Select(counter => new[] { At(counter.Name, counter.Place) })]
            )
            : [];

    /// <summary>Only a holder that needs attention gets its reason and chain.</summary>
    private IEnumerable<string> Holder(MapHolder holder)
    {
        var counters = holder.Counters is "" ? "" : $" (counter: {holder.Counters})";
        yield return $"{Paint(holder.State.Style, $"{holder.State.Name, -9}")}  {At(holder.Name + counters, holder.Place)}";
        if (!holder.State.NeedsAttention)
            yield break;

        yield return $"  {Words.Printable(holder.Stores[0].Reason)}";
        if (holder.Stores[0].Steps.Count > 1)
            yield return $"  {Paint(Faint, string.Join(" > ", ShortChain(holder.Stores[0])))}";
    }

    /// <summary>The lines that the bytes pass. A long chain keeps its two ends, so that it fits on a line.</summary>
    private static List<string> ShortChain(MapStore store)
    {
        var all = store.Steps.Select(step => $"{Path.GetFileName(step.Place.Path)}:{step.Place.Line}").ToList();
        var lines = all.Where((line, index) => index == 0 || line != all[index - 1]).ToList();
        return lines is [var first, var second, .. { Count: > 1 } middle, var last]
            ? [first, second, $"{middle.Count} more", last]
            : lines;
    }

    private static IEnumerable<string> Tree(string root, List<IEnumerable<string>> children)
    {
        var branches =
            from child in children.Index()
            let isLast = child.Index == children.Count - 1
            from line in child.Item.Index()
            select (line.Index, isLast) switch
            {
                (0, false) => "├─ ",
                (0, true) => "└─ ",
                (_, false) => "│  ",
                _ => "   ",
            } + line.Item;
        return [root, .. branches, ""];
    }

    private string At(string name, SourceRange? place) =>
        $"{Words.Printable(name)}  {Paint(Faint, map.PositionOf(place))}";

    private string Paint(string style, string text) =>
        hasColors ? Apply(style, Words.Printable(text)) : Words.Printable(text);
}
