namespace MemTrace;

/// <summary>The gauges and the watched fields of one tree. Thread-safe.</summary>
/// <remarks>Each of the two has its own timer, so gauges do not wait for walks.</remarks>
internal sealed class TreeSamplers(MemoryTrace root, ReadingClock clock)
{
    public GaugeSampler Gauges { get; } = new(clock);

    public WatchSampler Watches { get; } = new(root, clock);

    /// <summary>Includes every node that has measured bytes or is incomplete.</summary>
    public IEnumerable<MemoryTrace> Nodes => Gauges.Nodes.Union(Watches.Nodes);

    /// <inheritdoc cref="Sampler{TValue}.Read(bool, bool)"/>
    public void Measure(bool isExact = false, bool followsFullCollection = false)
    {
        Gauges.Read();
        Watches.Read(isExact, followsFullCollection);
    }
}
