using System.Diagnostics.Metrics;

namespace MemTrace;

/// <summary>
/// Publishes a trace tree through the meter <c>MemTrace</c>. Everything is observed: numbers are read when somebody collects, and the
/// paths that charge bytes know nothing of it.
/// </summary>
/// <remarks>
/// <list type="table">
/// <item><term><c>memtrace.usage</c></term><description>Bytes, by <c>trace</c> and <c>part</c>; bytes charged as a number are the part <c>added</c>, and reservations the part <c>reserved</c>.</description></item>
/// <item><term><c>memtrace.cache.hits</c>, <c>memtrace.cache.misses</c></term><description>Lookups, by <c>trace</c>.</description></item>
/// <item><term><c>memtrace.cache.evictions</c></term><description>Evicted entries, by <c>trace</c>.</description></item>
/// <item><term><c>memtrace.limit</c>, <c>memtrace.rejections</c></term><description>What a <see cref="MemoryPressure"/> allows, in bytes, once it has found a limit, and how often it turned something away, by the root's <c>trace</c>.</description></item>
/// <item><term><c>memtrace.copies.unreported</c>, <c>memtrace.copies.unreleased</c></term><description>Outstanding copies, by <c>trace</c>.</description></item>
/// <item><term><c>memtrace.copies.disposed_twice</c></term><description>Second calls of <see cref="CachedEntries.Dispose"/>, by <c>trace</c>.</description></item>
/// </list>
/// The attribute <c>trace</c> is the path from the root, with a backslash before each slash or backslash in a child's name. Nodes further
/// down than the depth, and nodes beyond <see cref="MaxNodes"/>, count at the node above them.
/// </remarks>
public sealed class MemoryTraceMetrics : IDisposable
{
    /// <summary>The name of the meter.</summary>
    public const string MeterName = "MemTrace";

    /// <summary>The depth unless another is asked for: the root and the nodes right below it.</summary>
    public const int DefaultDepth = 1;

    private readonly Meter _meter;

    // Null once disposed. A factory's meter outlives this object and cannot drop instruments, so they must fall silent.
    private volatile MetricSeries? _series;
    private volatile MemoryPressure? _pressure;
    private volatile bool _hasReservations;

    /// <summary>Begins to publish the tree.</summary>
    /// <param name="root">The node whose tree is published.</param>
    /// <param name="depth">How many levels below the root are told apart. Region nodes are told apart only on request: by a greater depth.</param>
    /// <param name="pressure">The guard over the tree, whose limit and rejections are published too.</param>
    /// <param name="meterFactory">Makes the meter where meters are made by dependency injection; else one is made here.</param>
    /// <exception cref="ArgumentNullException"><paramref name="root"/> is null.</exception>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="depth"/> is negative.</exception>
    public MemoryTraceMetrics(MemoryTrace root, int depth = DefaultDepth, MemoryPressure? pressure = null, IMeterFactory? meterFactory = null)
    {
        ArgumentNullException.ThrowIfNull(root);
        ArgumentOutOfRangeException.ThrowIfNegative(depth);
        _series = new MetricSeries(root, depth);
        _pressure = pressure;
        var options = new MeterOptions(MeterName);
        _meter = meterFactory?.Create(options) ?? new Meter(options);
        _meter.CreateObservableUpDownCounter("memtrace.usage", Usage, "By", "Bytes that are charged to the trace.");
        _meter.CreateObservableCounter("memtrace.cache.hits", () => Each(reading => reading.Counts.Hits), "{lookup}", "Lookups that found their entries in a cache.");
        _meter.CreateObservableCounter("memtrace.cache.misses", () => Each(reading => reading.Counts.Misses), "{lookup}", "Lookups that did not find their entries in a cache.");
        _meter.CreateObservableCounter("memtrace.cache.evictions", () => Each(reading => reading.Counts.EvictedEntries), "{entry}", "Entries that were evicted from a cache.");
        _meter.CreateObservableUpDownCounter("memtrace.copies.unreported", () => Each(reading => reading.Counts.UnreportedCopies), "{copy}", "Copies whose bytes nobody reported.");
        _meter.CreateObservableUpDownCounter("memtrace.copies.unreleased", () => Each(reading => reading.Counts.UnreleasedCopies), "{copy}", "Reported copies that are not released.");
        _meter.CreateObservableCounter("memtrace.copies.disposed_twice", () => Each(reading => reading.Counts.DisposedTwice), "{call}", "Calls of Dispose on a copy that was already released.");
        if (pressure is null) return;
        _meter.CreateObservableUpDownCounter("memtrace.limit", () => OfPressure(guard => guard.LimitBytes), "By", "Bytes that may be in use.");
        _meter.CreateObservableCounter("memtrace.rejections", () => OfPressure(guard => guard.Rejections), "{request}", "Requests that were turned away for want of memory.");
    }

    /// <summary>
    /// How many nodes get series of their own, the root included. Upper levels come first, then older nodes. With the default of 250,
    /// <c>memtrace.usage</c> stays within the 2,000 series that OpenTelemetry accepts by default.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is less than one.</exception>
    public int MaxNodes
    {
        get;
        init
        {
            ArgumentOutOfRangeException.ThrowIfNegativeOrZero(value, nameof(MaxNodes));
            field = value;
        }
    } = 250;

    /// <summary>Stops publishing.</summary>
    public void Dispose()
    {
        (_series, _pressure) = (null, null);
        _meter.Dispose();
    }

    private List<(string Path, TraceReading Reading)> Read() => _series?.Read(MaxNodes) ?? [];

    private List<Measurement<long>> Usage()
    {
        var measurements = new List<Measurement<long>>();
        var nodes = Read();
        if (nodes.Exists(node => node.Reading.Reserved != 0)) _hasReservations = true;
        foreach (var (path, reading) in nodes)
        {
            for (var part = 0; part < MemoryParts.Count; part++)
                measurements.Add(Measure(path, MemoryParts.Names[part], reading.Parts[(MemoryPart)part]));
            measurements.Add(Measure(path, "added", reading.Added));
            if (_hasReservations) measurements.Add(Measure(path, "reserved", reading.Reserved));
        }

        return measurements;
    }

    private IEnumerable<Measurement<long>> Each(Func<TraceReading, long> select) =>
        Read().Select(one => new Measurement<long>(select(one.Reading), new KeyValuePair<string, object?>("trace", one.Path)));

    // No limit is no number, and would be a very large one in a chart.
    private Measurement<long>[] OfPressure(Func<MemoryPressure, long> select) =>
        (_series, _pressure) is ({ } series, { } pressure) && select(pressure) is var value and not long.MaxValue
            ? [new Measurement<long>(value, new KeyValuePair<string, object?>("trace", series.RootName))]
            : [];

    private static Measurement<long> Measure(string path, string part, long bytes) =>
        new(bytes, new KeyValuePair<string, object?>("part", part), new KeyValuePair<string, object?>("trace", path));
}
