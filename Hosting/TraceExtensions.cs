namespace MemTrace.Hosting;

internal static class TraceExtensions
{
    /// <summary>The names of the nodes below the root that lead to this one.</summary>
    public static string[] PathFromRoot(this MemoryTrace node) =>
        node.Parent is { } parent ? [.. parent.PathFromRoot(), node.Name] : [];

    /// <summary>The names from the root to this node, for messages.</summary>
    public static string FullName(this MemoryTrace node) =>
        node.Parent is { } parent ? $"{parent.FullName()}/{node.Name}" : node.Name;

    /// <summary>The lowest limit of this node and those above it, or <see cref="long.MaxValue"/>.</summary>
    public static long LowestLimit(this MemoryTrace node) =>
        Math.Min(node.LimitBytes ?? long.MaxValue, node.Parent?.LowestLimit() ?? long.MaxValue);

    /// <summary>The sum, or <see cref="long.MaxValue"/> if it is larger.</summary>
    public static long SumBytes<T>(this IEnumerable<T> items, Func<T, long> bytes) =>
        long.CreateSaturating(items.Aggregate(Int128.Zero, (sum, item) => sum + bytes(item)));
}
