using MemTrace.Tool.Measuring.Graph;

namespace MemTrace.Tool.Measuring.Claims;

/// <summary>Tells the long-lived objects of a program from its data. One snapshot has no ages, so their numbers decide.</summary>
/// <remarks>
/// A service is the only object of its class, or one of a few that has a collection. Nested classes, collections and the nodes of a
/// tree are data, and so is whatever only the map's fields keep.
/// </remarks>
internal sealed class Services(HeapGraph graph)
{
    private const int MaxObjectsOfClass = 16;

    /// <summary>The first elements of a collection show what it holds.</summary>
    private const int ReferencesToSample = 100;

    public IEnumerable<int> Find(IReadOnlyList<PlaceRole> roles)
    {
        var counts = Enumerable.Range(0, graph.Count).Select(graph.TypeOf).Where(MayBeService).CountBy(type => type);
        var rare = counts.Where(count => count.Value <= MaxObjectsOfClass).ToDictionary();
        return from node in graph.Reach(reference => !roles[reference.Place].IsMapped)
            where rare.ContainsKey(graph.TypeOf(node))
            group node by graph.TypeOf(node) into sameClass
            where !sameClass.Any(IsTreeNode)
            from node in sameClass
            where rare[sameClass.Key] == 1 || CollectionsOf(node).Any()
            select node;
    }

    private static bool MayBeService(HeapType type) => type is { IsOwn: true, IsNested: false, IsOwnCollection: false };

    /// <summary>It has a collection with other objects of its class, or of a class that derives from it.</summary>
    private bool IsTreeNode(int node)
    {
        var type = graph.TypeOf(node);
        return CollectionsOf(node)
            .SelectMany(TargetsOf)
            .Any(child => child != node && (graph.TypeOf(child) == type || graph.TypeOf(child).BaseName == type.Name));
    }

    private IEnumerable<int> CollectionsOf(int node) =>
        TargetsOf(node)
            .Where(target => graph.TypeOf(target) is { IsLibraryCollection: true } or { IsOwnCollection: true });

    private IEnumerable<int> TargetsOf(int node) => AllTargetsOf(node).Take(ReferencesToSample);

    private IEnumerable<int> AllTargetsOf(int node)
    {
        foreach (var reference in graph.ReferencesOf(node))
            yield return reference.Target;
    }
}
