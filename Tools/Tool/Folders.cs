namespace MemTrace.Tool;

/// <summary>Relates full paths to the folders around them.</summary>
internal static class Folders
{
    /// <summary>With forward slashes on every system.</summary>
    public static string Relative(string folder, string path) =>
        Path.GetRelativePath(folder, path).Replace(Path.DirectorySeparatorChar, '/');

    public static bool Contains(string folder, string path) =>
        Relative(folder, path) is var relative && !Path.IsPathRooted(relative) && relative.Split('/')[0] != "..";

    /// <summary>The folder, and then each one above it.</summary>
    public static IEnumerable<string> UpFrom(string? folder)
    {
        for (; folder is not null; folder = Path.GetDirectoryName(folder))
            yield return folder;
    }

    /// <summary>The root of the Git repository. Null if there is none.</summary>
    public static string? RepositoryOf(string folder) =>
        UpFrom(folder).FirstOrDefault(above => Path.Exists(Path.Combine(above, ".git")));
}
