using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Computes <see cref="MemoryTrace.TotalBytes"/> of each live root trace from the private fields of its nodes.</summary>
internal sealed class TraceTotals(ClrRuntime runtime)
{
    private static readonly string s_traceType = typeof(MemoryTrace).FullName!;

    private readonly List<ClrObject> _nodes = [];
    private readonly HashSet<ulong> _hostRoots = [];

    // A host reads its holders on a trace of its own, which is no trace of the program.
    private readonly HashSet<ulong> _privateRoots = [];

    public void AddObject(ulong address, ReferenceLayout layout)
    {
        if (layout.Type.Name == s_traceType)
            _nodes.Add(runtime.Heap.GetObject(address, layout.Source));
        else if (layout.Type.Name == "MemTrace.Hosting.RootTrace")
            AddField(_hostRoots, "<Trace>k__BackingField");
        else if (layout.Type.Name == "MemTrace.Hosting.HolderReader")
            AddField(_privateRoots, "_own");

        void AddField(HashSet<ulong> roots, string name)
        {
            if (runtime.Heap.GetObject(address, layout.Source).TryReadObjectField(name, out var root))
                roots.Add(root.Address);
        }
    }

    /// <summary>The default trace comes first, and then the largest.</summary>
    public List<TraceTotal> Read() =>
        [
            .. from node in _nodes
            group node by RootOf(node) into tree
            where !_privateRoots.Contains(tree.Key.Address)
            let total = new TraceTotal(IsDefault(tree.Key), Sum(tree), _hostRoots.Contains(tree.Key.Address))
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
/// <param name="IsOfHost">It is the root that <c>AddMemTrace</c> has added.</param>
internal sealed record TraceTotal(bool IsDefault, long? Bytes, bool IsOfHost = false)
{
    public string Description =>
        IsDefault ? "MemoryTrace.Default"
        : IsOfHost ? "the host's trace"
        : "a root trace";
}
