namespace MemTrace.Hosting;

/// <summary>The sum of the costs of entries, with each shared object once. It never allocates. Not thread-safe.</summary>
/// <param name="isOfPinned">Whether it sums only the pinned entries, which have their own count in each shared object.</param>
internal sealed class CostTotals(bool isOfPinned)
{
    public long Bytes { get; private set; }

    public long EstimatedBytes { get; private set; }

    public long Entries { get; private set; }

    public long UnsizedEntries { get; private set; }

    public void Add(in EntryCost cost) => Change(cost, +1);

    public void Subtract(in EntryCost cost) => Change(cost, -1);

    private void Change(in EntryCost cost, int sign)
    {
        if (cost.Bytes == 0)
            return;

        Entries += sign;
        if (cost.Source == SizeSource.Incomplete)
            UnsizedEntries += sign;
        Count(sign * cost.Bytes, cost.Source);

        // Shared objects can form a chain of any length, so this does not recurse.
        SharedObject? work = ChangeHolders(cost.Shared, sign, work: null);
        while (work is { } shared)
        {
            Count(sign * shared.Cost.Bytes, shared.Cost.Source);
            work = ChangeHolders(shared.Cost.Shared, sign, shared.NextToCount);
            shared.NextToCount = null;
        }
    }

    // Pushes the objects that gain their first holder, or lose their last, on the work list.
    private SharedObject? ChangeHolders(ReadOnlySpan<SharedObject> objects, int sign, SharedObject? work)
    {
        foreach (SharedObject shared in objects)
        {
            int holders = isOfPinned ? shared.PinnedHolders += sign : shared.Holders += sign;
            if (holders == (sign > 0 ? 1 : 0))
                (shared.NextToCount, work) = (work, shared);
        }

        return work;
    }

    private void Count(long bytes, SizeSource source)
    {
        Bytes += bytes;
        if (source is SizeSource.Estimated or SizeSource.Incomplete)
            EstimatedBytes += bytes;
    }
}
