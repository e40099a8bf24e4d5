namespace MemTrace;

/// <summary>Takes from the watches of one reading what the gauge of a field counts too, or <c>Add</c> on a node that is named for it. Not thread-safe.</summary>
/// <remarks>
/// A gauge may count all of its field, or only what no cache has. So it first stands for the bytes that no watch reaches, and only
/// its excess is taken from watches. The gauge itself keeps its figure, so the total follows it between readings.
/// </remarks>
/// <param name="watches">The registrations of the reading.</param>
/// <param name="fields">The value of each.</param>
/// <param name="walk">Returns one sample for each of some fields.</param>
internal sealed class GaugeOverlap(
    SampledRegistration<object?>[] watches,
    WatchedField[] fields,
    Func<WatchedField[], Sample[]> walk
)
{
    /// <summary>Walks the watched fields, and returns one sample for each.</summary>
    /// <param name="registrations">The gauges of the tree.</param>
    /// <param name="reader">Reads their fields.</param>
    public Sample[] Run(SampledRegistration<long>[] registrations, GaugedFields reader)
    {
        bool hasChargedField = Array.Exists(fields, one =>
            one is { Value: not null, Kind: not WatchKind.CountedCache }
        );
        List<Gauge> gauges = hasChargedField
            ? [.. FindGaugesOfFields(registrations, reader), .. FindAddedToFields(reader)]
            : [];
        if (gauges.Count == 0)
            return walk(fields);

        Sample[] samples = WalkWith(gauges, WatchKind.Holder);
        for (int at = 0; at < gauges.Count; at++)
            gauges[at].Excess -= samples[fields.Length + at].Bytes;

        TakeFromOwnWatches(WithExcess(gauges), samples);
        if (WithExcess(gauges) is [_, ..] sharing)
            TakeFromSharingWatches(sharing, samples);
        return samples[..fields.Length];
    }

    private static List<Gauge> WithExcess(List<Gauge> gauges) => gauges.FindAll(static gauge => gauge.Excess > 0);

    private static Sample Less(Sample sample, long bytes) => sample with { Bytes = sample.Bytes - bytes };

    // No watch is charged for the storage of a counted cache in any case.
    private List<Gauge> FindGaugesOfFields(SampledRegistration<long>[] registrations, GaugedFields reader)
    {
        HashSet<object?> counted = new(
            fields.Where(one => one is { Kind: WatchKind.CountedCache, Value: not null }).Select(one => one.Value),
            ReferenceEqualityComparer.Instance
        );
        List<Gauge> gauges = [];
        foreach (SampledRegistration<long> gauge in registrations)
        {
            if (
                gauge.Bytes > 0
                && gauge.ReadOwner() is { } owner
                && reader.Find(owner, gauge.Node.Name) is { } field
                && !counted.Contains(field.Value)
            )
                gauges.Add(new(gauge.Node, owner, field.Value) { Excess = gauge.Bytes });
        }

        return gauges;
    }

    // Add has no owner, so it stands for the field of each owner that has a watch on its node.
    private IEnumerable<Gauge> FindAddedToFields(GaugedFields reader)
    {
        Dictionary<MemoryTrace, List<int>?> watchesOfNode = [];
        for (int at = 0; at < fields.Length; at++)
        {
            MemoryTrace node = watches[at].OriginalNode;
            if (!watchesOfNode.TryGetValue(node, out List<int>? same))
                watchesOfNode.Add(
                    node,
                    same = GaugedFields.MayNameAField(node.Name) && node.OwnAddedBytes > 0 ? [] : null
                );
            if (same is not null && IsOfNamedField(fields[at], node.Name, reader))
                same.Add(at);
        }

        return from node in watchesOfNode
            where node.Value is [_, ..]
            let field = GaugedField.Of([.. node.Value!.Select(at => fields[at].Value)])
            select new Gauge(watches[node.Value![0]].Node, Owner: null, field.Value)
            {
                Excess = node.Key.OwnAddedBytes,
            };
    }

    // A watch in an initializer has only its collection, so the name of its node must do.
    private static bool IsOfNamedField(WatchedField field, string name, GaugedFields reader) =>
        field is { Owner: { } owner, Value: { } value, Kind: not WatchKind.CountedCache }
        && (owner == value || reader.Find(owner, name) is not null);

    private Sample[] WalkWith(List<Gauge> gauges, WatchKind kind)
    {
        WatchedField[] all =
        [
            .. fields,
            .. gauges.Select(one => new WatchedField(one.Owner, one.Value, kind, IsOfGauge: true)),
        ];
        Sample[] samples = walk(all);

        // A large array is old from the start, so even as garbage it would keep young owners alive.
        Array.Clear(all);
        return samples;
    }

    // One owner's gauge and watch on one node count as the larger of the two.
    private void TakeFromOwnWatches(List<Gauge> gauges, Sample[] samples)
    {
        var added = gauges
            .Where(gauge => gauge.Owner is null)
            .DistinctBy(gauge => gauge.Node)
            .ToDictionary(gauge => gauge.Node);
        ILookup<object?, Gauge> ofOwner = gauges.ToLookup<Gauge, object?>(
            gauge => gauge.Owner,
            ReferenceEqualityComparer.Instance
        );
        for (int at = 0; at < fields.Length; at++)
        {
            foreach (Gauge gauge in ofOwner[fields[at].Owner])
                Take(gauge, at);
            if (added.TryGetValue(watches[at].Node, out Gauge? ofNode))
                Take(ofNode, at);
        }

        void Take(Gauge gauge, int at)
        {
            long bytes = gauge.Node == watches[at].Node ? Math.Min(gauge.Excess, samples[at].Bytes) : 0;
            samples[at] = Less(samples[at], bytes);
            gauge.Excess -= bytes;
        }
    }

    // A second walk gives these fields their objects first. What a watch loses in it, it shares with them.
    private void TakeFromSharingWatches(List<Gauge> gauges, Sample[] samples)
    {
        Sample[] unshared = WalkWith(gauges, WatchKind.CountedCache);
        double sharedBytes = Enumerable.Range(0, fields.Length).Sum(SharedBytesAt);
        double share = Math.Min(1, gauges.Sum(gauge => (double)gauge.Excess) / Math.Max(1, sharedBytes));
        for (int at = 0; at < fields.Length; at++)
            samples[at] = Less(samples[at], (long)(share * SharedBytesAt(at)));

        long SharedBytesAt(int at) => Math.Max(0, samples[at].Bytes - unshared[at].Bytes);
    }

    /// <summary>The bytes from <c>Add</c> are one without an owner.</summary>
    private sealed record Gauge(MemoryTrace Node, object? Owner, object? Value)
    {
        /// <summary>The part of its figure that no bytes have been found for.</summary>
        public long Excess { get; set; }
    }
}
