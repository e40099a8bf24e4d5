namespace MemTrace;

/// <summary>Admits a request if there is room, or else from the <see cref="Reserve"/>, and counts the refusals. Thread-safe.</summary>
internal sealed class Admission(Room room, Limit[] limits, Collector collector)
{
    private const double NearShare = 0.75;

    // Until the process has allocated so much, the enforced limits are far.
    private long _farUntil = -1;

    // The number of collections when one of them was found near. Only another collection can change that.
    private long _nearAtCollection = -1;

    private long _refusals;
    private long _refusedAt;
    private volatile Limit? _refusingLimit;

    // The largest size that was refused since the last check. An unknown size counts as one byte.
    private HighWaterMark _refused;

    public long Refusals => Volatile.Read(ref _refusals);

    /// <summary>The limit that has refused last, and how long ago.</summary>
    public (Limit Limit, TimeSpan Age)? LastRefusal =>
        _refusingLimit is { } limit
            ? (limit, TimeSpan.FromMilliseconds(collector.Clock() - Volatile.Read(ref _refusedAt)))
            : null;

    /// <inheritdoc cref="Room.Shortage"/>
    public Shortage? Shortage => room.Shortage;

    /// <summary>Whether a decision can depend on the size of a body.</summary>
    public bool NeedsInputBytes => (room.Shortage ?? room.RecentShortage) is not null;

    public bool HasKnownRoom => room.HasKnownRoom(room.Spent);

    /// <summary>Whether every limit is known to have room, and none is <see cref="IsNear"/>. It is cheap, and allocates nothing.</summary>
    public bool IsKnownToBeFar =>
        room.Spent is var spent && spent.AllocatedBytes < Volatile.Read(ref _farUntil) && room.HasKnownRoom(spent);

    /// <summary>Whether the heap or the container is three quarters full. Endpoints must then be measured, to be known in time.</summary>
    public bool IsNear()
    {
        (long allocated, long collections) = (collector.Heap.AllocatedBytes, collector.Heap.Collections);
        if (allocated < Volatile.Read(ref _farUntil))
            return false;
        if (collections == Volatile.Read(ref _nearAtCollection))
            return true;

        long distance = ReadDistance();
        Volatile.Write(ref _farUntil, Saturating.Add(allocated, distance));
        Volatile.Write(ref _nearAtCollection, distance > 0 ? -1 : collections);
        return distance <= 0;
    }

    /// <summary>Called at the start of every check. A container can fill and empty without any allocation.</summary>
    /// <returns>The largest size that was refused since the last one.</returns>
    public long BeginCheck()
    {
        Volatile.Write(ref _nearAtCollection, -1);
        Volatile.Write(ref _farUntil, Saturating.Add(collector.Heap.AllocatedBytes, ReadDistance()));
        long refused = _refused.Bytes;
        _refused.Reset();
        return refused;
    }

    /// <summary>How many more live bytes the heap and the container take before requests are refused.</summary>
    public long ReadSpareBytes() =>
        limits
            .Where(static limit => limit.IsEnforced)
            .Select(static limit => limit.Read())
            .Select(static usage => usage.With(usage.KeptBytes).SpareBytes)
            .Append(long.MaxValue)
            .Min();

    /// <summary>Whether there is room, or can be made. It counts no refusal.</summary>
    public bool HasRoom() => room.Admit(bytes: 0) is null;

    public bool TryAdmit(long bytes)
    {
        if (room.Admit(bytes) is not { } limit)
            return true;

        NoteRefusal(limit, bytes);
        return false;
    }

    /// <summary>Decides on a request of a host.</summary>
    /// <param name="endpoint">What it calls.</param>
    /// <param name="inputBytes">The size of its body, or null if its input has no bound.</param>
    /// <param name="mayWait">Whether it may be deferred.</param>
    /// <param name="loan">Null unless the reserve has admitted it. Return it when the request has ended.</param>
    public AdmissionResult Decide(EndpointUsage endpoint, long? inputBytes, bool mayWait, out Loan? loan)
    {
        // To ask for room starts full collections, which would find nothing new for these requests.
        loan = room.Shortage?.Reserve.IsTrusted(endpoint) == true ? TryLend(endpoint, inputBytes) : null;
        if (loan is null && room.Admit(bytes: 0) is { } limit && (loan = TryLend(endpoint, inputBytes)) is null)
        {
            if (mayWait && MayAdmitSoon(endpoint, inputBytes))
                return AdmissionResult.Deferred;

            NoteRefusal(limit, bytes: 0);
            room.Shortage?.CountRefused();
            return AdmissionResult.Refused;
        }

        // There is room, so one that may not wait for its turn is admitted without it.
        if (loan is null && inputBytes is not null && FindTurnKeeper(endpoint) is { } reserve)
        {
            loan = reserve.TryGiveTurn(endpoint);
            if (loan is null && mayWait)
                return AdmissionResult.Deferred;
        }

        room.Shortage?.CountServed();
        return AdmissionResult.Admitted;
    }

    // A shortage ends with little room. A burst of large requests would all be admitted before the first has allocated.
    private Reserve? FindTurnKeeper(EndpointUsage endpoint) =>
        room.RecentShortage?.Reserve is { } reserve && reserve.MayBeLarge(endpoint) && IsNear() ? reserve : null;

    private Loan? TryLend(EndpointUsage endpoint, long? inputBytes) =>
        inputBytes is { } bytes && MayUseReserve() ? room.Shortage?.Reserve.TryLend(endpoint, bytes) : null;

    // Another thread may have ended the shortage meanwhile.
    private bool MayAdmitSoon(EndpointUsage endpoint, long? inputBytes) =>
        inputBytes is { } bytes && MayUseReserve() && room.Shortage?.Reserve.MayLendSoon(endpoint, bytes) != false;

    private bool MayUseReserve() => collector.MayCollect && room.HasRoomBesideShortage();

    private void NoteRefusal(Limit limit, long bytes)
    {
        Interlocked.Increment(ref _refusals);
        _refused.Raise(Math.Max(1, bytes));
        Volatile.Write(ref _refusedAt, collector.Clock());
        _refusingLimit = limit;
    }

    private long ReadDistance()
    {
        try
        {
            long distance = long.MaxValue;
            foreach (Limit limit in limits)
            {
                if (limit.IsEnforced && limit.Read() is var usage)
                    distance = Math.Min(distance, Usage.ShareOf(usage.LimitBytes, NearShare) - usage.UsedBytes);
            }

            return distance;
        }
        catch (OutOfMemoryException)
        {
            return 0;
        }
    }
}
