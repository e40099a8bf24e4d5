namespace MemTrace;

/// <summary>The process, a control group or a user's source. While it cannot be read, the last reading stands, or a usage of zero.</summary>
internal sealed class SourceLimit(IMemoryUsageSource source, long? optionBytes, IHeap heap)
    : Limit(KindOf(source), heap)
{
    // The kernel ends a process at the limit, and native memory can grow between two readings.
    private const double ContainerCeilingShare = 0.95;
    private const double ContainerStopShare = 0.97;

    private volatile Result _last = new(new MemoryUsage(0), Failure: null);

    public override Exception? Failure => _last.Failure;

    public override bool ShowsEvictedBytes => !source.ShowsFreedBytesAtOnce;

    public override bool IsEnforced => Kind == MemoryMeasureKind.Container && optionBytes is null;

    protected override bool RestsOnACount => Kind == MemoryMeasureKind.Custom;

    public override IEnumerable<CollectionKind> ChooseCollections(Demand demand, bool isAfterEviction)
    {
        if (!ShowsEvictedBytes)
            yield break;

        yield return CollectionKind.Background;
        if (Kind != MemoryMeasureKind.Custom && IsWorthDecommitting(demand))
            yield return CollectionKind.Decommitting;
    }

    protected override Usage ReadUsage()
    {
        MemoryUsage usage = ReadOrRepeat();
        return Kind == MemoryMeasureKind.Container
            ? Usage.UnderEnforced(usage, ContainerCeilingShare, optionBytes)
            : new Usage(Math.Max(0, usage.UsedBytes), optionBytes ?? usage.LimitBytes)
            {
                HasGarbage = ShowsEvictedBytes,
            };
    }

    protected override bool IsAboutToEndTheProcess(Usage usage) =>
        usage.UsedBytes > Usage.ShareOf(usage.LimitBytes, ContainerStopShare);

    private static MemoryMeasureKind KindOf(IMemoryUsageSource source) =>
        source switch
        {
            ProcessMemoryUsage => MemoryMeasureKind.Process,
            CgroupMemoryUsage => MemoryMeasureKind.Container,
            _ => MemoryMeasureKind.Custom,
        };

    // The operating system counts freed memory until the collector returns it, which only a blocking collection does at once.
    private bool IsWorthDecommitting(Demand demand)
    {
        (Usage usage, HeapFigures heap) = (Read(), Heap.Read());
        long free = heap.CommittedBytes - heap.Bytes;
        return demand.Bytes > usage.SpareBytes ? free > 0 : free > usage.MarginBytes && !Heap.PrefersLowLatency;
    }

    private MemoryUsage ReadOrRepeat()
    {
        Result result;
        try
        {
            result = new(source is CgroupMemoryUsage group ? group.ReadUnreclaimable() : source.Read(), Failure: null);
        }
        catch (Exception exception)
        {
            result = _last with { Failure = exception };
        }

        _last = result;
        return result.Usage;
    }

    private sealed record Result(MemoryUsage Usage, Exception? Failure);
}
