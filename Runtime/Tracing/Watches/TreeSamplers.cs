namespace MemTrace;

/// <summary>The gauges and the watched fields of one tree. Thread-safe.</summary>
/// <remarks>Each of the two has its own timer, so gauges do not wait for walks.</remarks>
internal sealed class TreeSamplers
{
    public TreeSamplers(MemoryTrace root, ReadingClock clock)
    {
        Gauges = new(root, clock);
        Watches = new(root, Gauges, clock);
    }

    public GaugeSampler Gauges { get; }

    public WatchSampler Watches { get; }

    /// <summary>Includes every node that has measured bytes or is incomplete.</summary>
    public IEnumerable<MemoryTrace> Nodes => Gauges.Nodes.Union(Watches.Nodes);

    public IEnumerable<IRegistration> Registrations =>
        [.. Gauges.Registrations.ToArray(), .. Watches.Registrations.ToArray()];

    /// <inheritdoc cref="Sampler{TValue}.Read(bool, bool)"/>
    public void Measure(bool isExact = false, bool followsFullCollection = false)
    {
        Gauges.Read();
        Watches.Read(isExact, followsFullCollection);
    }
}
