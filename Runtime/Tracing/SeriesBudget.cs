namespace MemTrace;

/// <summary>Bounds the series of <c>memtrace.usage</c> that are ever published. Not thread-safe.</summary>
/// <remarks>
/// A collector may keep a series after its node is removed, and drops the tags of new series once it is full. Bytes that get
/// no series here count in an ancestor's, so the collector loses none.
/// </remarks>
internal sealed class SeriesBudget
{
    /// <summary>The series that every node has: the parts of caches, and <c>added</c>.</summary>
    public const int BasicSeries = MemoryParts.Count + 1;

    /// <summary>With <c>reserved</c> and <c>rented</c>. So many are set aside for the root.</summary>
    public const int AllSeries = BasicSeries + 2;

    /// <summary>OpenTelemetry's default limit for one instrument.</summary>
    public const int DefaultMaxSeries = 2000;

    private readonly HashSet<(string Path, string? Part)> _admitted = [];
    private long _series = AllSeries;

    public int MaxSeries { get; set; } = DefaultMaxSeries;

    public bool TryAdmitNode(string path) => TryAdmit((path, null), BasicSeries);

    public bool TryAdmitPart(string path, string part) => TryAdmit((path, part), 1);

    private bool TryAdmit((string, string?) key, int series)
    {
        if (_series + series <= MaxSeries && _admitted.Add(key))
            _series += series;
        return _admitted.Contains(key);
    }
}
