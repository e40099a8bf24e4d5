namespace MemTrace;

/// <summary>The objects that a walk has reached. It keeps none of them alive. Not thread-safe.</summary>
/// <remarks>
/// <para>
/// A mark by identity survives every collection. But it takes memory, and gives the object a hash code, after which a lock on
/// it allocates. A mark by address takes one bit. So a set passes through three stages as it grows:
/// </para>
/// <list type="number">
/// <item>All objects by identity. It is never stale.</item>
/// <item>Old objects by address, and young ones by identity. A blocking full collection makes it stale.</item>
/// <item>All objects by address. Any collection makes it stale, and promotes objects for the next attempt.</item>
/// </list>
/// </remarks>
internal sealed class VisitedSet
{
    // Bounds the search for promoted objects, so that a walk takes linear time however often the collector runs.
    private const int ChecksPerAddition = 8;

    private readonly IdentityMarks _byIdentity = new();
    private AddressMarks? _idleMarks;
    private (int FirstStage, int SecondStage) _maxByIdentity;

    // Null in the first stage.
    private AddressMarks? _byAddress;

    // Invariant: an object before this position is marked by address, or was young after so many collections.
    private int _nextToCheck;
    private int _collections;
    private long _allowedChecks;

    /// <summary>Empties the set, and says with how many marks by identity its first two stages end.</summary>
    public void Reset(int firstStage, int secondStage)
    {
        Clear();
        _maxByIdentity = (firstStage, secondStage);
    }

    /// <returns>False if the set already has the object.</returns>
    public bool Add(object value)
    {
        if (_byAddress is null && _byIdentity.Count < _maxByIdentity.FirstStage)
            return _byIdentity.Add(value);

        AddressMarks byAddress = _byAddress ?? BeginSecondStage();
        if (byAddress.HasYoung)
            return byAddress.Add(value);

        _allowedChecks += ChecksPerAddition;
        if (AddressMarks.IsOld(value))
        {
            bool wasAddedYoung = !TryMarkPromoted(byAddress) && _byIdentity.Contains(value);
            return !wasAddedYoung && byAddress.Add(value);
        }

        if (_byIdentity.Count < _maxByIdentity.SecondStage)
            return _byIdentity.Add(value);

        BeginThirdStage(byAddress);
        return byAddress.Add(value);
    }

    /// <summary>Whether objects may have moved since they were marked. The walk must then start again.</summary>
    public bool IsStale() => _byAddress is not null && _byAddress.MayHaveMoved();

    public void Clear()
    {
        _byIdentity.Clear();
        _byAddress = null;
    }

    private AddressMarks BeginSecondStage()
    {
        _byAddress = _idleMarks ??= new AddressMarks();
        _byAddress.Clear();
        (_nextToCheck, _allowedChecks) = (0, _byIdentity.Count);
        return _byAddress;
    }

    private void BeginThirdStage(AddressMarks byAddress)
    {
        byAddress.AllowYoung();
        for (int at = 0; at < _byIdentity.Count; at++)
        {
            if (_byIdentity[at] is { } value)
                byAddress.Add(value);
        }
    }

    // Any collection can make a young object old. Returns whether every object of the set that was old before this call is
    // now marked by address.
    private bool TryMarkPromoted(AddressMarks byAddress)
    {
        int collections = GC.CollectionCount(0);
        if (collections != _collections)
            (_collections, _nextToCheck) = (collections, 0);

        for (; _nextToCheck < _byIdentity.Count && _allowedChecks > 0; _nextToCheck++, _allowedChecks--)
        {
            if (_byIdentity[_nextToCheck] is { } value && AddressMarks.IsOld(value))
                byAddress.Add(value);
        }

        return _nextToCheck == _byIdentity.Count;
    }
}
