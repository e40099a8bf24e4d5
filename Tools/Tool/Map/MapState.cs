using MemTrace.Tool.Reports;

namespace MemTrace.Tool.Map;

/// <summary>The state of a holder, and how each format shows it.</summary>
/// <param name="Rank">A lower one needs more attention.</param>
/// <param name="Name">One word. It is also a class in CSS and Mermaid.</param>
/// <param name="Meaning">For the legend.</param>
/// <param name="Color">Dark enough for white text.</param>
/// <param name="Style">On a terminal.</param>
internal sealed record MapState(int Rank, string Name, string Meaning, string Color, string Style)
{
    public static MapState Uncounted { get; } =
        new(0, "uncounted", "Nothing counts the bytes here.", "#c62f3b", TextStyle.Red);

    public static MapState Undecided { get; } =
        new(1, "undecided", "MemTrace cannot tell.", "#9a6700", TextStyle.Yellow);

    public static MapState Accepted { get; } =
        new(2, "accepted", "A suppression or the baseline allows it.", "#7d55c7", TextStyle.Cyan);

    public static MapState Tracked { get; } =
        new(
            3,
            "tracked",
            "The rules about paths follow the bytes, and find no missing count.",
            "#0f7b8a",
            TextStyle.Green
        );

    public static MapState Counted { get; } = new(4, "counted", "Their size is counted.", "#25803f", TextStyle.Green);

    public static MapState Cache { get; } = new(5, "cache", "It is a part of a cache.", "#336fc2", TextStyle.Faint);

    public static MapState Minor { get; } =
        new(6, "minor", "It keeps little, or only for a moment.", "#68717c", TextStyle.Faint);

    public bool NeedsAttention => Rank <= Undecided.Rank;
}
