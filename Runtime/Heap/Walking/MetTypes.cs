using System.Runtime.CompilerServices;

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

    // A lookup in the dictionary would cost as much as the rest of an object's visit.
    private readonly (Type? Type, TNote Note)[] _recent = new (Type?, TNote)[1 << RecentBits];

    public IEnumerable<TNote> All => _all.Values.Concat(_awaits.Values);

    /// <summary>Null if the object's type cannot be read. The walk then counts it as skipped.</summary>
    /// <remarks>This is the one place where a walk catches. Any other exception ends the whole reading.</remarks>
    public TNote? Of(object value)
    {
        Type? type = null;
        try
        {
            if (_paused is not null && _paused.Includes(value))
                return _paused.CanRead(value) ? OfAwait(_paused, _paused.AddressOf(value)) : Skip(value);

            type = _readType is null ? value.GetType() : _readType(value);
            ref (Type? Type, TNote Note) recent = ref _recent[
                Hashing.Scatter(RuntimeHelpers.GetHashCode(type)) >> (32 - RecentBits)
            ];
            if (!ReferenceEquals(recent.Type, type))
                recent = (type, _all.GetValueOrDefault(type) ?? (_all[type] = Meet(type, TypeFacts.Of)));
            return recent.Note;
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
