using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>Finds a registration by its node, owner and kind. It keeps no owner alive. Not thread-safe.</summary>
/// <remarks>A <see cref="ConditionalWeakTable{TKey, TValue}"/> would add work for each owner to every young collection.</remarks>
internal sealed class OwnerIndex<TValue>
{
    private readonly HashSet<Key> _keys = [];

    public bool Contains(MemoryTrace node, object owner, WatchKind? kind) =>
        _keys.Contains(new Key(node, kind, RuntimeHelpers.GetHashCode(owner)) { WantedOwner = owner });

    public void Add(SampledRegistration<TValue> registration, object owner) =>
        _keys.Add(
            new Key(registration.Node, registration.Kind, RuntimeHelpers.GetHashCode(owner))
            {
                Registration = registration,
            }
        );

    public void RemoveEnded() => _keys.RemoveWhere(static key => key.ReadOwner() is null);

    public void TrimExcess() => _keys.TrimExcess();

    // A stored key has a registration, and the key of a lookup has the wanted owner.
    private readonly record struct Key(MemoryTrace Node, WatchKind? Kind, int OwnerHash)
    {
        public SampledRegistration<TValue>? Registration { get; init; }

        public object? WantedOwner { get; init; }

        public object? ReadOwner() => WantedOwner ?? Registration!.ReadOwner();

        public bool Equals(Key other) =>
            Registration is not null && other.Registration is not null
                ? Registration == other.Registration
                : Node == other.Node && Kind == other.Kind && ReadOwner() == other.ReadOwner();

        public override int GetHashCode() => HashCode.Combine(Node.Number, OwnerHash);
    }
}
