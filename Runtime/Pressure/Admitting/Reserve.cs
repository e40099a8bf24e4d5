using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Serves the endpoints that keep no memory during one <see cref="Shortage"/>. Thread-safe.</summary>
/// <remarks>
/// <para>
/// It lends a request what its endpoint has allocated before, from one of the accounts of a <see cref="GrowthLedger"/>.
/// A collection then shows whether those bytes were garbage. If not, the account pays for them, and a spent account lends nothing.
/// </para>
/// <para>
/// A request that lacks only its turn or such a collection can wait for it.
/// </para>
/// <para>
/// What it admits keeps at most a sixteenth of the limit, beside the last requests that were larger than expected.
/// It lends nothing beyond the stop line of a limit, which also bounds memory that no collection shows.
/// </para>
/// </remarks>
internal sealed class Reserve(Limit[] limits, Collector collector)
{
    /// <summary>A server's buffers and state for one more request, at least.</summary>
    public const long MinConcurrentBytes = 16_384;

    // The stop line is so far on the way from the ceiling to the limit. In 128 MiB, that leaves the collector 12 MB.
    private const double StopShare = 0.4;

    // First requests come one at a time, unless one takes long. Then the account covers only a few.
    private const int FirstRequestMilliseconds = 1000;
    private const int AccountToFirstRequestRatio = 8;

    // Full collections that find growth take at most a fifth of the time, and so do those that return free memory.
    private const int PauseToWorkRatio = 4;

    private readonly Lock _lock = new();
    private readonly ConditionalWeakTable<EndpointUsage, Borrower> _borrowers = [];
    private readonly IHeap _heap = collector.Heap;
    private readonly GrowthLedger _ledger = new(
        limits.Where(limit => limit.IsEnforced).Min(limit => limit.Read().LimitBytes),
        ReadLiveBytes(collector.Heap)
    );

    // The last collection that was judged, what the process had allocated by then, and the growth that it has left open.
    private long _collection = collector.Heap.Collections;
    private long _allocatedBytes = collector.Heap.AllocatedBytes;
    private long _unpaidBytes;

    private long _nextFullCollectionAt = long.MinValue;
    private long _nextDecommitAt = long.MinValue;
    private long _nextFirstRequestAt = long.MinValue;

    // The last collection that it has started to return free memory.
    private long _decommittingCollection = -1;

    public bool IsTrusted(EndpointUsage endpoint) =>
        _borrowers.TryGetValue(endpoint, out Borrower? borrower) && borrower.IsTrusted;

    /// <param name="endpoint">What the request calls.</param>
    /// <param name="inputBytes">The size of its body.</param>
    /// <returns>Null if it must be refused.</returns>
    public Loan? TryLend(EndpointUsage endpoint, long inputBytes)
    {
        try
        {
            lock (_lock)
                return TryLend(_borrowers.GetOrCreateValue(endpoint), endpoint, inputBytes);
        }
        catch (OutOfMemoryException)
        {
            return null;
        }
    }

    public bool MayBeLarge(EndpointUsage endpoint) =>
        !endpoint.IsKnown || endpoint.ExpectedBytes > _ledger.First.CapacityBytes;

    /// <summary>After the shortage, lets requests run one at a time, as first requests do. They need no bytes from it.</summary>
    /// <returns>Null if it is another request's turn.</returns>
    public Loan? TryGiveTurn(EndpointUsage endpoint)
    {
        try
        {
            lock (_lock)
            {
                return MayRiskFirstRequest(collector.Clock())
                    ? TryBegin(
                        new(this, _borrowers.GetOrCreateValue(endpoint), _ledger.First, Bytes: 0, UnexplainedBytes: 0)
                    )
                    : null;
            }
        }
        catch (OutOfMemoryException)
        {
            return null;
        }
    }

    /// <summary>Whether a request without a loan may get one after the running requests, a reading or a collection.</summary>
    public bool MayLendSoon(EndpointUsage endpoint, long inputBytes)
    {
        try
        {
            lock (_lock)
                return MayLendSoon(_borrowers.GetOrCreateValue(endpoint), endpoint, inputBytes);
        }
        catch (OutOfMemoryException)
        {
            return false;
        }
    }

