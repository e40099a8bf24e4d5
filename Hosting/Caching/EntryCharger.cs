using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Charges measured entries, and keeps their charges up to date. Thread-safe.</summary>
internal sealed class EntryCharger(
    MemoryCacheLedger ledger,
    IEntryAccess access,
    EntrySizer sizer,
    RemeasureQueue remeasures
)
{
    // More than a watched entry needs, so that the queue shrinks while every write adds to it.
    private const int RemeasuresPerWrite = 8;

    // A smaller error is not worth a second walk.
    private const int CostToErrorRatio = 16;

    // The walk of a larger value would hold up the write of another key for too long.
    private const int MaxBytesToWatch = 4 << 20;

    // The factors by which the pause of a watched entry grows.
    private const int BackoffAfterDrift = 2;
    private const int BackoffWithoutDrift = 8;

    /// <summary>Charges an entry that has just entered the cache, or drops it. Called between the begin and end of a write.</summary>
    public void ChargeNew(TracedEntry traced, in Measurement measurement)
    {
        Charge(traced, measurement);
        if (measurement.Sampler is { } sampler && measurement.Cost.Bytes <= MaxBytesToWatch && sampler.ChooseNext())
            remeasures.Add(new(traced, Sampler: sampler));
    }

    /// <summary>Measures entries again whose cost may have changed, with the effort that is due for so many writes.</summary>
    public void CatchUp(int writes)
    {
        if (!remeasures.Advance(writes))
            return;

        for (int left = writes * RemeasuresPerWrite; left > 0 && remeasures.TakeReady() is { } item; left--)
        {
            bool hasDrifted = Remeasure(item.Traced, awaitsResult: item.Sampler is null);
            if (item.Sampler is null)
                continue;

            if (hasDrifted)
                item.Sampler.NoteDrift();
            remeasures.Add(item with { Pause = item.Pause * (hasDrifted ? BackoffAfterDrift : BackoffWithoutDrift) });
        }
    }

    /// <summary>Lowers the charges of entries whose objects have turned out to be shared.</summary>
    /// <remarks>A correction leaves further ones to the queue, which bounds the work of one call.</remarks>
    public void Correct(Dictionary<TracedEntry, long> overcharged, bool atOnce)
    {
        foreach ((TracedEntry other, long bytes) in overcharged)
        {
            if (other.Entry is null || bytes < other.Cost.Bytes / CostToErrorRatio)
                continue;

            if (atOnce && other.IsCharged)
                Remeasure(other, awaitsResult: true);
            else
                remeasures.Add(new(other));
        }
    }

    public void Drop(TracedEntry traced, EvictionReason reason)
    {
        if (traced.Entry is not { } entry)
            return;

        ledger.Release(traced);
        access.Remove(entry, reason);
    }

    // Returns whether the cost has changed by more than a small error.
    private bool Remeasure(TracedEntry traced, bool awaitsResult)
    {
        ledger.Seal(traced);
        EntryCost before = traced.Cost;
        if (before is { Bytes: 0 } or { Source: SizeSource.Declared } || traced.Entry is not { } entry)
            return false;

        Measurement measurement = sizer.Measure(traced, entry, entry.Value, declaredBytes: null);
        long drift = Math.Max(
            before.Bytes - measurement.Cost.Bytes,
            measurement.Cost.ExclusiveBytes - before.ExclusiveBytes
        );
        if (measurement.Overcharged is { } overcharged)
            Correct(overcharged, atOnce: false);
        ledger.BeginWrite();
        try
        {
            Charge(traced, awaitsResult ? measurement : measurement with { Unfinished = null });
        }
        finally
        {
            ledger.EndWrite();
        }

        return drift > before.ExclusiveBytes / CostToErrorRatio;
    }

    private void Charge(TracedEntry traced, in Measurement measurement)
    {
        if (!ledger.TryCharge(traced, measurement.Cost))
            Drop(traced, EvictionReason.Capacity);
        else if (measurement.Unfinished is { } unfinished)
            remeasures.Add(new(traced, Unfinished: new WeakReference(unfinished)));
    }
}
