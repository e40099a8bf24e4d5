using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Measures and charges stored entries, and keeps their charges up to date. Thread-safe.</summary>
/// <remarks>A write measures its whole value. Later writes and the timer measure late results, and values that grow.</remarks>
internal sealed class EntryCharger(MemoryCacheLedger ledger, EntryStore store, EntrySizer sizer, TypeShapeCache shapes)
{
    // More than a watched entry needs, so that the queue shrinks while every write adds to it.
    private const int RemeasuresPerWrite = 8;

    // Once it has spent these steps on other entries, a write or a tick of the timer begins no further walk.
    private const int StepsPerWrite = 4096;
    private const int StepsPerTick = 250_000;

    // A cache without writes must count its late results too.
    private const int WritesPerTick = 4096;

    // A smaller error is not worth a second walk.
    private const int CostToErrorRatio = 16;

    // To walk a larger value again and again would take too much processor time.
    private const int MaxStepsToWatch = 16_384;

    // The factors by which the pause of a watched entry grows.
    private const int BackoffAfterDrift = 2;
    private const int BackoffWithoutDrift = 8;

    private readonly RemeasureQueue _remeasures = new(shapes);

    // A result can be large. So only the timer measures these, and the writes that add to them.
    private readonly RemeasureQueue _lateResults = new(shapes);

    public ReadValues ReadValues { get; } = new(shapes);

    /// <summary>Charges a value that has just entered the cache, or drops its entry.</summary>
    public void ChargeNew(TracedEntry traced, in Declaration declaration)
    {
        if (traced.Entry is not { } entry)
            return;

        CatchUp(_remeasures, writes: 1);
        EntryMeasurement measurement = sizer.Measure(traced, entry, declaration);
        if (measurement.Unfinished is not null)
            CatchUp(_lateResults, writes: 1);
        Correct(measurement.Overcharged, StepsPerWrite);
        Charge(traced, declaration.Value, measurement);
        bool isCheapToWatch = measurement.Steps <= MaxStepsToWatch && measurement.Unfinished != declaration.Value;
        if (isCheapToWatch && measurement.Sampler is { } sampler && sampler.ChooseNext())
            _remeasures.Add(new(traced, Sampler: sampler));
    }

    public void CatchUpOnTimer()
    {
        CatchUp(_lateResults, WritesPerTick);
        CatchUp(_remeasures, WritesPerTick);
        ReadValues.Tick(traced => Remeasure(traced, awaitsResult: false).Steps);
    }

    public void Drop(TracedEntry traced, EvictionReason reason)
    {
        if (traced.Entry is not { } entry)
            return;

        ledger.Release(traced);
        store.Remove(new Victim(traced, entry, reason));
    }

    // Measures entries again whose cost may have changed, with the effort that is due for so many writes.
    private void CatchUp(RemeasureQueue queue, int writes)
    {
        if (!queue.Advance(writes))
            return;

        (int walks, long steps) = (writes * RemeasuresPerWrite, Math.Min(writes * StepsPerWrite, StepsPerTick));
        while (walks-- > 0 && steps > 0 && queue.TakeReady() is { } item)
        {
            (long spent, bool hasDrifted) = Remeasure(item.Traced, awaitsResult: item.Sampler is null);
            steps -= spent;
            if (hasDrifted)
                item.Sampler?.NoteDrift();
            if (item.Sampler is not null && spent <= MaxStepsToWatch)
                queue.Add(item with { Pause = item.Pause * (hasDrifted ? BackoffAfterDrift : BackoffWithoutDrift) });
        }
    }

    // Lowers the charges of entries whose objects have turned out to be shared, so that nothing is evicted for bytes that
    // are already paid. What the steps do not cover is left to the queue.
    private void Correct(Dictionary<TracedEntry, long>? overcharged, long steps)
    {
        if (overcharged is null)
            return;

        foreach ((TracedEntry other, long bytes) in overcharged)
        {
            if (other.Entry is null || bytes < other.Cost.Bytes / CostToErrorRatio)
                continue;

            if (steps > 0 && other.IsCharged)
                steps -= Remeasure(other, awaitsResult: true).Steps;
            else
                _remeasures.Add(new(other));
        }
    }

    private (long Steps, bool HasDrifted) Remeasure(TracedEntry traced, bool awaitsResult)
    {
        EntryCost before = traced.Cost;
        if (before.Bytes == 0 || traced.Entry is not { } entry)
            return default;

        Declaration declaration = sizer.DeclareAgain(entry);
        EntryMeasurement measurement = sizer.Measure(traced, entry, declaration);
        Correct(measurement.Overcharged, steps: 0);
        long drift = Math.Max(
            before.Bytes - measurement.Cost.Bytes,
            measurement.Cost.ExclusiveBytes - before.ExclusiveBytes
        );
        Charge(traced, declaration.Value, awaitsResult ? measurement : measurement with { Unfinished = null });
        return (measurement.Steps, drift > before.ExclusiveBytes / CostToErrorRatio);
    }

    private void Charge(TracedEntry traced, object? value, in EntryMeasurement measurement)
    {
        if (!ledger.TryCharge(traced, value, measurement.Cost))
            Drop(traced, EvictionReason.Capacity);
        else if (measurement.Unfinished is { } unfinished)
            _lateResults.Add(new(traced, Unfinished: new WeakReference(unfinished)));
        else if (measurement.HasRunOutOfMemory)
            _lateResults.Add(new(traced, Pause: 2 * WritesPerTick));
    }
}