    public void TakeBack(Loan loan, RequestCost cost)
    {
        using (_lock.EnterUninterrupted())
        {
            loan.Borrower.RunningRequests--;
            loan.Account.LentBytes -= loan.Bytes;
            if (loan.Account == _ledger.First)
                _nextFirstRequestAt = long.MinValue;

            // A collection from before its end cannot clear it.
            _collection = _heap.Collections;
            _ledger.NoteRequest(loan, cost, collector.Clock());
        }
    }

    private static long ReadLiveBytes(IHeap heap) => heap.Read().LeftBytes - heap.DescriptionBytes;

    private Loan? TryLend(Borrower borrower, EndpointUsage endpoint, long inputBytes)
    {
        JudgeNewCollection();
        Loan? loan = Offer(borrower, endpoint, inputBytes);
        if (loan is not null && (IsCollectionDue(borrower) || !IsCovered(loan)))
        {
            // A young collection is cheap, and enough to show that little has grown. Only a full one shows that something has.
            CollectYoung();
            if (borrower.AwaitsTrust || !IsCoveredWithEase(loan))
                CollectFully();

            // Those may have changed the endpoint's standing.
            loan = Offer(borrower, endpoint, inputBytes) is { } second && IsCovered(second) ? second : null;
        }

        return loan is null ? null : TryBegin(loan);
    }

    private Loan? TryBegin(Loan loan)
    {
        if (loan.Account == _ledger.First && !TryMakeRoomToCommit())
            return null;

        loan.Borrower.RunningRequests++;
        loan.Account.LentBytes += loan.Bytes;
        if (loan.Account == _ledger.First)
            _nextFirstRequestAt = collector.Clock() + FirstRequestMilliseconds;
        return loan;
    }

    private bool MayLendSoon(Borrower borrower, EndpointUsage endpoint, long inputBytes)
    {
        (ReserveAccount account, long bytes) = ChooseAccount(borrower, endpoint);
        bytes = Math.Max(bytes, inputBytes);
        bool mayBorrow = collector.Clock() >= borrower.ResumesAt && account.MayCoverAlone(bytes);
        bool awaitsFullCollection = _unpaidBytes > 0;
        return mayBorrow && (awaitsFullCollection || HasRoomWithoutGarbage(bytes));
    }

    private bool HasRoomWithoutGarbage(long bytes) =>
        _ledger.Unexplained.LeftBytes > 0 && IsBelowStopLines(bytes, static usage => usage.KeptBytes);

    // Null if no collection could get the request admitted.
    private Loan? Offer(Borrower borrower, EndpointUsage endpoint, long inputBytes)
    {
        (ReserveAccount account, long bytes) = ChooseAccount(borrower, endpoint);
        long concurrent = borrower.RunningRequests == 0 ? 0 : Math.Max(endpoint.PeakBytes, MinConcurrentBytes);
        bytes = Math.Max(Math.Max(bytes, concurrent), inputBytes);
        long now = collector.Clock();
        bool hasItsTurn =
            now >= borrower.ResumesAt
            && (borrower.IsTrusted || borrower.RunningRequests == 0)
            && (account != _ledger.First || MayRiskFirstRequest(now));
        return hasItsTurn && account.MayCover(bytes)
            ? new Loan(this, borrower, account, bytes, _ledger.Unexplained.KeptBytes)
            : null;
    }

    // A reading has counted on the room that such a request may take.
    private bool MayRiskFirstRequest(long now) => now >= _nextFirstRequestAt && !_heap.IsBeingRead;

    // A first request may allocate a large array.
    private bool TryMakeRoomToCommit()
    {
        if (!HeapLimit.LacksRoomToCommit(_heap) || _heap.Collections == _decommittingCollection)
            return true;
        if (!TryCollectPaced(CollectionKind.Decommitting, ref _nextDecommitAt))
            return false;

        _decommittingCollection = _heap.Collections;
        return true;
    }

