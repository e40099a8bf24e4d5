namespace MemTrace;

/// <summary>Finds the regions that have a container's own <c>MemoryCache</c>, in one pass. Not thread-safe.</summary>
/// <remarks><c>AddTracedMemoryCache</c> replaces that cache, and none that a class has created for itself.</remarks>
internal sealed class MemoryCacheSites
{
    private readonly HashSet<object> _ofContainers = new(ReferenceEqualityComparer.Instance);
    private readonly List<(object Cache, Region Region)> _claimed = [];

    public HashSet<Region> Regions =>
        [.. _claimed.Where(one => _ofContainers.Contains(one.Cache)).Select(one => one.Region)];

    /// <summary>Notes any reference to an object, also to one that a region has already.</summary>
    public void NoteReference(object value, TypeFacts type, Site site)
    {
        if (type.IsPlainMemoryCache && site is { Region.Kind: RegionKind.Container, Parent.IsOfProgram: false })
            _ofContainers.Add(value);
    }

    public void NoteClaim(object value, TypeFacts type, Region region)
    {
        if (type.IsPlainMemoryCache)
            _claimed.Add((value, region));
    }
}
