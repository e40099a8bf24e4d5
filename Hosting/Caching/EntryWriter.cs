using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Measures entries, sets them in the real cache and charges them. Thread-safe.</summary>
internal sealed class EntryWriter(
    MemoryCacheLedger ledger,
    IEntryAccess access,
    EntrySizer sizer,
    RemeasureQueue remeasures,
    Func<object, object?, long?>? sizeOf
)
{
    // More than one, so that the queue shrinks while every write adds to it.
    private const int RemeasuresPerWrite = 4;

    // A smaller error is not worth a second walk.
    private const int CostToOverchargeRatio = 16;

    public IEntryAccess Access => access;

    /// <summary>Wraps a new entry of the real cache, so that its disposal calls <see cref="Commit"/>.</summary>
    public PendingEntry Wrap(ICacheEntry entry)
    {
        TracedEntry traced = access.CreateRecord(entry);
        return new PendingEntry(entry, traced, this);
    }

    /// <summary>Sets an entry. One without room is removed at once, so the old value is gone and its callbacks run.</summary>
    public void Commit(ICacheEntry entry, TracedEntry traced, object? value)
    {
        long? declaredBytes = DeclaredBytesOf(entry.Key, value);
        CatchUp(writes: 1);

        traced.Priority = entry.Priority;
        access.Watch(entry, traced);
        ledger.BeginWrite();
        try
        {
            Measurement measurement = sizer.Measure(traced, entry, value, declaredBytes);
            Correct(measurement.Overcharged, atOnce: true);

            object? storage = access.Storage;
            entry.Value = value;
            entry.Dispose();

            // Clear may have missed the entry, which would then stay charged. So the write counts as the earlier call.
            if (access.Storage != storage)
                Drop(traced, EvictionReason.Removed);
            else
                Charge(traced, measurement);
        }
        catch
        {
            Drop(traced, EvictionReason.Removed);
            throw;
        }
        finally
        {
            ledger.EndWrite();
        }
    }

    /// <summary>Measures entries again whose cost has changed, with the effort that is due for so many writes.</summary>
    public void CatchUp(int writes)
    {
        if (remeasures.IsEmpty)
            return;

        remeasures.Advance(writes);
        for (int left = writes * RemeasuresPerWrite; left > 0 && remeasures.TakeReady() is { } traced; left--)
            Remeasure(traced);
    }

    private long? DeclaredBytesOf(object key, object? value)
    {
        long? bytes = sizeOf?.Invoke(key, value);
        if (bytes < 0)
        {
            throw new InvalidOperationException(
                $"TracedMemoryCacheOptions.SizeOf returned {bytes} for a value of type '{value?.GetType()}'. Return zero or more, or null."
            );
        }

        return bytes > EntrySizer.MaxBytes ? EntrySizer.MaxBytes : bytes;
    }

    // A write corrects the others first, or it would evict for bytes that are already paid. A correction leaves further
    // ones to the queue, which bounds the work of one call.
    private void Correct(Dictionary<TracedEntry, long>? overcharged, bool atOnce)
    {
        if (overcharged is null)
            return;

        foreach ((TracedEntry other, long bytes) in overcharged)
        {
            if (other.Entry is null || bytes < other.Cost.Bytes / CostToOverchargeRatio)
                continue;

            if (atOnce && other.IsCharged)
                Remeasure(other);
            else
                remeasures.Add(other, unfinished: null);
        }
    }

    private void Remeasure(TracedEntry traced)
    {
        if (traced.Cost.Source == SizeSource.Declared || traced.Entry is not { } entry)
            return;

        Measurement measurement = sizer.Measure(traced, entry, entry.Value, declaredBytes: null);
        Correct(measurement.Overcharged, atOnce: false);
        ledger.BeginWrite();
        try
        {
            Charge(traced, measurement);
        }
        finally
        {
            ledger.EndWrite();
        }
    }

    private void Charge(TracedEntry traced, in Measurement measurement)
    {
        if (!ledger.TryCharge(traced, measurement.Cost))
            Drop(traced, EvictionReason.Capacity);
        else if (measurement.Unfinished is { } unfinished)
            remeasures.Add(traced, unfinished);
    }

    private void Drop(TracedEntry traced, EvictionReason reason)
    {
        if (traced.Entry is not { } entry)
            return;

        ledger.Release(traced);
        access.Remove(entry, reason);
    }
}