    private (ReserveAccount Account, long Bytes) ChooseAccount(Borrower borrower, EndpointUsage endpoint)
    {
        long expected = endpoint.ExpectedBytes;

        // A first request also sets up what later ones use, so it can be far larger than they are.
        bool needsSecondTry =
            borrower.Requests == 1 && borrower.Payer == _ledger.First && !_ledger.Trial.MayCover(expected);
        if (!endpoint.IsKnown || needsSecondTry)
            return (_ledger.First, _ledger.First.CapacityBytes / AccountToFirstRequestRatio);
        return (borrower.IsTrusted ? _ledger.Trusted : _ledger.Trial, expected);
    }

    private bool IsCollectionDue(Borrower borrower) =>
        borrower.AwaitsTrust || _heap.AllocatedBytes - _allocatedBytes > _ledger.Trusted.CapacityBytes;

    private bool IsCovered(Loan loan)
    {
        // The tables of a reading are no growth. They are judged when it has ended.
        long unpaid = _heap.IsBeingRead ? 0 : _unpaidBytes;
        return _ledger.Covers(loan)
            && unpaid < _ledger.Unexplained.LeftBytes
            && IsBelowStopLines(loan.Bytes + _ledger.LentBytes, static usage => usage.UsedBytes);
    }

    private bool IsBelowStopLines(long bytes, Func<Usage, long> takenBytes)
    {
        foreach (Limit limit in limits)
        {
            if (limit.IsShort && limit.Read() is var usage && bytes > StopLineOf(usage) - takenBytes(usage))
                return false;
        }

        return true;
    }

    private static long StopLineOf(Usage usage) =>
        usage.CeilingBytes + (long)(StopShare * (usage.LimitBytes - usage.CeilingBytes));

    // Old garbage must not use up the account, or each request would need a young collection.
    private bool IsCoveredWithEase(Loan loan) =>
        IsCovered(loan) && _unpaidBytes <= (loan.Account.LeftBytes / 2 - loan.Account.LentBytes) / 2;

    private void CollectYoung()
    {
        bool hasGarbage = _heap.AllocatedBytes - _allocatedBytes > _ledger.StepBytes;
        if (hasGarbage && collector.TryCollect(CollectionKind.Generation1))
            JudgeNewCollection();
    }

    private void CollectFully()
    {
        bool hadGrowth = _unpaidBytes > 0;
        bool isOpen = hadGrowth || _ledger.Unexplained.LeftBytes <= 0;
        if (!isOpen || _heap.IsBeingRead || !TryCollectPaced(CollectionKind.Blocking, ref _nextFullCollectionAt))
            return;

        JudgeNewCollection();
        if (_unpaidBytes > 0)
        {
            _ledger.Charge(ReadLiveBytes(_heap), collector.Clock());
            _unpaidBytes = 0;
        }
        else if (hadGrowth)
        {
            // That was old garbage. The next collection needs as much again, so allocation paces it.
            _nextFullCollectionAt = long.MinValue;
        }
    }

    private bool TryCollectPaced(CollectionKind kind, ref long dueAt)
    {
        long startedAt = collector.Clock();
        if (startedAt < dueAt || !collector.TryCollect(kind))
            return false;

        long now = collector.Clock();
        dueAt = now + PauseToWorkRatio * (now - startedAt);
        return true;
    }

    private void JudgeNewCollection()
    {
        if (_heap.Collections == _collection)
            return;

        (_collection, _allocatedBytes) = (_heap.Collections, _heap.AllocatedBytes);
        long live = ReadLiveBytes(_heap);
        _unpaidBytes = _ledger.TryClear(live) ? 0 : _ledger.UnpaidBytes(live);

        // A reading can take long. Only trusted endpoints go on meanwhile, because its bytes are an estimate that could hide a leak.
        _ledger.Trusted.LimitUnsettled(Math.Max(0, _unpaidBytes - _heap.ReadingBytes));
    }
}
