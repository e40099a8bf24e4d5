namespace MemTrace.Hosting;

/// <summary>Finds out when the live heap reaches a new high. Not thread-safe.</summary>
/// <remarks>A young collection can show that it has not. Only a full one shows that it has, because old objects die too.</remarks>
internal sealed class LiveHeapProbe
{
    private const int StepsInLimit = 1024;

    // Pools and first calls take some memory once.
    private const int FreeSteps = 16;

    private const int MaxStepsBetweenProbes = 16;
    private const int StepsBetweenProbesAtMark = 4;
    private const int PauseToWorkRatio = 4;

    private readonly Collector _collector;
    private long _lowestBytes;
    private long _highestBytes;

    // The heap cannot grow by more than the process allocates, so that paces the probes.
    private long _allocatedAtProbe;
    private long _stepsBetweenProbes = 1;
    private long _nextFullCollectionAt = long.MinValue;

    public LiveHeapProbe(Collector collector)
    {
        _collector = collector;
        StepBytes = Math.Max(1, Heap.Read().LimitBytes / StepsInLimit);
        (_lowestBytes, _allocatedAtProbe) = (ReadLiveBytes(), Heap.AllocatedBytes);
    }

    /// <summary>Less growth than this is noise.</summary>
    public long StepBytes { get; }

    /// <summary>Whether the heap may have a new high, and the full collection that would tell is not due yet.</summary>
    public bool AwaitsFullCollection { get; private set; }

    private IHeap Heap => _collector.Heap;

    private long MarkBytes => Math.Max(_highestBytes, _lowestBytes + FreeSteps * StepBytes);

    /// <summary>Makes the next probe come after one step.</summary>
    public void Hurry() => _stepsBetweenProbes = 1;

    /// <summary>Collects, if that is due.</summary>
    /// <returns>The growth beyond the last high, zero if the heap is below that, or null if it cannot tell yet.</returns>
    public long? Probe()
    {
        bool mayCollectFully = _collector.Clock() >= _nextFullCollectionAt;
        bool hasAllocatedEnough = Heap.AllocatedBytes - _allocatedAtProbe > _stepsBetweenProbes * StepBytes;
        if (!hasAllocatedEnough && !(AwaitsFullCollection && mayCollectFully))
            return null;

        _collector.TryCollect(CollectionKind.Generation1);
        (_allocatedAtProbe, AwaitsFullCollection) = (Heap.AllocatedBytes, false);
        long liveBytes = ReadLiveBytes();
        if (liveBytes - MarkBytes > StepBytes && Heap.LastFullCollection != Heap.Collections)
        {
            bool isUrgent = liveBytes - MarkBytes > MaxStepsBetweenProbes * StepBytes;
            AwaitsFullCollection = !mayCollectFully && !isUrgent;
            if (AwaitsFullCollection || !TryCollectFully())
                return null;

            liveBytes = ReadLiveBytes();
        }

        return Compare(liveBytes);
    }

    private long? Compare(long liveBytes)
    {
        _lowestBytes = Math.Min(_lowestBytes, liveBytes);
        long growth = liveBytes - MarkBytes;
        if (growth > StepBytes)
        {
            (_highestBytes, _stepsBetweenProbes) = (liveBytes, 1);
            return growth;
        }

        long maxSteps = Math.Clamp(-growth / StepBytes, StepsBetweenProbesAtMark, MaxStepsBetweenProbes);
        _stepsBetweenProbes = Math.Min(maxSteps, 2 * _stepsBetweenProbes);
        return growth <= 0 ? 0 : null;
    }

    private bool TryCollectFully()
    {
        long startedAt = _collector.Clock();
        bool hasCollected = _collector.TryCollect(CollectionKind.Blocking);
        long now = _collector.Clock();
        _nextFullCollectionAt = now + PauseToWorkRatio * (now - startedAt);
        return hasCollected;
    }

    // What readings of the holders keep is no endpoint's fault.
    private long ReadLiveBytes() => Heap.Read().LeftBytes - Heap.DescriptionBytes - Heap.ReadingBytes;
}
