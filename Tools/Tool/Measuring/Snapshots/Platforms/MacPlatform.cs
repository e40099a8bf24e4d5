namespace MemTrace.Tool.Measuring.Snapshots.Platforms;

internal sealed class MacPlatform : IPlatform
{
    public string LibraryFile(string name) => $"lib{name}.dylib";
}
