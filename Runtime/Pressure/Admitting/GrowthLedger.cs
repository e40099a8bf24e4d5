namespace MemTrace;

/// <summary>Charges all growth of the live heap to the accounts of a <see cref="Reserve"/>. Used under that one's lock.</summary>
/// <remarks>
/// No request keeps more than it has allocated. So growth is charged to the endpoints that have allocated enough to explain it,
/// and the rest to <see cref="Unexplained"/>. A wrong guess suspends the wrong endpoint, but some account pays for every byte.
/// </remarks>
/// <param name="limitBytes">The limit. The accounts together have a sixteenth of it.</param>
/// <param name="liveBytes">The live heap when the shortage began.</param>
internal sealed class GrowthLedger(long limitBytes, long liveBytes)
{
    // An endpoint that explains so much of a growth is suspected.
    private const int GrowthToBlameRatio = 8;

    // Suspects return one after another, so that the next growth tells them apart.
    private const int MillisecondsBetweenSuspects = 500;

    // Those with bytes since the last growth was paid for.
    private readonly HashSet<Borrower> _active = [];

    // The live heap that is paid for.
    private long _paidBytes = liveBytes;

    /// <summary>For the first request of an endpoint, whose size nobody knows.</summary>
    public ReserveAccount First { get; } = new(limitBytes / 128);

    /// <summary>For endpoints that have not yet shown that they keep nothing.</summary>
    public ReserveAccount Trial { get; } = new(limitBytes / 64);

    public ReserveAccount Trusted { get; } = new(limitBytes / 64);

    /// <summary>For growth outside of requests, such as the work that they leave to a queue.</summary>
    public ReserveAccount Unexplained { get; } = new(limitBytes / 128 * 3);

    /// <summary>Less growth than this is noise.</summary>
    public long StepBytes => limitBytes / 1024;

    public long LentBytes => First.LentBytes + Trial.LentBytes + Trusted.LentBytes;

    /// <summary>Endpoints without trust are judged early, so that one which keeps its bytes costs little.</summary>
    public bool Covers(Loan loan) =>
        loan.Account.Covers(loan.Bytes) && (loan.Account == Trusted || loan.Account.UnsettledBytes <= 2 * StepBytes);

    /// <summary>The growth that is not paid for, and that running requests do not explain.</summary>
    public long UnpaidBytes(long liveBytes) => liveBytes - _paidBytes - LentBytes;

    public void NoteRequest(Loan loan, RequestCost cost, long now)
    {
        (Borrower borrower, ReserveAccount account) = (loan.Borrower, loan.Account);

        // A collection during the request has seen its bytes before they were measured.
        long seen = Math.Min(cost.AllocatedBytes, Unexplained.KeptBytes - loan.UnexplainedBytes);
        if (seen > StepBytes)
        {
            Unexplained.KeptBytes -= seen;
            account.KeptBytes += seen;
            borrower.Suspect(now, delay: 0);
        }

        // Or a thousand endpoints would each get their chance to fail.
        if (cost.HasFailed)
            account.KeptBytes += account.CapacityBytes / 2;
        account.UnsettledBytes += cost.AllocatedBytes;
        borrower.NoteRequest(account, cost.AllocatedBytes);
        _active.Add(borrower);
    }

    /// <summary>Clears all requests that have ended, if a collection has found no growth.</summary>
    /// <param name="liveBytes">What it has left. Garbage may be among it.</param>
    public bool TryClear(long liveBytes)
    {
        long unpaid = UnpaidBytes(liveBytes);
        if (unpaid > StepBytes)
        {
            // They have kept no more than that, so the rest may be lent again.
            LimitUnsettled(unpaid);
            return false;
        }

        if (liveBytes < _paidBytes)
            Refund(_paidBytes - liveBytes);
        foreach (Borrower borrower in _active)
            borrower.Clear();
        LimitUnsettled(0);
        return true;
    }

    /// <summary>Pays for the growth that a full collection has found.</summary>
    public void Charge(long liveBytes, long now)
    {
        long growth = UnpaidBytes(liveBytes);
        (long rest, int suspects) = (growth, 0);
        foreach (Borrower borrower in _active.OrderBy(Credibility))
        {
            long share = Math.Min(rest, Math.Min(borrower.ClearedBytes, StepBytes) + borrower.UnsettledBytes);
            borrower.Payer!.KeptBytes += share;
            rest -= share;
            if (share >= growth / GrowthToBlameRatio)
                borrower.Suspect(now, delay: MillisecondsBetweenSuspects * suspects++);
            borrower.Settle();
        }

        Unexplained.KeptBytes += rest;
        _paidBytes += growth;
        _active.Clear();
        LimitUnsettled(0);
    }

    // Among equals, one that has allocated much more than the growth has mostly made garbage.
    private static (bool, int, long) Credibility(Borrower borrower) =>
        (borrower.IsTrusted, -borrower.Suspicions, borrower.ClearedBytes + borrower.UnsettledBytes);

    private void Refund(long bytes)
    {
        _paidBytes -= bytes;
        foreach (ReserveAccount account in (ReadOnlySpan<ReserveAccount>)[Unexplained, Trusted, Trial, First])
        {
            long refund = Math.Min(bytes, account.KeptBytes);
            account.KeptBytes -= refund;
            bytes -= refund;
        }
    }

    private void LimitUnsettled(long bytes)
    {
        foreach (ReserveAccount account in (ReadOnlySpan<ReserveAccount>)[First, Trial, Trusted])
            account.LimitUnsettled(bytes);
    }
}
