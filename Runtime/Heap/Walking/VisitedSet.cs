namespace MemTrace;

/// <summary>The objects that the walks of one reading have reached. Not thread-safe.</summary>
/// <remarks>
/// A small set goes by identity. That takes 16 bytes for each object and gives it a hash code, after which a lock on it
/// allocates. So a large set has old objects in <see cref="AddressMarks"/>, and only young ones by identity. Any collection
/// can make a young object old. It is then marked by address too, before the marks are trusted again.
/// </remarks>
internal sealed class VisitedSet
{
    public const int MaxByIdentity = 1 << 15;

    // Bounds the search for promoted objects, so that a walk takes linear time however often the collector runs.
    private const int ChecksPerAddition = 8;

    // Each blocking full collection ends an attempt. The one after these goes by identity, which nothing ends.
    private const int AttemptsByAddress = 2;

    private readonly IdentitySet _byIdentity = new();
    private AddressMarks? _idleMarks;

    // Null while the set goes by identity alone.
    private AddressMarks? _byAddress;

    // Invariant: an object before this position is marked by address, or was young after so many collections.
    private int _nextToCheck;
    private int _collections;
    private long _allowedChecks;

    /// <summary>False keeps the set valid beside any collection. Set it while the set is empty.</summary>
    public bool MayUseAddresses { get; set; }

    /// <summary>Empties the set for a reading that has become stale so many times.</summary>
    public void BeginAttempt(int attempt)
    {
        Clear();
        MayUseAddresses = attempt < AttemptsByAddress && AddressMarks.AreSupported;
    }

    /// <returns>False if the set already has the object.</returns>
    public bool Add(object value)
    {
        if (_byAddress is null)
        {
            if (_byIdentity.Count < MaxByIdentity || !MayUseAddresses)
                return _byIdentity.Add(value);

            _byAddress = _idleMarks ??= new AddressMarks();
            _byAddress.Clear();
            (_nextToCheck, _allowedChecks) = (0, MaxByIdentity);
        }

        _allowedChecks += ChecksPerAddition;
        if (!AddressMarks.IsOld(value))
            return _byIdentity.Add(value);

        bool wasAddedYoung = !TryMarkPromoted(_byAddress) && _byIdentity.Contains(value);
        return !wasAddedYoung && _byAddress.Add(value);
    }

    /// <summary>Whether objects may have moved since they were marked. The reading must then start again.</summary>
    public bool IsStale() => _byAddress is not null && _byAddress.MayHaveMoved();

    public void Clear()
    {
        _byIdentity.Clear();
        _byAddress = null;
    }

    // Returns whether every object of the set that was old before this call is now marked by address.
    private bool TryMarkPromoted(AddressMarks marks)
    {
        int collections = GC.CollectionCount(0);
        if (collections != _collections)
            (_collections, _nextToCheck) = (collections, 0);

        for (; _nextToCheck < _byIdentity.Count && _allowedChecks > 0; _nextToCheck++, _allowedChecks--)
        {
            object value = _byIdentity[_nextToCheck];
            if (AddressMarks.IsOld(value))
                marks.Add(value);
        }

        return _nextToCheck == _byIdentity.Count;
    }
}
