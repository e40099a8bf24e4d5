namespace MemTrace;

/// <summary>Objects from which regions are walked, at one word for each. A server can have a million suspended methods. Not thread-safe.</summary>
internal sealed class RegionStarts
{
    private readonly Dictionary<(Region, bool), Group> _byRegion = [];
    private readonly Stack<ChunkedList<object?>> _idleLists = [];

    /// <summary>In the order of their first objects.</summary>
    public List<Group> Groups { get; } = [];

    /// <param name="value">The object.</param>
    /// <param name="region">What is charged for it.</param>
    /// <param name="isMarked">False lets an earlier turn still get it.</param>
    public void Add(object value, Region region, bool isMarked)
    {
        if (!_byRegion.TryGetValue((region, isMarked), out Group group))
        {
            group = new Group(region, isMarked, _idleLists.TryPop(out ChunkedList<object?>? idle) ? idle : []);
            _byRegion.Add((region, isMarked), group);
            Groups.Add(group);
        }

        group.Objects.Add(value);
    }

    /// <summary>Keeps the lists for reuse. In a chain of methods that await each other, each one has a turn of its own.</summary>
    public void Clear()
    {
        foreach ((Region region, bool areMarked, ChunkedList<object?> objects) in Groups)
        {
            _byRegion.Remove((region, areMarked));
            objects.Clear();
            _idleLists.Push(objects);
        }

        Groups.Clear();
    }

    public readonly record struct Group(Region Region, bool AreMarked, ChunkedList<object?> Objects);
}
