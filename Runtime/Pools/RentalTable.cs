namespace MemTrace;

/// <summary>The outstanding rentals of one pool. Each is charged until it is returned or garbage collected. Thread-safe.</summary>
internal sealed class RentalTable
{
    private const int KeptCapacity = 256;
    private const int RentalsInAPartialSweep = 4096;

    private readonly NodeHoldings _holdings;
    private readonly bool _isExempt;
    private readonly Lock _lock = new();
    private readonly List<Rental> _rentals = [];
    private HashSet<object> _byBuffer = new(Rental.ByBuffer);

    // Reusing rentals keeps the steady state free of allocations, which is why a pool is used.
    private readonly Stack<Rental> _spare = new(KeptCapacity);

    // Invariant: it is in the sweeper's list while there are rentals, so their handles are freed even if the pool is dropped.
    private readonly LinkedListNode<RentalTable> _sweeperPlace;

    // A sweep goes down the list. A return moves only the last rental, so the sweep misses none.
    private int _unswept;

    public RentalTable(NodeHoldings holdings, bool isExempt) =>
        (_holdings, _isExempt, _sweeperPlace) = (holdings, isExempt, new(this));

    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    public void Add(object buffer, long bytes, in CopyOrigin origin)
    {
        lock (_lock)
        {
            if (_sweeperPlace.List is null)
                RentalSweeper.Add(_sweeperPlace);

            Rental rental = _spare.TryPop(out Rental? spare) ? spare : new Rental(_isExempt);
            (rental.Holding.Origin, rental.Position) = (origin.TakenAt(_holdings.Node), _rentals.Count);
            _rentals.Add(rental);
            try
            {
                // If the buffer is already here, it went straight back to the wrapped pool. That rental stays as a leak.
                _byBuffer.Remove(buffer);
                rental.Track(buffer);
                _byBuffer.Add(rental);
                _holdings.Force(rental.Holding, bytes);
            }
            catch
            {
                Remove(rental);
                throw;
            }
        }
    }

    /// <returns>False if the buffer is not rented.</returns>
    public bool TryReturn(object buffer)
    {
        using (_lock.EnterUninterrupted())
        {
            if (!_byBuffer.TryGetValue(buffer, out object? found))
                return false;

            var rental = (Rental)found;
            Remove(rental);
            _holdings.ReleaseWithoutWake(rental.Holding);
            if (_spare.Count < KeptCapacity)
                _spare.Push(rental);
        }

        _holdings.Wake();
        return true;
    }

    /// <summary>Ends the rentals whose buffers were collected. Only the sweeper calls it.</summary>
    /// <param name="isFull">Whether to visit all. Young collections are frequent, so they get a bounded share each.</param>
    public void Sweep(bool isFull)
    {
        lock (_lock)
        {
            if (_rentals.Count == 0)
                RentalSweeper.Remove(_sweeperPlace);
            if (isFull || _unswept == 0)
                _unswept = _rentals.Count;
        }

        for (int left = isFull ? _unswept : RentalsInAPartialSweep; left > 0 && _unswept > 0; left--)
        {
            if (TakeNextIfCollected() is not { } collected)
                continue;

            _holdings.Node.EnsureTree().CollectedBuffers.Add(_holdings, collected.Holding);
            _holdings.Wake();
        }
    }

    private Rental? TakeNextIfCollected()
    {
        lock (_lock)
        {
            _unswept = Math.Min(_unswept, _rentals.Count);
            if (_unswept == 0 || _rentals[--_unswept] is not { IsCollected: true } rental)
                return null;

            Remove(rental);
            return rental;
        }
    }

    private void Remove(Rental rental)
    {
        Rental last = _rentals[^1];
        (_rentals[rental.Position], last.Position) = (last, rental.Position);
        _rentals.RemoveAt(_rentals.Count - 1);
        _byBuffer.Remove(rental);
        rental.Untrack();
        if (_rentals.Capacity > KeptCapacity && _rentals.Count < _rentals.Capacity / 8)
            Shrink();
    }

    private void Shrink()
    {
        try
        {
            _rentals.Capacity /= 2;
            var smaller = new HashSet<object>(_rentals.Capacity, Rental.ByBuffer);
            smaller.UnionWith(_byBuffer);
            _byBuffer = smaller;
        }
        catch (OutOfMemoryException)
        {
            // A return does not fail for lack of smaller tables.
        }
    }
}
