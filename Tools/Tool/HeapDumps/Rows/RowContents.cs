using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Rows;

/// <summary>Gives each row its types, and the path to the place where most of its bytes gather.</summary>
internal static class RowContents
{
    public static void Describe(RowTrees trees)
    {
        Dictionary<(Row Row, HeapType Type), (int Count, long Bytes, long Kept)> sums = [];
        Dictionary<Row, int> largestTops = [];

        // The elements of a collection follow each other, so most objects need no lookup.
        (Row? Row, HeapType? Type) last = default;
        ref var sum = ref Unsafe.NullRef<(int Count, long Bytes, long Kept)>();
        foreach (var node in trees.Paths.Order)
        {
            var (row, type) = (trees.RowOf(node), trees.Graph.TypeOf(node));
            if (last != (row, type))
                sum = ref CollectionsMarshal.GetValueRefOrAddDefault(sums, (row, type), out _);
            last = (row, type);
            sum.Count++;
            sum.Bytes += trees.Graph.SizeOf(node);
            sum.Kept += IsElement(trees, node) ? trees.BytesOf(node) : 0;
            if (!trees.IsTop(node))
                continue;
            if (!largestTops.TryGetValue(row, out var top) || trees.BytesOf(node) > trees.BytesOf(top))
                largestTops[row] = node;
        }

        foreach (var ((row, type), total) in sums)
            row.Types.Add(new(type.Name, total.Count, total.Bytes, total.Kept));

        var finder = new PileFinder(trees, row => row.Bytes / 2 + 1);
        foreach (var (row, top) in largestTops)
        {
            var head = finder.Below(top).Select(pile => pile.Head).FirstOrDefault(top);
            row.Path = HeapPath.To(head, trees.Graph, trees.Paths);
        }
    }

    /// <summary>An object with most of its row is the container. One below an object of its own type is counted there.</summary>
    private static bool IsElement(RowTrees trees, int node) =>
        trees.Graph.TypeOf(node) is { HasReferences: true, IsLibraryCollection: false } type
        && trees.BytesOf(node) * 2 <= trees.RowOf(node).Bytes
        && (trees.IsTop(node) || trees.Graph.TypeOf(trees.Paths.ParentOf(node)) != type);
}

/// <summary>The objects of one type in one row.</summary>
/// <param name="Name">As in <see cref="HeapType.Name"/>.</param>
/// <param name="Count">Their number.</param>
/// <param name="Bytes">Their own sizes.</param>
/// <param name="KeptBytes">The bytes at and below those of them that are elements of a pile.</param>
internal sealed record TypeTotal(string Name, int Count, long Bytes, long KeptBytes);
