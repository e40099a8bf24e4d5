using DiffPlex;
using DiffPlex.Chunkers;
using DiffPlex.Renderer;

namespace MemTrace.Tool;

/// <summary>Compares two texts by lines, in the format that <c>git apply</c> and <c>patch -p1</c> read.</summary>
internal static class UnifiedDiff
{
    public static string Of(string path, string before, string after)
    {
        var changes = Differ.Instance.CreateDiffs(before, after, false, false, new CustomFunctionChunker(LinesOf));

        // Without the tab, 'patch' ends a name at its first space.
        var name = path.Contains(' ') ? path + '\t' : path;
        return UnidiffRenderer.Instance.Generate(changes, $"a/{name}", $"b/{name}").Replace(Environment.NewLine, "\n");
    }

    /// <summary>DiffPlex's own lines lose their carriage returns, and do not say whether the last one ends.</summary>
    private static string[] LinesOf(string text)
    {
        var lines = text.Split('\n');
        return lines[^1] is ""
            ? lines[..^1]
            : [.. lines[..^1], $@"{lines[^1]}{Environment.NewLine}\ No newline at end of file"];
    }
}
