using System.Text;
using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Map;

/// <summary>A flowchart from one cache to its holders.</summary>
internal static class MermaidDiagram
{
    /// <summary>A viewer shrinks a larger diagram until nobody can read it.</summary>
    private const int MaxHolders = 12;

    public static IEnumerable<string> Of(MapCache cache)
    {
        var named = cache.Holders.Take(MaxHolders).Select(holder => (Label: holder.Name, holder.State));
        var rest = cache
            .Holders.Skip(MaxHolders)
            .CountBy(holder => holder.State)
            .Select(more => (Label: $"{more.Value} more", State: more.Key));
        var states = cache.Holders.Select(holder => holder.State).Distinct();
        return
        [
            "flowchart LR",
            $"  source[(\"{Escape(cache.Name)}\")]",
            .. named
                .Concat(rest)
                .Select(
                    (node, index) =>
                        $"  source -->|{node.State.Name}| h{index}[\"{Escape(node.Label)}\"]:::{node.State.Name}"
                ),
            .. states.Select(state => $"  classDef {state.Name} fill:{state.Color},stroke:{state.Color},color:#fff"),
        ];
    }

    /// <summary>Mermaid reads HTML and Markdown in a label, so each sign becomes an entity code.</summary>
    private static string Escape(string text) =>
        string.Concat(
            Words
                .Printable(text)
                .EnumerateRunes()
                .Select(sign => Rune.IsLetterOrDigit(sign) || sign.Value is ' ' or '.' ? $"{sign}" : $"#{sign.Value};")
        );
}
