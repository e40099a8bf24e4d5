namespace MemTrace;

/// <summary>The gauges at a node and below, with their owners and last figures. It keeps those owners alive. Immutable.</summary>
internal sealed class RecountedGauges(MemoryTrace node)
{
    private readonly Gauge[] _all =
    [
        .. node.EnsureTree().Samplers?.Gauges.Below(node).Select(one => new Gauge(one.Node, one.ReadOwner(), one.Bytes))
            ?? [],
    ];

    public long Bytes => Sum(_all);

    /// <summary>Each owner once. No walk reaches a <see cref="Type"/>, so its gauge always counts.</summary>
    public object[] Owners => [.. OfObjects.Select(gauge => gauge.Owner!).Distinct(ReferenceEqualityComparer.Instance)];

    private IEnumerable<Gauge> OfObjects => _all.Where(gauge => gauge.Owner is not (null or Type));

    /// <summary>The bytes of other tests. Tests that share a trace register the same gauge for different objects of one class.</summary>
    /// <param name="reached">The owners that the roots hold.</param>
    public long ForeignBytes(HashSet<object> reached) =>
        Sum(
            OfObjects
                .GroupBy(gauge => (gauge.Node, gauge.Owner!.GetType()))
                .Where(rivals => rivals.Any(gauge => reached.Contains(gauge.Owner!)))
                .SelectMany(rivals => rivals.Where(gauge => !reached.Contains(gauge.Owner!)))
        );

    private static long Sum(IEnumerable<Gauge> gauges) =>
        gauges.Aggregate(0L, static (sum, gauge) => Saturating.Add(sum, gauge.Bytes));

    private sealed record Gauge(MemoryTrace Node, object? Owner, long Bytes);
}
