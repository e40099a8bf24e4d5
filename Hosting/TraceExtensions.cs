namespace MemTrace.Hosting;

internal static class TraceExtensions
{
    /// <summary>The names of the nodes below the root that lead to this one.</summary>
    public static string[] PathFromRoot(this MemoryTrace node) =>
        node.Parent is { } parent ? [.. parent.PathFromRoot(), node.Name] : [];

    /// <summary>The names from the root to this node, for messages.</summary>
    public static string FullName(this MemoryTrace node) =>
        node.Parent is { } parent ? $"{parent.FullName()}/{node.Name}" : node.Name;

    /// <summary>The sum, or <see cref="long.MaxValue"/> if it is larger.</summary>
    public static long SumBytes<T>(this IEnumerable<T> items, Func<T, long> bytes) =>
        long.CreateSaturating(items.Aggregate(Int128.Zero, (sum, item) => sum + bytes(item)));
}
