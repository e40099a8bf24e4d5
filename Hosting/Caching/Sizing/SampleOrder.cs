using System.Numerics;

namespace MemTrace.Hosting;

/// <summary>Orders the indexes of an array in batches of doubling size, each of which is spread evenly over the array.</summary>
/// <remarks>
/// The indexes are the leaves of a binary tree, in which each node prefers one child at random. The batch of a height has
/// one leaf for each node of that height, below its other child. The tree is the same for all lengths. So a list and a
/// dictionary that was filled from it have the same items in their samples, and a walk notices that they share them.
/// </remarks>
internal static class SampleOrder
{
    /// <summary>The height of the first batch. It has only the leaf that the root prefers.</summary>
    public static int TopHeight(long length) => BitOperations.Log2(BitOperations.RoundUpToPowerOf2((ulong)length)) + 1;

    /// <summary>The node's index in the batch of its height. That of the last node may be beyond the array.</summary>
    public static long IndexOf(long node, int height, int topHeight)
    {
        node = height == topHeight ? 0 : PreferredChild(node, height) ^ 1;
        while (--height > 0)
            node = PreferredChild(node, height);
        return node;
    }

    private static long PreferredChild(long node, int height)
    {
        uint hash = Hashing.Scatter((int)(node * 64 + height));
        return 2 * node + (Hashing.Scatter((int)(hash ^ hash >> 15)) >> 31);
    }
}
