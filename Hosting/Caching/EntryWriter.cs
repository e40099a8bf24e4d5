using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Measures entries, sets them in the real cache and charges them. Thread-safe.</summary>
internal sealed class EntryWriter(
    MemoryCacheLedger ledger,
    IEntryAccess access,
    EntrySizer sizer,
    EntryCharger charger,
    Func<object, object?, long?>? sizeOf
)
{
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
        charger.CatchUp(writes: 1);

        traced.Priority = entry.Priority;
        access.Watch(entry, traced);
        ledger.BeginWrite();
        try
        {
            Measurement measurement = sizer.Measure(traced, entry, value, declaredBytes);

            // The others come first, or this write would evict for bytes that are already paid.
            if (measurement.Overcharged is { } overcharged)
                charger.Correct(overcharged, atOnce: true);

            object? storage = access.Storage;
            entry.Value = value;
            entry.Dispose();

            // Clear may have missed the entry, which would then stay charged. So the write counts as the earlier call.
            if (access.Storage != storage)
                charger.Drop(traced, EvictionReason.Removed);
            else
                charger.ChargeNew(traced, measurement);
        }
        catch
        {
            charger.Drop(traced, EvictionReason.Removed);
            throw;
        }
        finally
        {
            ledger.EndWrite();
        }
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
}
