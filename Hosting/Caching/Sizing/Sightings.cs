using System.Runtime.CompilerServices;

namespace MemTrace.Hosting;

/// <summary>Remembers which entry has lately reached an object, to notice when a second one does.</summary>
/// <remarks>
/// A table of all cached objects would be as large as the cache. This one is small, forgets, and has no lock. A lost
/// sighting counts an object twice. A false one only gives a <see cref="SharedObject"/> to an object that needs none.
/// </remarks>
internal sealed class Sightings
{
    private const int IndexBits = 13;

    private readonly Sighting[] _slots = new Sighting[1 << IndexBits];

    public Sighting? Find(object value)
    {
        int identity = RuntimeHelpers.GetHashCode(value);
        Sighting sighting = SlotOf(identity);
        return sighting.Identity == identity ? sighting : null;
    }

    public void Add(object value, TracedEntry entry, int keyHash, int depth)
    {
        int identity = RuntimeHelpers.GetHashCode(value);
        ref Sighting slot = ref SlotOf(identity);

        // What a walk finds first is nearer to the root, and stands for more bytes.
        if (slot.Entry != entry)
            slot = new Sighting(entry, identity, keyHash, depth);
    }

    private ref Sighting SlotOf(int identity) => ref _slots[Hashing.Scatter(identity) >> (32 - IndexBits)];

    /// <param name="Entry">The entry that was measured.</param>
    /// <param name="Identity">The object's identity hash.</param>
    /// <param name="KeyHash">The hash of the entry's key.</param>
    /// <param name="Depth">How many shared objects lay between the entry and the object.</param>
    public readonly record struct Sighting(TracedEntry? Entry, int Identity, int KeyHash, int Depth);
}
