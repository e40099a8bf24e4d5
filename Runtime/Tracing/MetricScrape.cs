namespace MemTrace;

/// <summary>Lets the instruments of one scrape share one walk of the tree. Thread-safe.</summary>
/// <remarks>
/// A meter does not tell where a scrape begins. It calls the instruments one after the other on one thread, so a new scrape
/// has begun when an instrument asks a second time, another thread asks, or time has passed. A listener that reads single
/// instruments could get a figure that is a moment old, so a small tree, whose walk costs next to nothing, is not shared.
/// </remarks>
internal sealed class MetricScrape(MetricSeries series)
{
    private const int SmallestSharedTree = 1000;
    private const long LongestGapMilliseconds = 250;

    private readonly Lock _lock = new();
    private readonly HashSet<string> _served = [];
    private List<NodeMetrics> _nodes = [];
    private bool _isShared;
    private int _thread;
    private long _servedAt;

    /// <inheritdoc cref="MetricSeries.HasRegistrations"/>
    public bool HasRegistrations => series.HasRegistrations;

    public MemoryRecount? LastRecount => series.LastRecount;

    /// <summary>The result must not be changed.</summary>
    public List<NodeMetrics> Read(string instrument, int maxNodes, int maxSeries = SeriesBudget.DefaultMaxSeries)
    {
        lock (_lock)
        {
            bool isSameScrape =
                _thread == Environment.CurrentManagedThreadId
                && Environment.TickCount64 - _servedAt <= LongestGapMilliseconds
                && !_served.Contains(instrument);
            if (!isSameScrape || !_isShared)
            {
                _nodes = series.Read(maxNodes, maxSeries);
                _isShared = _nodes.Sum(node => node.Reading.Sources) >= SmallestSharedTree;
                _served.Clear();
            }

            _served.Add(instrument);
            (_thread, _servedAt) = (Environment.CurrentManagedThreadId, Environment.TickCount64);
            return _nodes;
        }
    }
}
