namespace MemTrace.Hosting;

/// <summary>Notices during a walk that a collection has the same items as one in another entry, as a sorted copy has.</summary>
/// <remarks>
/// <see cref="Sightings"/> knows only a sample of a large collection. After several hits, the other items of that type are
/// presumed to be shared too. If that is wrong, they only get a <see cref="SharedObject"/> that they do not need.
/// </remarks>
internal struct Overlap
{
    private const int MinHits = 4;

    private TracedEntry? _other;
    private TypeShape? _shape;
    private int _hits;

    public readonly bool IsFound => _hits == MinHits;

    public readonly TracedEntry? PresumedHolderOf(TypeShape shape) => IsFound && shape == _shape ? _other : null;

    /// <summary>Notes an object that the other entry has counted as its own.</summary>
    public void Note(TracedEntry other, TypeShape shape, long bytes)
    {
        // A record for each small item would cost more than to count the items twice.
        if (bytes < SharedObject.OverheadBytes)
            return;

        // A few string literals say nothing about the other strings, and each version of a tree has new nodes.
        if (shape.IsLeaf || shape.IsPersistentNode || IsFound)
            return;

        _hits = other == _other && shape == _shape ? _hits + 1 : 1;
        (_other, _shape) = (other, shape);
    }
}
