using System.Collections.Concurrent;

namespace MemTrace.Hosting;

/// <summary>The recent samples for the page's chart. It records nothing unless the page is mapped.</summary>
internal sealed class MemoryHistory(
    MemoryTrace trace,
    MemoryPressure pressure,
    HolderReader holders,
    StallMonitor stalls
)
{
    private const int Capacity = 300;

    private readonly ConcurrentQueue<MemorySample> _samples = new();
    private volatile bool _isEnabled;

    public NodeHistory Nodes { get; } = new(Capacity);

    public void Enable() => _isEnabled = true;

    public MemorySample[] ToArray() => _samples.ToArray();

    public RecountSummary Summarize(HolderReading reading) =>
        RecountSummary.Of(reading, _samples.FirstOrDefault(sample => sample.Holders is [_, ..]));

    public void Record()
    {
        if (!_isEnabled)
            return;

        if (_samples.Count == Capacity)
            _samples.TryDequeue(out _);
        _samples.Enqueue(MemorySample.Now(trace, pressure, holders.Recent?.Recount));
        foreach (Stall stall in stalls.FindLongest())
            Nodes.Follow(stall.Node);
        Nodes.Record();
    }
}
