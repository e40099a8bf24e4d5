using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>The owners of one reading's watched fields. They decide where a walk ends. Not thread-safe.</summary>
/// <remarks>
/// The only owner of its class is taken for a service, and a reference to it for a reference back. Any other owner is taken
/// for an element: a walk enters it, but leaves out its watched fields.
/// </remarks>
internal sealed class OwnerTable
{
    // Null for a class with several owners.
    private readonly Dictionary<Type, object?> _soleOwners = [];

    // Only those that an earlier kind could reach. A walk meets the fields of its own kind as claimed.
    private readonly HashSet<WatchedField> _laterFields = new(new SameReferences());
    private readonly HashSet<Type> _laterCollectionTypes = [];

    public void AddRange(WatchedField[] fields)
    {
        bool hasCountedCache = Array.Exists(fields, static one =>
            one is { Kind: WatchKind.CountedCache, IsOfGauge: false }
        );
        bool hasCache = Array.Exists(fields, static field => field.Kind == WatchKind.Cache);
        foreach (WatchedField field in fields)
        {
            if (field is not { Owner: { } owner, IsOfGauge: false })
                continue;

            bool followsAnotherKind = field.Kind switch
            {
                WatchKind.Holder => hasCountedCache || hasCache,
                WatchKind.Cache => hasCountedCache,
                _ => false,
            };
            if (followsAnotherKind)
                _laterFields.Add(field);

            // A collection that is watched by itself has no owner around it.
            if (owner != field.Value)
                AddOwner(owner);
            else if (followsAnotherKind)
                _laterCollectionTypes.Add(owner.GetType());
        }
    }

    /// <summary>Whether a class has owners. If it has only one, this returns that too.</summary>
    public bool HasOwners(Type type, out object? soleOwner) => _soleOwners.TryGetValue(type, out soleOwner);

    /// <summary>Whether an object of this class is watched by itself, and may not be claimed yet.</summary>
    public bool HasLaterCollections(Type type) => _laterCollectionTypes.Contains(type);

    /// <summary>Whether this reference is a watched field that may not be claimed yet. A collection is its own owner.</summary>
    public bool IsLaterField(object owner, object value) =>
        _laterFields.Count > 0 && _laterFields.Contains(new WatchedField(owner, value, default));

    public void Clear()
    {
        _soleOwners.Clear();
        _laterFields.Clear();
        _laterCollectionTypes.Clear();
    }

    private void AddOwner(object owner)
    {
        ref object? sole = ref CollectionsMarshal.GetValueRefOrAddDefault(
            _soleOwners,
            owner.GetType(),
            out bool isKnown
        );
        sole = !isKnown || sole == owner ? owner : null;
    }

    private sealed class SameReferences : IEqualityComparer<WatchedField>
    {
        public bool Equals(WatchedField x, WatchedField y) => x.Owner == y.Owner && x.Value == y.Value;

        public int GetHashCode(WatchedField field) => RuntimeHelpers.GetHashCode(field.Owner);
    }
}
