namespace MemTrace;

/// <summary>
/// The accounts of one cache's copies that are not released, oldest first. The counts may be read from any thread. A
/// mutable struct: keep it in a field.
/// </summary>
internal struct OutstandingCopies
{
    private CopyAccount? _oldest;
    private CopyAccount? _newest;
    private volatile int _unreported;
    private volatile int _unreleased;

    public readonly int Unreported => _unreported;

    public readonly int Unreleased => _unreleased;

    public void Add(CopyAccount account)
    {
        account.TakenAt = Environment.TickCount64;
        account.Previous = _newest;
        if (_newest is null)
            _oldest = account;
        else
            _newest.Next = account;
        _newest = account;
        _unreported++;
    }

    public void MarkReported(CopyAccount account, CachedEntries copy, PartCharges charges)
    {
        (account.Copy, account.Charges) = (copy, charges);
        _unreleased++;
        _unreported--;
    }

    public void Remove(CopyAccount account)
    {
        if (account.Charges is null)
            _unreported--;
        else
            _unreleased--;

        if (account.Previous is null)
            _oldest = account.Next;
        else
            account.Previous.Next = account.Next;
        if (account.Next is null)
            _newest = account.Previous;
        else
            account.Next.Previous = account.Previous;

        (account.Previous, account.Next, account.Copy, account.Charges) = (null, null, null, null);
        account.Origin = default;
    }

    /// <summary>All copies that are old enough, or only those that are charged to <paramref name="chargedTo"/>.</summary>
    public readonly OutstandingCopy[] Describe(IReadOnlySet<PartCharges>? chargedTo, TimeSpan minimumAge)
    {
        long latest = Environment.TickCount64 - (long)minimumAge.TotalMilliseconds;
        List<OutstandingCopy> copies = [];
        for (CopyAccount? account = _oldest; account is not null && account.TakenAt <= latest; account = account.Next)
        {
            if (chargedTo is null || (account.Charges is { } charges && chargedTo.Contains(charges)))
                copies.Add(account.Describe());
        }

        return [.. copies];
    }
}
