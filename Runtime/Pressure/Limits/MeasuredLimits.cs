namespace MemTrace;

/// <summary>The limits that gauges and watched fields count toward, in the trees that a <see cref="MemoryPressure"/> knows. Not thread-safe.</summary>
internal sealed class MeasuredLimits(
    IMemoryUsageSource source,
    MemoryPressureOptions options,
    RegisteredCaches caches,
    Collector collector
)
{
    private readonly TraceMemoryUsage? _budget = source as TraceMemoryUsage;
    private readonly CollectionPause _pause = new();

    // The measured bytes that collections have found alive. While nothing dies, the highest figure stays, so that a queue
    // which fills and drains does not look new each time.
    private long _aliveBytes;

    // Whether one of the trees has had a registration. It allocates nothing.
    private bool MayExist =>
        SamplersOf(_budget?.Trace) is not null
        || SamplersOf(options.Trace) is not null
        || Array.Exists(caches.Trees(), static tree => tree.Samplers is not null);

    /// <summary>Finds out whether the measured bytes that strain a limit belong to dead owners. Only a full collection can tell.</summary>
    /// <param name="rejectedBytes">The largest size that <see cref="MemoryPressure.MustReject"/> has turned away since the last check.</param>
    public void CollectDeadOwners(long rejectedBytes)
    {
        if (!collector.MayCollect || !MayExist)
            return;

        try
        {
            List<MeasuredLimit> limits = Read(rejectedBytes);
            if (limits.FindAll(limit => limit.IsStrained(options)) is [_, ..] strained)
                CollectIfDue(strained, SumOf(limits));
        }
        catch (OutOfMemoryException)
        {
            // The check must still evict, most of all without memory.
        }
    }

    private static long SumOf(List<MeasuredLimit> limits) =>
        limits.Aggregate(0L, static (sum, limit) => Saturating.Add(sum, limit.MeasuredBytes));

    private void CollectIfDue(List<MeasuredLimit> strained, long measuredBytes)
    {
        // New bytes may be dead, however little the earlier collections have helped.
        long worthwhile = strained.Min(limit => limit.WorthwhileBytes);
        bool isUrgent = measuredBytes - _aliveBytes > worthwhile || strained.Exists(limit => limit.HoldsUpARequest);
        long startedAt = collector.Clock();
        TreeSamplers[] trees = [.. strained.Select(limit => SamplersOf(limit.Node)!).Distinct()];
        if (!_pause.IsOver(startedAt, isUrgent) || !collector.TryCollectAndRead(trees))
            return;

        long alive = SumOf(Read(rejectedBytes: 0));
        bool hasHelped = measuredBytes - alive > worthwhile;
        _aliveBytes = hasHelped ? alive : Math.Max(_aliveBytes, alive);
        if (hasHelped)
            _pause.End();
        else
            _pause.Begin(startedAt, collector.Clock());
    }

    private List<MeasuredLimit> Read(long rejectedBytes)
    {
        Dictionary<Quota, long> underQuotas = [];
        long underBudget = 0;
        foreach (MemoryTrace node in Samplers().SelectMany(samplers => samplers.Nodes))
        {
            if (node.Own.Claims!.ReadLimitedMeasuredBytes() is not (> 0 and long bytes))
                continue;

            foreach (Quota quota in node.Own.Quotas)
                underQuotas[quota] = Saturating.Add(underQuotas.GetValueOrDefault(quota), bytes);
            if (_budget?.Trace.Contains(node) == true)
                underBudget = Saturating.Add(underBudget, bytes);
        }

        List<MeasuredLimit> limits = [.. underQuotas.Select(pair => OfQuota(pair.Key, pair.Value, rejectedBytes))];
        if (underBudget > 0)
            limits.Add(OfBudget(_budget!, underBudget, rejectedBytes));
        limits.RemoveAll(limit => limit.Usage.LimitBytes == long.MaxValue);
        return limits;
    }

    private static TreeSamplers? SamplersOf(MemoryTrace? node) => node?.EnsureTree().Samplers;

    private IEnumerable<TreeSamplers> Samplers() =>
        caches
            .Trees()
            .Select(tree => tree.Samplers)
            .Union([SamplersOf(_budget?.Trace), SamplersOf(options.Trace)])
            .OfType<TreeSamplers>();

    private MeasuredLimit OfQuota(Quota quota, long measuredBytes, long rejectedBytes) =>
        new(
            quota.Node,
            new MemoryUsage(quota.Counter.ReadUsedBytes(), quota.LimitBytes ?? long.MaxValue),
            measuredBytes,
            Math.Max(quota.Progress.ReadNeededBytes(), quota.Node == options.Trace ? rejectedBytes : 0)
        );

    private MeasuredLimit OfBudget(TraceMemoryUsage budget, long measuredBytes, long rejectedBytes)
    {
        MemoryUsage usage = budget.Read();
        return new(
            budget.Trace,
            new(usage.UsedBytes, options.LimitBytes ?? usage.LimitBytes),
            measuredBytes,
            rejectedBytes
        );
    }
}
