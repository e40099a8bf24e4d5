using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Rows;

/// <summary>Tells the long-lived objects of a program from its data, by the rule of <see cref="ClassShape"/>.</summary>
/// <remarks>The nodes of a tree are data, and so is whatever only the map's fields keep.</remarks>
internal sealed class Services(HeapGraph graph)
{
    /// <summary>The first elements of a collection show what it holds.</summary>
    private const int ReferencesToSample = 100;

    public IEnumerable<int> Find(IReadOnlyList<PlaceRole> roles)
    {
        var counts = Enumerable
            .Range(0, graph.Count)
            .Select(graph.TypeOf)
            .Where(type => type.Shape is not null)
            .CountBy(type => type);
        var rare = counts
            .Where(count => count.Value <= count.Key.Shape!.MaxObjects)
            .Select(count => count.Key)
            .ToHashSet();
        var byIsInner = (
            from node in graph.Reach(reference => !roles[reference.Place].IsMapped)
            where rare.Contains(graph.TypeOf(node))
            group node by graph.TypeOf(node) into sameClass
            where !sameClass.Any(IsTreeNode)
            from node in sameClass
            select node
        ).ToLookup(node => graph.TypeOf(node).Shape!.IsInner);
        if (!byIsInner[true].Any())
            return byIsInner[false];

        var isBelowAField = MarkBelow(byIsInner[false]);
        var singletons = FindSingletons();
        return byIsInner[false]
            .Concat(byIsInner[true].Where(node => !isBelowAField[node] || singletons.Contains(node)));
    }

    /// <summary>A service is no part of the classes that it is injected into. A recount reaches it from its container too.</summary>
    private HashSet<int> FindSingletons() =>
        [.. Enumerable.Range(0, graph.Count).Where(node => graph.TypeOf(node).IsOfContainer).SelectMany(AllTargetsOf)];

    /// <summary>What the fields of some objects and the static fields keep, through the program's objects and through collections.</summary>
    private bool[] MarkBelow(IEnumerable<int> services)
    {
        var isMarked = new bool[graph.Count];
        Stack<int> pending = new(services.Append(HeapGraph.Roots));
        while (pending.TryPop(out var node))
        {
            foreach (var reference in graph.ReferencesOf(node))
            {
                var place = graph.Places[reference.Place];
                var isFollowed =
                    node == HeapGraph.Roots
                        ? place.Kind == PlaceKind.Static
                        : reference.Place == HeapGraph.NoPlace || place.IsField;
                if (isFollowed && !isMarked[reference.Target])
                {
                    isMarked[reference.Target] = true;
                    pending.Push(reference.Target);
                }
            }
        }

        return isMarked;
    }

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
