using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Rows;

/// <summary>Names the fields and roots at which those objects gather that no holder of the program has.</summary>
internal static class UnheldPiles
{
    /// <summary>A pile has at least this share of the live heap.</summary>
    private const double MinShare = 0.02;

    /// <summary>The libraries' own tables are smaller in most programs.</summary>
    private const long MinBytes = 500_000;

    /// <summary>For each object at which a pile starts, the number of its place.</summary>
    public static Dictionary<int, int> Find(RowTrees trees)
    {
        var minBytes = Math.Max(MinBytes, (long)(trees.Graph.LiveBytes * MinShare));
        var finder = new PileFinder(trees, row => row.IsUnheld ? minBytes : long.MaxValue);
        Dictionary<int, int> places = [];
        List<int> tops = [];
        foreach (var node in trees.Paths.Order)
        {
            if (trees.RowOf(node).IsUnheld && trees.IsTop(node))
                tops.Add(node);
        }

        foreach (var siblings in tops.GroupBy(top => trees.Paths.ReferenceTo(top).Place))
        {
            // A root such as the finalizer queue is a collection that is no object.
            var isRoot =
                trees.Graph.Places[siblings.Key].Kind is PlaceKind.Root or PlaceKind.LibraryStatic or PlaceKind.Local;
            var branches = isRoot
                ? finder.StandingOut(siblings)
                : [.. siblings.Where(top => trees.BytesOf(top) >= minBytes)];
            List<int> elements = isRoot ? [.. siblings.Except(branches)] : [];
            if (elements.Sum(trees.BytesOf) >= minBytes)
                elements.ForEach(element => places[element] = siblings.Key);
            foreach (var (head, _) in branches.SelectMany(finder.Below))
                NameByNearestPlace(head);
        }

        return places;

        // The inner arrays of a collection have no place, so its pile starts at the field that has the collection.
        void NameByNearestPlace(int head)
        {
            foreach (var node in trees.Paths.UpFrom(head))
            {
                var place = trees.Paths.ReferenceTo(node).Place;
                var hasName = trees.Graph.Places[place] != Place.Libraries;
                if (hasName)
                    places[node] = place;
                if (hasName || trees.IsTop(node))
                    return;
            }
        }
    }
}
