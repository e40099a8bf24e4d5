namespace MemTrace.Manual.Tests;

/// <summary>A block of the manual that shows changed lines. An empty line separates two places.</summary>
internal static class Diff
{
    public static IEnumerable<(string Before, string After)> Hunks(string diff) =>
        from hunk in diff.TrimEnd().Split("\n\n")
        let lines = hunk.Split('\n')
        select (Without('+', lines), Without('-', lines));

    /// <summary>Fails unless each place is in the source exactly once.</summary>
    public static string Apply(string diff, string source) =>
        Hunks(diff)
            .Aggregate(source, (text, hunk) =>
                text.Split(hunk.Before) is [var start, var end]
                    ? start + hunk.After + end
                    : throw new InvalidDataException($"These lines are not in one place:\n{hunk.Before}")
            );

    private static string Without(char sign, string[] lines) =>
        string.Concat(lines.Where(line => line[0] != sign).Select(line => line[1..] + "\n"));
}
