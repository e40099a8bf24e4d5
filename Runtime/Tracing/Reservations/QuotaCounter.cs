namespace MemTrace;

/// <summary>The running total of a limited subtree, with its limit and its exact peak. Thread-safe.</summary>
/// <remarks>
/// Once two threads have met at the gate, freed bytes stay in the total as a processor's credit, and that processor
/// charges them again without the gate. Credit exists only while the total with all credit is within the limit and the
/// peak, and no request waits. So using credit can neither exceed the limit, nor set a peak, nor overtake a request.
/// Whatever could do one of these collects the credit first, which makes the total exact.
/// </remarks>
internal sealed class QuotaCounter
{
    private Gate _gate;
    private volatile CreditStripes? _stripes;
    private volatile bool _hasWaiters;

    // The bytes in use plus all credit. Numbers that callers add can exceed a long together.
    private Int128 _total;

    // Room that is set aside for requests which now wait for a limit further up.
    private Int128 _promised;
    private long _limit = long.MaxValue;
    private long _peak;

    /// <summary>
    /// Set inside the gate when a request finds no room. So either that request sees freed bytes, or the thread that freed
    /// them sees this flag.
    /// </summary>
    public bool HasWaiters => _hasWaiters;

    public long PeakBytes => Volatile.Read(ref _peak);

    private long CreditCeiling => Math.Min(_limit, _peak);

    public long ReadUsedBytes()
    {
        EnterExact();
        Int128 used = _total;
        _gate.Exit();
        return long.CreateSaturating(used);
    }

    /// <summary>Counts bytes that exist, or with a negative number bytes that were freed.</summary>
    public void Add(long bytes)
    {
        if (bytes == 0 || (_stripes is { } stripes && stripes.TryCharge(bytes)))
            return;

        EnterOrSpread();
        bool mayKeepCredit = !_hasWaiters && _promised == 0 && _total <= CreditCeiling;
        if (bytes > 0)
            Grow(bytes);
        else if (_stripes is not null && mayKeepCredit)
            _stripes.Deposit(-bytes);
        else
            _total += bytes;
        _gate.Exit();
    }

    /// <summary>Counts the bytes here and in all outer quotas, or nowhere. Gates are entered from the inside out.</summary>
    public bool TryReserve(long bytes, ReadOnlySpan<Quota> outer)
    {
        if (_stripes is { } stripes)
        {
            ref CreditStripes.Stripe stripe = ref stripes.Current;
            stripe.Gate.Enter();
            bool isCovered = stripe.Covers(bytes);
            bool isTaken = isCovered && Quota.TryReserveAll(outer, bytes);
            if (isTaken)
                stripe.Credit -= bytes;
            stripe.Gate.Exit();
            if (isCovered)
                return isTaken;
        }

        EnterOrSpread();
        if (!HasRoomFor(bytes))
            CollectCredit();
        bool fits = !_hasWaiters && HasRoomFor(bytes) && Quota.TryReserveAll(outer, bytes);
        if (fits)
            Grow(bytes);
        _gate.Exit();
        return fits;
    }

    /// <summary>Sets room aside for the oldest waiter. Either way, nobody overtakes until <see cref="EndWaiting"/>.</summary>
    public bool TryPromise(long bytes, long advance)
    {
        EnterExact();
        _hasWaiters = true;
        bool fits = HasRoomFor(bytes - advance);
        if (fits)
            _promised += bytes;
        _gate.Exit();
        return fits;
    }

    /// <summary>Lets nobody overtake until <see cref="EndWaiting"/>.</summary>
    public void BeginWaiting()
    {
        EnterExact();
        _hasWaiters = true;
        _gate.Exit();
    }

    public void EndWaiting() => _hasWaiters = false;

    /// <summary>Adds a promise whether it fits or not, or with a negative number ends one.</summary>
    public void AddPromised(long bytes)
    {
        EnterExact();
        _promised += bytes;
        _gate.Exit();
    }

    /// <summary>Whether the bytes in use leave too little room for the promises.</summary>
    public bool IsOverPromised(long advance)
    {
        EnterExact();
        bool isOver = _promised != 0 && !HasRoomFor(-advance);
        _gate.Exit();
        return isOver;
    }

    public void SetLimit(long bytes)
    {
        EnterExact();
        _limit = bytes;
        _gate.Exit();
    }

    public void ResetPeak()
    {
        EnterExact();
        Volatile.Write(ref _peak, long.CreateSaturating(_total));
        _gate.Exit();
    }

    /// <summary>Gives each processor its own credit from now on.</summary>
    public void Spread()
    {
        try
        {
            Interlocked.CompareExchange(ref _stripes, new CreditStripes(), null);
        }
        catch (OutOfMemoryException)
        {
            // The gate alone is correct too, and the caller may be in the middle of a change.
        }
    }

    private bool HasRoomFor(long bytes) => _total + _promised + bytes <= _limit;

    private void Grow(long bytes)
    {
        if (_total + bytes > CreditCeiling)
            CollectCredit();
        _total += bytes;
        if (_total > _peak)
            Volatile.Write(ref _peak, long.CreateSaturating(_total));
    }

    private void CollectCredit() => _total -= _stripes?.Close() ?? 0;

    private void EnterExact()
    {
        _gate.Enter();
        CollectCredit();
    }

    // Stripes take kilobytes, which a limit that one thread uses does not need.
    private void EnterOrSpread()
    {
        if (_gate.TryEnter())
            return;

        if (_stripes is null)
            Spread();
        _gate.Enter();
    }
}
