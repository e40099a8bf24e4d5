using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The gauges of a recount, with their owners, fields and last figures. It keeps those owners alive. Immutable.</summary>
internal sealed class RecountedGauges
{
    private readonly Gauge[] _all;

    public RecountedGauges(IEnumerable<Registration<long>> registrations, HeapWalker walker)
    {
        var fields = new GaugedFields(StaticRoot.Read);
        _all = [.. registrations.Select(one => new Gauge(one, fields))];
        Owners = new(OfObjects.Select(gauge => gauge.Owner!), ReferenceEqualityComparer.Instance);
        var walk = new FieldBufferWalk(walker, Owners);
        foreach (Gauge gauge in _all)
            gauge.Buffers = gauge.Field is null ? [] : walk.Run(gauge.Field);
    }

    private RecountedGauges(Gauge[] all, HashSet<object> owners) => (_all, Owners) = (all, owners);

    public long Bytes => Sum(_all, gauge => gauge.Bytes);

    /// <summary>No walk reaches a <see cref="Type"/>, so those are not among them.</summary>
    public HashSet<object> Owners { get; }

    private IEnumerable<Gauge> OfObjects => _all.Where(gauge => gauge.Owner is not (null or Type));

    /// <summary>Only the gauges under these roots.</summary>
    public RecountedGauges OfTrees(MemoryTrace[] roots) =>
        new(Array.FindAll(_all, gauge => roots.Contains(gauge.Node.Root)), Owners);

    /// <summary>The buffers of the fields that the nodes are named for.</summary>
    public HashSet<object> CollectFieldBuffers() =>
        new(_all.SelectMany(gauge => gauge.Buffers, (_, buffer) => buffer.Value), ReferenceEqualityComparer.Instance);

    /// <summary>The gauges that belong to no other test.</summary>
    /// <param name="reached">The roots, and the owners and field buffers that they hold.</param>
    public Registration<long>[] FindOwn(HashSet<object> reached) =>
        Array.ConvertAll(WithoutForeign(reached), gauge => gauge.Registration);

    /// <inheritdoc cref="FindOwn" path="/param"/>
    public GaugeFindings Judge(HashSet<object> reached)
    {
        Gauge[] own = WithoutForeign(reached);
        Gauge[] ofRoots = Array.FindAll(own, gauge => gauge.Owner is not null && reached.Contains(gauge.Owner));
        Gauge? largest = ofRoots.Where(gauge => gauge.Field is not null).MaxBy(gauge => gauge.Bytes);
        return new(
            Sum(own, gauge => gauge.Bytes - gauge.BytesForField),
            SumFieldCover(own),
            ofRoots
                .SelectMany(gauge => gauge.Buffers)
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

    // A buffer that one field has needs that field's gauge. One that several have is covered once, by what their gauges have left.
    private static long SumFieldCover(Gauge[] gauges)
    {
        Dictionary<object, int> fieldsOfBuffer = new(ReferenceEqualityComparer.Instance);
        long sharedBytes = 0;
        foreach (FieldBuffer buffer in gauges.SelectMany(gauge => gauge.Buffers))
        {
            int fields = fieldsOfBuffer[buffer.Value] = fieldsOfBuffer.GetValueOrDefault(buffer.Value) + 1;
            sharedBytes += fields == 2 ? buffer.Bytes : 0;
        }

        long forUnshared = Sum(gauges, gauge =>
            Math.Min(gauge.Bytes, gauge.Buffers.Where(one => fieldsOfBuffer[one.Value] == 1).Sum(one => one.Bytes))
        );
        return forUnshared + Math.Min(sharedBytes, Sum(gauges, gauge => gauge.BytesForField) - forUnshared);
    }

    private static long Sum(Gauge[] gauges, Func<Gauge, long> bytesOf) =>
        gauges.Aggregate(0L, (sum, gauge) => Saturating.Add(sum, bytesOf(gauge)));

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

    private sealed class Gauge
    {
        public Gauge(Registration<long> registration, GaugedFields fields)
        {
            Registration = registration;
            (Owner, Bytes, Failure) = (registration.ReadOwner(), registration.Bytes, registration.Failure);
            if (Owner is not null && RuntimeFeature.IsDynamicCodeSupported)
                Field = fields.Find(Owner, Node.Name);
        }

        public Registration<long> Registration { get; }

        public MemoryTrace Node => Registration.Node;

        public object? Owner { get; }

        public long Bytes { get; }

        public string? Failure { get; }

        public GaugedField? Field { get; }

        /// <summary>Those of its field.</summary>
        public FieldBuffer[] Buffers { get; set; } = [];

        /// <summary>The part of <see cref="Bytes"/> that covers only those.</summary>
        public long BytesForField => Math.Min(Bytes, Buffers.Sum(buffer => buffer.Bytes));
    }
}
