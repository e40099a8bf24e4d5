using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.Measuring.Dumps;

/// <summary>Computes <see cref="MemoryTrace.TotalBytes"/> of each live root trace from the private fields of its nodes.</summary>
internal sealed class TraceTotals(ClrRuntime runtime)
{
    private static readonly string s_traceType = typeof(MemoryTrace).FullName!;

    private readonly List<ClrObject> _nodes = [];

    public void AddObject(ulong address, TypeLayout layout)
    {
        if (layout.Type.Name == s_traceType)
            _nodes.Add(runtime.Heap.GetObject(address, layout.Source));
    }

    /// <summary>The default trace comes first, and then the largest.</summary>
    public List<TraceTotal> Read() =>
        [
            .. from node in _nodes
            group node by RootOf(node) into tree
            let total = new TraceTotal(IsDefault(tree.Key), Sum(tree))
            orderby total.IsDefault descending, total.Bytes descending
            select total,
        ];

    private static ClrObject RootOf(ClrObject node)
    {
        // The bound ends a cycle in a damaged dump.
        for (var depth = 0; depth < MemoryTrace.MaxDepth && ParentOf(node) is { IsNull: false } parent; depth++)
            node = parent;
        return node;
    }

    private static ClrObject ParentOf(ClrObject node) =>
        node.TryReadObjectField($"<{nameof(MemoryTrace.Parent)}>k__BackingField", out var parent) ? parent : default;

    private bool IsDefault(ClrObject root) =>
        root.Type?.GetStaticFieldByName("s_default")?.ReadObject(runtime.AppDomains[0]) == root;

    private static long? Sum(IEnumerable<ClrObject> nodes)
    {
        try
        {
            return long.CreateSaturating(
                nodes.SelectMany(AmountsAt).Aggregate(Int128.Zero, (sum, bytes) => sum + bytes)
            );
        }
        catch (ArgumentException)
        {
            // Another version of the package has other fields.
            return null;
        }
    }

    private static IEnumerable<long> AmountsAt(ClrObject node)
    {
        var own = node.ReadValueTypeField("_own");
        yield return own.ReadField<long>("_added");
        if (own.ReadObjectField("Claims") is { IsNull: false } claims)
        {
            yield return claims.ReadField<long>("_reservedBytes");
            yield return claims.ReadField<long>("_rentedBytes");
            if (claims.ReadObjectField("_measured") is { IsNull: false } measured)
                yield return measured.ReadField<long>("_bytes");
        }

        HashSet<ulong> seen = [];
        var charges = node.ReadObjectField("_charges");
        for (
            ;
            !charges.IsNull && seen.Add(charges.Address);
            charges = charges.ReadObjectField("<NextAtNode>k__BackingField")
        )
            yield return charges.ReadField<long>("_totalBytes");
    }
}

/// <summary>It has no name, because that is the content of an object.</summary>
/// <param name="IsDefault">It is <see cref="MemoryTrace.Default"/>.</param>
/// <param name="Bytes">Null if the program has a version of the package that the tool cannot read.</param>
internal sealed record TraceTotal(bool IsDefault, long? Bytes);
