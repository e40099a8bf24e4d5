using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting;

/// <summary>Measures entries, sets them in the real cache and charges them. Thread-safe.</summary>
internal sealed class EntryWriter(
    TracedMemoryCache cache,
    IEntryAccess access,
    EntrySizer sizer,
    EntryCharger charger,
    Func<object, object?, long?>? sizeOf
)
{
    // It stays empty. The real cache would make no entry after its disposal.
    private static readonly MemoryCache s_unusedCache = new(new MemoryCacheOptions());

    public IEntryAccess Access => access;

    /// <summary>Sets an entry. One without room is removed at once, so the old value is gone and its callbacks run.</summary>
    public void Commit(PendingEntry pending, ICacheEntry entry)
    {
        long? declaredBytes = DeclaredBytesOf(entry.Key, pending.Value);
        charger.CatchUp(writes: 1);
        cache.Ledger.BeginWrite();
        try
        {
            bool isDone = PlanOverwrite(pending, entry) is { } plan && TryOverwrite(pending, plan, declaredBytes);
            if (!isDone)
                Insert(pending, entry, declaredBytes);
        }
        finally
        {
            cache.Ledger.EndWrite();
        }
    }

    /// <summary>The committed entry. If that has the value of a later write by now, one that is not in the cache.</summary>
    public ICacheEntry EntryForLateChange(ICacheEntry entry, TracedEntry traced, int generation)
    {
        cache.Ledger.Seal(traced);
        return traced.Generation == generation ? entry : s_unusedCache.CreateEntry(entry.Key);
    }

    private Overwrite? PlanOverwrite(PendingEntry pending, ICacheEntry entry) =>
        !pending.HasSubscriptions && access.FindRecord(entry.Key) is { IsReusable: true } traced
            ? Overwrite.Plan(entry, traced, cache.Now)
            : null;

    private bool TryOverwrite(PendingEntry pending, in Overwrite plan, long? declaredBytes)
    {
        if (!cache.Ledger.TryReopen(plan.Traced))
            return false;

        bool isDone = false;
        try
        {
            long oldDeadline = access.DeadlineOf(plan.Target);
            if (oldDeadline <= plan.Now)
                return false;

            Measurement measurement = Prepare(pending, plan.Target, plan.Traced, declaredBytes);
            plan.Apply(pending.Value);

            // A reader that has seen the old deadline pass will remove the entry.
            if (oldDeadline != Deadlines.Never && oldDeadline <= cache.Now)
                return false;

            charger.ChargeNew(plan.Traced, measurement);
            isDone = true;
            return true;
        }
        finally
        {
            if (!isDone)
                charger.Drop(plan.Traced, EvictionReason.Removed);
        }
    }

    private void Insert(PendingEntry pending, ICacheEntry entry, long? declaredBytes)
    {
        TracedEntry traced = access.Watch(entry);
        if (pending.HasSubscriptions)
            traced.Seal();
        try
        {
            Measurement measurement = Prepare(pending, entry, traced, declaredBytes);
            object? storage = access.Storage;
            entry.Value = pending.Value;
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
    }

    private Measurement Prepare(PendingEntry pending, ICacheEntry entry, TracedEntry traced, long? declaredBytes)
    {
        pending.Bind(entry, traced);
        Measurement measurement = sizer.Measure(traced, entry, pending.Value, declaredBytes);

        // The others come first, or this write would evict for bytes that are already paid.
        if (measurement.Overcharged is { } overcharged)
            charger.Correct(overcharged, atOnce: true);
        return measurement;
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
