namespace MemTrace;

/// <summary>The regions of one recount, and the rows that they add up to. Not thread-safe.</summary>
/// <remarks>
/// The first objects of a class are taken for long-lived, and their fields get regions. If the class turns out to be data,
/// those go to the row above them. So one walk both counts the classes and names the rows.
/// </remarks>
internal sealed class RegionTable
{
    // Invariant: a region comes after its parent.
    private readonly List<Region> _all = [];
    private readonly Dictionary<(string? Name, Region? Parent, RegionKind Kind), Region> _shared = [];

    public Region Libraries => Named(HolderNames.Libraries);

    public long Bytes => _all.Sum(region => region.Bytes);

    public Region Add(Region region)
    {
        _all.Add(region);
        return region;
    }

    /// <summary>The one region of a row that depends on no field above it.</summary>
    public Region Named(string name, RegionKind kind = RegionKind.Program) => Share(name, parent: null, kind);

    /// <summary>The part of a region's row that is of this kind.</summary>
    public Region PartOf(Region region, RegionKind kind) =>
        region.Kind == kind ? region : Share(name: null, region, kind);

    public void ClearBytes() => _all.ForEach(static region => (region.Bytes, region.BufferBytes) = (0, 0));

    public RecountedHolder[] ToHolders()
    {
        Dictionary<Region, Row> rows = [];
        foreach (Region region in _all)
            rows.Add(
                region,
                RowOf(region, region.Parent is null ? new Row(HolderNames.Libraries, true) : rows[region.Parent])
            );

        return
        [
            .. rows.Where(pair => pair.Key.Bytes > 0)
                .GroupBy(pair => pair.Value.Name)
                .Select(row => new RecountedHolder(
                    row.Key,
                    row.Sum(pair => pair.Key.Bytes),
                    row.Sum(pair => pair.Value.HasBuffers ? pair.Key.BufferBytes : 0)
                ))
                .OrderByDescending(holder => holder.Bytes)
                .ThenBy(holder => holder.Name, StringComparer.Ordinal),
        ];
    }

    private static Row RowOf(Region region, Row above)
    {
        bool hasBuffers = region.Kind is RegionKind.Program or RegionKind.EntryCache;
        if (region.Owner is { IsLongLived: false })
            return above with { HasBuffers = hasBuffers && above.HasBuffers };

        bool yieldsName = region.Owner is { Layout.Holder.IsInner: true } && above.Name != HolderNames.Libraries;
        return new Row(yieldsName ? above.Name : region.Name ?? above.Name, hasBuffers);
    }

    private Region Share(string? name, Region? parent, RegionKind kind)
    {
        if (!_shared.TryGetValue((name, parent, kind), out Region? region))
            _shared.Add((name, parent, kind), region = Add(new Region(name, parent, kind)));
        return region;
    }

    private readonly record struct Row(string Name, bool HasBuffers);
}
