using System.Text.RegularExpressions;

namespace MemTrace;

/// <summary>Finds the directory of a process's memory control group. The file formats are those of proc(5) and cgroups(7).</summary>
internal static partial class CgroupLocation
{
    /// <param name="processDirectory">The directory with the files <c>cgroup</c> and <c>mountinfo</c>.</param>
    /// <returns>Null if the process has no such group, or the group is not mounted.</returns>
    public static string? Find(string processDirectory)
    {
        string groupsPath = Path.Combine(processDirectory, "cgroup");
        string mountsPath = Path.Combine(processDirectory, "mountinfo");
        if (!File.Exists(groupsPath) || !File.Exists(mountsPath))
            return null;

        // Each line is "id:controllers:path". Where both versions are in use, memory belongs to version 1 if it is listed there.
        string[][] groups =
        [
            .. File.ReadLines(groupsPath).Select(line => line.Split(':', 3)).Where(parts => parts.Length == 3),
        ];
        string[]? version1 = Array.Find(groups, group => ListsMemory(group[1]));
        if ((version1 ?? Array.Find(groups, group => group is ["0", "", _])) is not [_, _, string path])
            return null;

        // A container mounts its own group as the root, so only the rest of the path is below the mount point.
        return Mounts(mountsPath, isVersion1: version1 is not null)
            .Where(mount => (path + "/").StartsWith(mount.Root + "/", StringComparison.Ordinal))
            .OrderByDescending(mount => mount.Root.Length)
            .Select(mount => mount.Point + path[mount.Root.Length..])
            .FirstOrDefault();
    }

    // Each line is "id parent device root mount-point options [tags] - type source options".
    private static IEnumerable<(string Root, string Point)> Mounts(string path, bool isVersion1)
    {
        foreach (string line in File.ReadLines(path))
        {
            if (
                line.Split(" - ", 2) is [string mount, string fileSystem]
                && mount.Split(' ') is [_, _, _, string root, string point, ..]
                && fileSystem.Split(' ') is [string type, _, string options, ..]
                && (isVersion1 ? type == "cgroup" && ListsMemory(options) : type == "cgroup2")
            )
            {
                yield return (Unescape(root).TrimEnd('/'), Unescape(point));
            }
        }
    }

    private static bool ListsMemory(string list) => list.Split(',').Contains("memory");

    private static string Unescape(string path) =>
        OctalEscape().Replace(path, escape => ((char)Convert.ToInt32(escape.Value[1..], 8)).ToString());

    [GeneratedRegex(@"\\[0-7]{3}")]
    private static partial Regex OctalEscape();
}
