using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>What a walk must know about the type of each object. Not thread-safe.</summary>
internal sealed class TypeTable(OwnerTable owners)
{
    private const int RecentBits = 8;

    // The last three are the ways from a cache or a reservation into the rest of its trace.
    private static readonly Type[] s_stops =
    [
        typeof(Task),
        typeof(Delegate),
        typeof(IServiceProvider),
        typeof(TreeState),
        typeof(Quota),
        typeof(NodeClaims),
    ];

    // Null for a type at which walks stop.
    private static readonly ConditionalWeakTable<Type, TypeLayout?> s_layouts = [];

    // A lookup in the other tables would cost as much as the rest of an object's visit.
    private readonly Entry[] _recent = new Entry[1 << RecentBits];

    /// <summary>The result is valid until the next call.</summary>
    public ref readonly Entry Of(object value)
    {
        Type type = value.GetType();
        ref Entry entry = ref _recent[Hashing.Scatter(RuntimeHelpers.GetHashCode(type)) >> (32 - RecentBits)];
        if (!ReferenceEquals(entry.Type, type))
            entry = Describe(type);
        return ref entry;
    }

    /// <summary>Forgets the owners, and the types, which would keep a collectible assembly loaded.</summary>
    public void Clear() => Array.Clear(_recent);

    private static bool IsStop(Type type) =>
        Infrastructure.Includes(type) || Array.Exists(s_stops, type.IsAssignableTo);

    private Entry Describe(Type type)
    {
        TypeLayout? layout = s_layouts.GetValue(type, static type =>
            IsStop(type) ? null : new TypeLayout(type, mayCompile: true)
        );
        return new Entry(
            type,
            layout,
            owners.HasOwners(type, out object? soleOwner),
            soleOwner,
            owners.HasLaterCollections(type)
        );
    }

    /// <param name="Type">The type.</param>
    /// <param name="Layout">Null if walks stop at its objects.</param>
    /// <param name="HasOwners">Whether one of its objects owns a watched field.</param>
    /// <param name="SoleOwner">That object, if there is only one.</param>
    /// <param name="HasLaterCollections">Whether one of its objects is watched by itself, and may not be claimed yet.</param>
    public readonly record struct Entry(
        Type Type,
        TypeLayout? Layout,
        bool HasOwners,
        object? SoleOwner,
        bool HasLaterCollections
    );
}
