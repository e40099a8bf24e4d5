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
    private const string CheckDetails = "Run 'memtrace check' to check the amounts and releases.";

    public static MapState Uncounted { get; } =
        new(0, "uncounted", "Nothing counts the bytes here.", "#c62f3b", TextStyle.Red)
        {
            NextStep =
                "Run 'memtrace fix' to count the bytes. For a large field, 'memtrace fix --measured' adds a call of MemoryTrace.Watch. To accept the holder, suppress its warning. If its source is no cache, put '#' before that line in MemTrace.Annotations.txt.",
        };

    public static MapState Undecided { get; } =
        new(1, "undecided", "MemTrace cannot tell.", "#9a6700", TextStyle.Yellow)
        {
            NextStep =
                "Read the steps. If the bytes stay here, count them. If not, suppress the MT5001 that 'memtrace check --undecided' shows.",
        };

    public static MapState Accepted { get; } =
        new(
            2,
            "accepted",
            "A suppression or the baseline allows it, or it is in generated code.",
            "#7d55c7",
            TextStyle.Cyan
        )
        {
            NextStep =
                "If it is a large field that nothing counts, 'memtrace fix --measured' adds a call of MemoryTrace.Watch. To check it again, remove its suppression or its entry in MemTrace.Baseline.cs. Generated code is never checked.",
        };

    public static MapState Tracked { get; } =
        new(
            3,
            "tracked",
            "The rules about paths follow the bytes, and find no missing count.",
            "#0f7b8a",
            TextStyle.Green
        )
        {
            NextStep = CheckDetails,
        };

    public static MapState Counted { get; } =
        new(4, "counted", "Their size is counted.", "#25803f", TextStyle.Green) { NextStep = CheckDetails };

    public static MapState Cache { get; } = new(5, "cache", "It is a part of a cache.", "#336fc2", TextStyle.Faint);

    public static MapState Minor { get; } =
        new(6, "minor", "It keeps little, or only for a moment.", "#68717c", TextStyle.Faint);

    /// <summary>Only a measurement has such holders.</summary>
    public static MapState Unmapped { get; } =
        new(7, "unmapped", "No bytes of a known cache are seen to get here.", "#b3541e", TextStyle.Yellow)
        {
            NextStep =
                "If it is a cache, annotate it. To put a large field into the trace, write this report as JSON and run 'memtrace fix --measured'.",
        };

    /// <summary>A measurement's row for the bytes that no part of the solution keeps.</summary>
    public static MapState Library { get; } =
        new(8, "library", "The .NET libraries or a package keep it.", "#68717c", TextStyle.Faint)
        {
            NextStep =
                "If it grows, find the code that adds objects of these types. It may lack a Dispose, a scope or an unsubscription.",
        };

    /// <summary>What the user can do about such a holder.</summary>
    public string NextStep { get; private init; } = "There is nothing to do.";

    public bool NeedsAttention => Rank <= Undecided.Rank;

    public bool NeedsCount => Rank <= Counted.Rank;
}
