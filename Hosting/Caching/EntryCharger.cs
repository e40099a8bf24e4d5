using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging;

namespace MemTrace.Hosting;

/// <summary>Measures and charges stored entries, and keeps their charges up to date. Thread-safe.</summary>
/// <remarks>
/// Writes make short walks. The long ones run on the timer, or on the thread pool if they are urgent. A value is charged far
/// too little while its urgent walk waits, so that backlog is bounded. No writer makes the long walk of another key.
/// </remarks>
internal sealed class EntryCharger(
    MemoryTrace trace,
    MemoryCacheLedger ledger,
    EntryStore store,
    EntrySizer sizer,
    TypeShapeCache shapes,
    ILogger logger
)
{
    // More than a watched entry needs, so that the queue shrinks while every write adds to it.
    private const int RemeasuresPerWrite = 8;

    // Once it has spent these steps on other entries, a write or a tick of the timer begins no further walk.
    private const int StepsPerWrite = 4096;
    private const int StepsPerTick = 250_000;

    // A cache without writes must count its late results too.
    private const int WritesPerTick = 4096;

    // If so many urgent walks wait, a writer makes that of its own value.
    private const int MaxBacklogForNewValue = 1;

    // So many changed values may wait, however low the limit is.
    private const int MinBacklogForChangedValue = 4;

    // A smaller error is not worth a second walk.
    private const int CostToErrorRatio = 16;

    // To walk a larger value again and again would take too much processor time.
    private const int MaxBytesToWatch = 4 << 20;

    // The factors by which the pause of a watched entry grows.
    private const int BackoffAfterDrift = 2;
    private const int BackoffWithoutDrift = 8;

    private readonly RemeasureQueue _shortWalks = new(shapes);
    private readonly RemeasureQueue _longWalks = new(shapes);
    private readonly UrgentWalks _urgentWalks = new();

    // What a waiting value is taken to cost: at first a tree of about 100,000 objects, and then the last long walk's result.
    private long _presumedBytes = 4 << 20;

    public ReadValues ReadValues { get; } = new(shapes);

    /// <summary>Charges a value that has just entered the cache, or drops its entry.</summary>
    public void ChargeNew(TracedEntry traced, in Declaration declaration)
    {
        if (traced.Entry is not { } entry)
            return;

        EntryMeasurement measurement = sizer.Measure(traced, entry, declaration, WalkBudget.Short);
        Correct(measurement.Overcharged, StepsPerWrite);
        Charge(traced, declaration.Value, measurement);
        if (measurement.Sampler is { } sampler && measurement.Cost.Bytes <= MaxBytesToWatch && sampler.ChooseNext())
            _shortWalks.Add(new(traced, Sampler: sampler));
        if (measurement.Confidence == Confidence.Doubtful && !TryPlanUrgentWalk(traced, MaxBacklogForNewValue))
            RunUrgentWalk(traced, StepsPerWrite);
    }

    /// <summary>Measures entries again whose cost may have changed, with the effort that is due for so many writes.</summary>
    public void CatchUp(int writes)
    {
        if (!_shortWalks.Advance(writes))
            return;

        (int walks, int steps) = (writes * RemeasuresPerWrite, Math.Min(writes * StepsPerWrite, StepsPerTick));
        while (walks-- > 0 && steps > 0 && _shortWalks.TakeReady() is { } item)
        {
            (int spent, bool hasDrifted) = Remeasure(item.Traced, WalkBudget.Short, awaitsResult: item.Sampler is null);
            steps -= spent;
            if (item.Sampler is null)
                continue;

            if (hasDrifted)
                item.Sampler.NoteDrift();
            _shortWalks.Add(item with { Pause = item.Pause * (hasDrifted ? BackoffAfterDrift : BackoffWithoutDrift) });
        }
    }

    public void CatchUpOnTimer()
    {
        CatchUp(WritesPerTick);
        ReadValues.Tick(traced =>
            Remeasure(traced, traced.HadLongWalk ? WalkBudget.Long() : WalkBudget.Short, awaitsResult: false).Steps
        );
        _longWalks.Advance(WritesPerTick);
        for (int steps = StepsPerTick; steps > 0 && _longWalks.TakeReady() is { } item; )
        {
            item.Traced.AwaitsLongWalk = false;
            steps -= Remeasure(item.Traced, WalkBudget.Long(), StepsPerTick).Steps;
        }
    }

    public void Drop(TracedEntry traced, EvictionReason reason)
    {
        if (traced.Entry is not { } entry)
            return;

        ledger.Release(traced);
        store.Remove(new Victim(traced, entry, reason));
    }

    // Lowers the charges of entries whose objects have turned out to be shared, so that nothing is evicted for bytes that
    // are already paid. What the steps do not cover is left to the queue.
    private void Correct(Dictionary<TracedEntry, long>? overcharged, int steps)
    {
        if (overcharged is null)
            return;

        foreach ((TracedEntry other, long bytes) in overcharged)
        {
            if (other.Entry is null || bytes < other.Cost.Bytes / CostToErrorRatio)
                continue;

            if (steps > 0 && other.IsCharged)
                steps -= Remeasure(other, WalkBudget.Short).Steps;
            else
                _shortWalks.Add(new(other));
        }
    }

    private (int Steps, bool HasDrifted) Remeasure(
        TracedEntry traced,
        WalkBudget budget,
        int stepsForOthers = 0,
        bool awaitsResult = true
    )
    {
        EntryCost before = traced.Cost;
        if (before.Bytes == 0 || traced.Entry is not { } entry)
            return default;

        Declaration declaration = sizer.DeclareAgain(entry);
        EntryMeasurement measurement = sizer.Measure(traced, entry, declaration, budget);
        if (budget.IsLong)
            (traced.HadLongWalk, _presumedBytes) = (true, measurement.Cost.ExclusiveBytes);
        Correct(measurement.Overcharged, stepsForOthers);
        if (traced.HadLongWalk && measurement.Confidence != Confidence.Final)
        {
            PlanLongWalk(traced);
            return (measurement.Steps, false);
        }

        long drift = Math.Max(
            before.Bytes - measurement.Cost.Bytes,
            measurement.Cost.ExclusiveBytes - before.ExclusiveBytes
        );
        Charge(traced, declaration.Value, awaitsResult ? measurement : measurement with { Unfinished = null });
        if (measurement.Confidence == Confidence.Doubtful && !TryPlanUrgentWalk(traced, MaxBacklogForChanged(traced)))
            Drop(traced, EvictionReason.Capacity);
        return (measurement.Steps, drift > before.ExclusiveBytes / CostToErrorRatio);
    }

    private void Charge(TracedEntry traced, object? value, in EntryMeasurement measurement)
    {
        if (!ledger.TryCharge(traced, value, measurement.Cost))
            Drop(traced, EvictionReason.Capacity);
        else if (measurement.Unfinished is { } unfinished)
            _shortWalks.Add(new(traced, Unfinished: new WeakReference(unfinished)));
        if (measurement.Confidence == Confidence.Sampled)
            PlanLongWalk(traced);
    }

    // A late result has no writer to hold up. If the values that wait would fill the limit, the cache has no room for it.
    private long MaxBacklogForChanged(TracedEntry traced) =>
        traced.IsPinned
            ? long.MaxValue
            : Math.Max(MinBacklogForChangedValue, trace.LowestLimit() / Math.Max(1, _presumedBytes));

    private bool TryPlanUrgentWalk(TracedEntry traced, long maxBacklog) =>
        _urgentWalks.TryAdd(traced, maxBacklog, next => RunUrgentWalk(next, StepsPerTick));

    private void PlanLongWalk(TracedEntry traced)
    {
        if (traced.AwaitsLongWalk)
            return;

        traced.AwaitsLongWalk = true;
        _longWalks.Add(new(traced));
    }

    private void RunUrgentWalk(TracedEntry traced, int stepsForOthers)
    {
        try
        {
            Remeasure(traced, WalkBudget.Long(), stepsForOthers);
        }
        catch (Exception exception)
        {
            logger.CheckFailed(exception);
        }
    }
}
