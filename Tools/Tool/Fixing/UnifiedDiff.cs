using System.Text;

namespace MemTrace.Tool.Fixing;

/// <summary>Compares two texts by lines, in the format that <c>git apply</c> and <c>patch -p1</c> read.</summary>
internal static class UnifiedDiff
{
    private const int Context = 3;

    public static string Of(string path, string before, string after)
    {
        var (old, now) = (LinesOf(before), LinesOf(after));

        // Without the tab, 'patch' ends a name at its first space.
        var name = path.Contains(' ') ? path + '\t' : path;
        var diff = new StringBuilder($"--- a/{name}\n+++ b/{name}\n");
        foreach (var hunk in Hunks(ShortestEdit(old, now)))
        {
            var (leading, trailing) = (Math.Min(Context, hunk[0].Old), Math.Min(Context, old.Length - hunk[^1].OldEnd));
            var (next, end) = (hunk[0].Old - leading, hunk[^1].OldEnd + trailing);
            diff.Append("@@ -" + Range(next, end) + " +" + Range(hunk[0].New - leading, hunk[^1].NewEnd + trailing) + " @@\n");
            foreach (var change in hunk)
            {
                Append(' ', old[next..change.Old]);
                Append('-', old[change.Old..change.OldEnd]);
                Append('+', now[change.New..change.NewEnd]);
                next = change.OldEnd;
            }

            Append(' ', old[next..end]);
        }

        return diff.ToString();

        void Append(char sign, string[] lines)
        {
            foreach (var line in lines)
                diff.Append(sign).Append(line).Append(line.EndsWith('\n') ? "" : "\n\\ No newline at end of file\n");
        }
    }

    /// <summary>An empty range is named by the line before it.</summary>
    private static string Range(int start, int end) => $"{(start == end ? start : start + 1)},{end - start}";

    /// <summary>Each line keeps its ending.</summary>
    private static string[] LinesOf(string text)
    {
        var parts = text.Split('\n');
        return [.. parts[..^1].Select(line => line + '\n'), .. parts[^1..].Where(last => last is not "")];
    }

    private static List<List<Change>> Hunks(IEnumerable<Change> changes)
    {
        List<List<Change>> hunks = [];
        foreach (var change in changes)
        {
            if (hunks is [.., var open] && change.Old - open[^1].OldEnd <= 2 * Context)
                open.Add(change);
            else
                hunks.Add([change]);
        }

        return hunks;
    }

    /// <summary>Myers' greedy algorithm. After n changes, <c>paths[i]</c> is the path with i deletions that gets furthest.</summary>
    private static Stack<Change> ShortestEdit(string[] old, string[] now)
    {
        List<EditPath> paths = [Follow(null)];
        while (!paths.Exists(IsComplete))
            paths = [.. Enumerable.Range(0, paths.Count + 1).Select(Extend)];

        var changes = new Stack<Change>();
        for (var change = paths.First(IsComplete).Last; change is not null; change = change.Previous)
            changes.Push(change);
        return changes;

        bool IsComplete(EditPath path) => path.Old == old.Length && path.New == now.Length;

        EditPath Extend(int deletions)
        {
            var inserts = deletions == 0 || (deletions < paths.Count && paths[deletions - 1].Old < paths[deletions].Old);
            var path = paths[inserts ? deletions : deletions - 1];
            return Follow(new(path.Old, path.New, inserts, path.Last));
        }

        EditPath Follow(Change? change)
        {
            var (left, right) = (change?.OldEnd ?? 0, change?.NewEnd ?? 0);
            while (left < old.Length && right < now.Length && old[left] == now[right])
                (left, right) = (left + 1, right + 1);
            return new(left, right, change);
        }
    }

    /// <summary>Changes that turn the first lines of the old text into the first lines of the new one.</summary>
    private readonly record struct EditPath(int Old, int New, Change? Last);

    /// <summary>The insertion or deletion of one line, at these indexes in the two texts.</summary>
    private sealed record Change(int Old, int New, bool Inserts, Change? Previous)
    {
        public int OldEnd => Inserts ? Old : Old + 1;

        public int NewEnd => Inserts ? New + 1 : New;
    }
}
