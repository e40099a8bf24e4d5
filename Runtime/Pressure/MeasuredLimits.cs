namespace MemTrace;

/// <summary>Finds the limits that measured bytes count toward, in the trees that a <see cref="MemoryPressure"/> knows.</summary>
internal sealed class MeasuredLimits(IMemoryUsageSource source, MemoryPressureOptions options, RegisteredCaches caches)
{
    private readonly TraceMemoryUsage? _budget = source as TraceMemoryUsage;

    /// <summary>Whether one of the trees has had a registration. It allocates nothing.</summary>
    public bool MayExist =>
        SamplersOf(_budget?.Trace) is not null
        || SamplersOf(options.Trace) is not null
        || Array.Exists(caches.Trees(), static tree => tree.Samplers is not null);

    /// <param name="rejectedBytes">The largest size that <see cref="MemoryPressure.MustReject"/> has turned away since the last check.</param>
    public List<MeasuredLimit> Read(long rejectedBytes)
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
