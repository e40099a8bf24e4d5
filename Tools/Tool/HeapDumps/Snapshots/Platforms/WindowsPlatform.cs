namespace MemTrace.Tool.HeapDumps.Snapshots.Platforms;

internal sealed class WindowsPlatform : IPlatform
{
    public bool DeletesOpenFiles => false;

    public string LibraryFile(string name) => $"{name}.dll";

    /// <summary>The runtime puts the path on the command line of <c>createdump</c> without quotes.</summary>
    public string? ObstacleIn(string folder) =>
        folder.Contains(' ', StringComparison.Ordinal)
            ? "A program on Windows cannot write to a path with a space. Set TMP to a folder without one."
            : null;
}
