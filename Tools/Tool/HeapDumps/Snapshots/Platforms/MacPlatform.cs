namespace MemTrace.Tool.HeapDumps.Snapshots.Platforms;

internal sealed class MacPlatform : IPlatform
{
    /// <summary>The id is in a load command, and those always follow the file's header.</summary>
    private const int HeaderBytes = 8192;

    public string LibraryFile(string name) => $"lib{name}.dylib";

    public bool HasBuildId(string library, ReadOnlySpan<byte> id)
    {
        using var reader = new BinaryReader(File.OpenRead(library));
        return reader.ReadBytes(HeaderBytes).AsSpan().IndexOf(id) >= 0;
    }
}
