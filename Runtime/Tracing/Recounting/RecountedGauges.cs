using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The gauges of a recount, and the bytes from <c>Add</c> that belong to a field. It keeps their owners alive. Immutable.</summary>
internal sealed class RecountedGauges
{
    private readonly Gauge[] _all;
    private readonly FieldCount[] _added;

    /// <param name="registrations">The gauges.</param>
    /// <param name="added">The nodes that have bytes from <c>Add</c> and may be named for a field.</param>
    /// <param name="scout">It has looked for those fields.</param>
    /// <param name="walker">The search.</param>
    public RecountedGauges(
        IEnumerable<SampledRegistration<long>> registrations,
        MemoryTrace[] added,
        RootScout scout,
        HeapWalker walker
    )
    {
        var fields = new GaugedFields(StaticRoot.Read);
        _all = [.. registrations.Select(one => Gauge.Read(one, fields))];
        Owners = new(OfObjects.Select(gauge => gauge.Owner!), ReferenceEqualityComparer.Instance);
        ILookup<string, object?> values = scout.Fields.ToLookup(one => one.Name, one => one.Value);
        _added =
        [
            .. from node in added
            where values.Contains(node.Name)
            select new FieldCount(node, node.OwnAddedBytes, GaugedField.Of([.. values[node.Name]])),
        ];

        IEnumerable<object> allOwners = Owners.Concat(scout.Fields.Select(one => one.Owner).OfType<object>());
        var walk = new FieldBufferWalk(walker, new(allOwners, ReferenceEqualityComparer.Instance));
        foreach (FieldCount count in Counts.Where(one => one.Field is not null))
            count.Content = walk.Run(count.Field!);
    }

    /// <summary>The bytes from <c>Add</c> that belong to a field.</summary>
    public long AddedBytes => Sum(_added, count => count.Bytes);

    public long Bytes => Sum(_all, gauge => gauge.Bytes);

    /// <summary>No walk reaches a <see cref="Type"/>, so those are not among them.</summary>
    public HashSet<object> Owners { get; }

    private IEnumerable<Gauge> OfObjects => _all.Where(gauge => gauge.Owner is not (null or Type));

    private IEnumerable<FieldCount> Counts => _all.Concat(_added);

    /// <summary>The buffers of the fields that the nodes are named for.</summary>
    public HashSet<object> CollectFieldBuffers() =>
        new(
            Counts.SelectMany(count => count.Content.Buffers, (_, buffer) => buffer.Value),
            ReferenceEqualityComparer.Instance
        );

    /// <summary>The gauges that belong to no other test.</summary>
    /// <param name="reached">The roots, and the owners and field buffers that they hold.</param>
    public SampledRegistration<long>[] FindOwn(HashSet<object> reached) =>
        Array.ConvertAll(WithoutForeign(reached), gauge => gauge.Registration);

    /// <param name="reached">The roots, and the owners and field buffers that they hold.</param>
    /// <param name="rows">What the walk has found.</param>
    public GaugeFindings Judge(HashSet<object> reached, RecountedHolder[] rows)
    {
        Gauge[] own = WithoutForeign(reached);
        Gauge[] ofRoots = Array.FindAll(own, gauge => gauge.Owner is not null && reached.Contains(gauge.Owner));
        Gauge? largest = ofRoots.Where(gauge => gauge.Field is not null).MaxBy(gauge => gauge.Bytes);
        return new(
            SumCoverOfAny([.. own, .. _added], rows),
            SumFieldCover([.. own, .. _added]),
            ofRoots
                .Concat(_added)
                .SelectMany(count => count.Content.Buffers)
                .Where(one => !reached.Contains(one.Value))
                .DistinctBy(one => one.Value, ReferenceEqualityComparer.Instance)
                .Sum(one => one.Bytes),
            largest is null ? null : (largest.Node.Path, largest.Bytes),
            [
                .. ofRoots
                    .Where(gauge => gauge.Failure is not null)
                    .Select(gauge => $"A gauge of '{gauge.Node.Path}' has no valid figure. {gauge.Failure}")
                    .Distinct(),
            ]
        );
    }

    // A count may include the overhead of its field, but no more. The row also has what lies behind the field's tasks and delegates.
    private static long SumCoverOfAny(FieldCount[] counts, RecountedHolder[] rows)
    {
        ILookup<string, long> rowBytes = rows.ToLookup(row => row.Name, row => row.Bytes);
        return Sum(counts.GroupBy(count => (count.Node, IsOfField: count.Field is not null)), same =>
        {
            long heapBytes = Math.Max(Sum(same, count => count.Content.HeapBytes), rowBytes[same.Key.Node.Name].Sum());
            return Math.Min(Sum(same, count => count.Bytes), heapBytes) - Sum(same, count => count.BytesForField);
        });
    }

    // A buffer that one field has needs that field's gauge. One that several have is covered once, by what their gauges have left.
    private static long SumFieldCover(FieldCount[] gauges)
    {
        Dictionary<object, int> fieldsOfBuffer = new(ReferenceEqualityComparer.Instance);
        long sharedBytes = 0;
        foreach (FieldBuffer buffer in gauges.SelectMany(gauge => gauge.Content.Buffers))
        {
            int fields = fieldsOfBuffer[buffer.Value] = fieldsOfBuffer.GetValueOrDefault(buffer.Value) + 1;
            sharedBytes += fields == 2 ? buffer.Bytes : 0;
        }

        long forUnshared = Sum(gauges, gauge =>
            Math.Min(
                gauge.Bytes,
                gauge.Content.Buffers.Where(one => fieldsOfBuffer[one.Value] == 1).Sum(one => one.Bytes)
            )
        );
        return forUnshared + Math.Min(sharedBytes, Sum(gauges, gauge => gauge.BytesForField) - forUnshared);
    }

    private static long Sum<T>(IEnumerable<T> counts, Func<T, long> bytesOf) =>
        counts.Aggregate(0L, (sum, count) => Saturating.Add(sum, bytesOf(count)));

    // Tests that share a trace register the same gauge for different objects of one class.
    private Gauge[] WithoutForeign(HashSet<object> reached) =>
        [
            .. _all.Except(
                OfObjects
                    .GroupBy(gauge => (gauge.Node, gauge.Owner!.GetType()))
                    .Where(rivals => rivals.Any(gauge => reached.Contains(gauge.Owner!)))
                    .SelectMany(rivals => rivals.Where(gauge => !reached.Contains(gauge.Owner!)))
            ),
        ];

    private sealed class Gauge(SampledRegistration<long> registration, object? owner, GaugedField? ownField)
        : FieldCount(registration.Node, registration.Bytes, ownField)
    {
        public SampledRegistration<long> Registration => registration;

        public object? Owner => owner;

        public string? Failure { get; } = registration.Failure;

        public static Gauge Read(SampledRegistration<long> registration, GaugedFields fields) =>
            registration.ReadOwner() is var owner && owner is not null && RuntimeFeature.IsDynamicCodeSupported
                ? new(registration, owner, fields.Find(owner, registration.Node.Name))
                : new(registration, owner, ownField: null);
    }
}
