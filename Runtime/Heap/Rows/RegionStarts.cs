namespace MemTrace;

/// <summary>Objects from which regions are walked, at one word for each. A server can have a million suspended methods. Not thread-safe.</summary>
internal sealed class RegionStarts
{
    private readonly Dictionary<(Region, bool), Group> _byRegion = [];

    /// <summary>In the order of their first objects.</summary>
    public List<Group> Groups { get; } = [];

    /// <param name="value">The object.</param>
    /// <param name="region">What is charged for it.</param>
    /// <param name="isMarked">False lets an earlier turn still get it.</param>
    public void Add(object value, Region region, bool isMarked)
    {
        if (!_byRegion.TryGetValue((region, isMarked), out Group? group))
        {
            _byRegion.Add((region, isMarked), group = new Group(region, isMarked, []));
            Groups.Add(group);
        }

        group.Objects.Add(value);
    }

    public sealed record Group(Region Region, bool AreMarked, ChunkedList<object?> Objects);
}
