namespace MemTrace;

/// <summary>The types that one attempt of a walk has met, each with what its policy notes about it. Not thread-safe.</summary>
/// <param name="walk">The walk.</param>
/// <param name="meet">Makes the note for a new type.</param>
internal sealed class MetTypes<TNote>(HeapWalker walk, Func<TypeFacts, TNote> meet)
    where TNote : class
{
    private const int RecentBits = 8;

    private readonly Func<object, Type>? _readType = walk.Options.ReadType;
    private readonly PausedMethods? _paused = walk.Options.FindPausedMethods();
    private readonly Dictionary<Type, TNote> _all = [];
    private readonly Dictionary<nint, TNote> _awaits = [];

    // To ask an object for its type, and to look that up, would cost as much as the rest of its visit.
    // The dictionary keeps these classes loaded, so no other class gets one of their handles.
    private readonly (nint Handle, TNote? Note)[] _recent = new (nint, TNote?)[1 << RecentBits];

    public IEnumerable<TNote> All => _all.Values.Concat(_awaits.Values);

    /// <summary>Null if the object's type cannot be read. The walk then counts it as skipped.</summary>
    public TNote? Of(object value)
    {
        nint handle = ClassHandle.Of(value);
        (nint recentHandle, TNote? note) = _recent[SlotOf(handle)];
        return recentHandle == handle && note is not null ? note : LookUp(value, handle);
    }

    private static uint SlotOf(nint handle) => Hashing.Scatter((int)handle) >> (32 - RecentBits);

    // This is the one place where a walk catches. Any other exception ends the whole reading.
    private TNote? LookUp(object value, nint handle)
    {
        Type? type = null;
        try
        {
            if (_paused is not null && _paused.Includes(value))
                return _paused.CanRead(value) ? OfAwait(_paused, _paused.AddressOf(value)) : Skip(value);

            type = _readType is null ? value.GetType() : _readType(value);
            TNote note = _all.GetValueOrDefault(type) ?? (_all[type] = Meet(type, TypeFacts.Of));
            if (_readType is null && handle == type.TypeHandle.Value)
                _recent[SlotOf(handle)] = (handle, note);
            return note;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // For example, a field has a type from an optional assembly that is not deployed.
            return type is null ? Skip(value) : _all[type] = meet(TypeFacts.Unreadable(type, exception));
        }
    }

    private TNote? Skip(object value)
    {
        walk.Skip(value);
        return null;
    }

    private TNote OfAwait(PausedMethods paused, nint address) =>
        _awaits.GetValueOrDefault(address)
        ?? (_awaits[address] = Meet((paused, address), static at => new(at.paused, at.paused.MethodAt(at.address))));

    private TNote Meet<TKey>(TKey key, Func<TKey, TypeFacts> describe)
    {
        long before = GC.GetAllocatedBytesForCurrentThread();
        TypeFacts facts = describe(key);
        walk.Options.Budget?.Excuse(GC.GetAllocatedBytesForCurrentThread() - before);
        return meet(facts);
    }
}
