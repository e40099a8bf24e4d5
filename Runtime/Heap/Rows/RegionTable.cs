namespace MemTrace;

/// <summary>The regions of one recount. Not thread-safe.</summary>
/// <remarks>
/// The first objects of a class are taken for long-lived, and their fields get regions. If the class turns out to be data,
/// those go to the row above them. So one pass both counts the classes and names the rows.
/// </remarks>
internal sealed class RegionTable
{
    private readonly List<Region> _all = [];
    private readonly Dictionary<(string? Name, Region? Parent, RegionKind Kind), Region> _shared = [];
    private readonly Dictionary<string, Region> _ofProcess = [];

    /// <summary>A region comes after its parent.</summary>
    public IReadOnlyList<Region> All => _all;

    /// <summary>What nothing names.</summary>
    public Region Libraries => Share(name: null, parent: null, RegionKind.Program);

    /// <summary>What a growth test keeps for itself.</summary>
    public Region Records => Named(nameof(Records), RegionKind.Double);

    public long Bytes => _all.Sum(region => region.Bytes);

    public Region Add(Region region)
    {
        _all.Add(region);
        return region;
    }

    /// <summary>A new region for a field of an object that is taken for long-lived.</summary>
    public Region AddField(RowType type, int field, Region above)
    {
        HolderClass holder = type.Facts.Holder!;
        bool isPool = type.Facts.Role == ObjectRole.Pool;
        bool isCache = holder.IsCache || (holder.Shape.IsInner && above.Turn == Turn.Caches);
        return Add(
            new Region(holder.Fields[field].Name, above, isPool ? RegionKind.Pool : RegionKind.Program)
            {
                Owner = type,
                Field = holder.Fields[field],
                Turn =
                    isPool ? Turn.Rest
                    : isCache ? Turn.Caches
                    : Turn.Fields,
            }
        );
    }

    /// <summary>The one region of a row that depends on no field above it.</summary>
    public Region Named(string name, RegionKind kind = RegionKind.Program) => Share(name, parent: null, kind);

    /// <summary>The one region of a row beyond a growth test's own roots.</summary>
    public Region Shared(string name) =>
        _ofProcess.GetValueOrDefault(name)
        ?? (_ofProcess[name] = Add(new(name, parent: null, RegionKind.Program) { IsShared = true }));

    /// <summary>The part of a region that is of this kind.</summary>
    public Region PartOf(Region region, RegionKind kind, string? name = null) =>
        region.Kind == kind ? region : Share(name, region, kind);

    /// <summary>The region of a service that the program refers to. A memory cache has the program's data, so it keeps the kind and the turn.</summary>
    public Region BehindField(Region field, TypeFacts service)
    {
        RegionKind kind = service.Role == ObjectRole.Service ? RegionKind.Services : field.Kind;
        return Share(service.ServiceName, field, kind, isBehindField: true);
    }

    public void Clear() => _all.ForEach(static region => region.Clear());

    private Region Share(string? name, Region? parent, RegionKind kind, bool isBehindField = false)
    {
        if (!_shared.TryGetValue((name, parent, kind), out Region? region))
        {
            Turn turn = isBehindField && kind == RegionKind.Program ? parent!.Turn : Turn.Fields;
            region = Add(new Region(name, parent, kind) { IsBehindField = isBehindField, Turn = turn });
            _shared.Add((name, parent, kind), region);
        }

        return region;
    }
}
