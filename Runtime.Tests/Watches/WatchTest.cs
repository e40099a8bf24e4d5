namespace MemTrace.Tests.Watches;

/// <summary>Gives each test a tree that is read only on request. The test itself is an owner that stays alive.</summary>
public abstract class WatchTest : IDisposable
{
    /// <summary>The heap bytes of a <see cref="Block"/>.</summary>
    protected const int BlockBytes = 1024;

    protected WatchTest() => Root = Timers.NewRoot();

    protected MemoryTrace Root { get; }

    private protected ManualTimers Timers { get; } = new();

    public void Dispose() => GC.SuppressFinalize(this);

    protected static byte[] Block() => new byte[1000];

    protected IDisposable Watch(string node, object? value, WatchKind kind = WatchKind.Holder) =>
        Root.Child(node).Watch(this, _ => value, kind);

    /// <summary>Measures the tree, and returns the total of each of these children.</summary>
    protected long[] Measure(params string[] nodes)
    {
        Root.Measure();
        return [.. nodes.Select(node => Root.Child(node).TotalBytes)];
    }
}
