namespace MemTrace;

/// <summary>Finds the regions that have one of a container's own services of the framework, in one pass. Not thread-safe.</summary>
/// <remarks>A field can get such a service before the container does. A class can also create one for itself.</remarks>
internal sealed class ContainerServices
{
    private readonly HashSet<object> _ofContainers = new(ReferenceEqualityComparer.Instance);
    private readonly List<(object Service, TypeFacts Type, Region Region)> _assigned = [];

    public HashSet<Region> Regions => RegionsWith(static _ => true);

    /// <summary>Those with the cache that <c>AddTracedMemoryCache</c> would replace.</summary>
    public HashSet<Region> RegionsWithPlainCache => RegionsWith(static type => type.IsPlainMemoryCache);

    /// <summary>Notes any reference to an object, also to one that a region has already.</summary>
    public void NoteReference(object value, TypeFacts type, Site site)
    {
        if (type.IsService && site is { Region.Kind: RegionKind.Container, Parent.IsOfProgram: false })
            _ofContainers.Add(value);
    }

    /// <summary>Notes the region that an object is charged to.</summary>
    public void NoteRow(object value, TypeFacts type, Region region)
    {
        if (type.IsPlainMemoryCache || (type.IsService && region.IsBehindField && region.Name == type.ServiceName))
            _assigned.Add((value, type, region));
    }

    private HashSet<Region> RegionsWith(Func<TypeFacts, bool> fits) =>
        [.. _assigned.Where(one => fits(one.Type) && _ofContainers.Contains(one.Service)).Select(one => one.Region)];
}
