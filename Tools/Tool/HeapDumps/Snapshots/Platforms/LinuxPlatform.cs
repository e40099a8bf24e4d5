namespace MemTrace.Tool.HeapDumps.Snapshots.Platforms;

/// <summary>Reads what <c>/proc</c> says about a process.</summary>
internal sealed class LinuxPlatform : IPlatform
{
    private const string FolderVariable = "TMPDIR=";

    /// <summary>Where a process without TMPDIR has its socket.</summary>
    private const string DefaultFolder = "/tmp";

    public bool KnowsUsers => true;

    public string LibraryFile(string name) => $"lib{name}.so";

    public bool HasBuildId(string library, ReadOnlySpan<byte> id) =>
        id.SequenceEqual(ElfFile.BuildIdOf(File.OpenRead(library)));

    public bool BelongsToOtherUser(int processId) => UserOf(processId) != UserOf(Environment.ProcessId);

    public string? AssemblyOf(int processId) =>
        Path.GetFileNameWithoutExtension(
            Array.Find(WordsOf(processId, "cmdline"), word => word.EndsWith(".dll", StringComparison.Ordinal))
        );

    /// <summary>An earlier process with this id may have left its socket behind, so there can be several.</summary>
    public IEnumerable<string> SocketsOf(int processId)
    {
        var variable = Array.Find(WordsOf(processId, "environ"), word =>
            word.StartsWith(FolderVariable, StringComparison.Ordinal)
        );
        var folder = variable?[FolderVariable.Length..] is { Length: > 0 } value
            ? Path.Combine($"/proc/{processId}/cwd", value)
            : DefaultFolder;
        return Directory.Exists(folder) ? Directory.GetFiles(folder, $"dotnet-diagnostic-{processId}-*-socket") : [];
    }

    private static string[] WordsOf(int processId, string file) =>
        File.ReadAllText($"/proc/{processId}/{file}").Split('\0');

    /// <summary>The line with the real, effective and saved user ids.</summary>
    private static string UserOf(int processId) =>
        File.ReadLines($"/proc/{processId}/status").First(line => line.StartsWith("Uid:", StringComparison.Ordinal));
}
