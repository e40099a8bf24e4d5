namespace MemTrace.Hosting;

internal static class TraceExtensions
{
    /// <summary>The names of the nodes below the root that lead to this one.</summary>
    public static string[] PathFromRoot(this MemoryTrace node) =>
        node.Parent is { } parent ? [.. parent.PathFromRoot(), node.Name] : [];

    /// <summary>The sum, or <see cref="long.MaxValue"/> if it is larger.</summary>
    public static long SumBytes(this IEnumerable<MemoryHolder> holders) =>
        long.CreateSaturating(holders.Aggregate(Int128.Zero, (sum, holder) => sum + holder.Bytes));
}
