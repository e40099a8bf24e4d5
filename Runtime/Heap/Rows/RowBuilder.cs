namespace MemTrace;

/// <summary>Names the regions of a finished pass, and adds them up to rows.</summary>
internal static class RowBuilder
{
    // A host has hundreds of small services.
    private const long SmallestServiceRow = 1_000_000;
    private const int TypesInARow = 3;

    private static readonly Label s_unnamed = new(HolderNames.Libraries, NamedBy.Nothing, HasBuffers: true);

    private enum NamedBy
    {
        Nothing,
        Service,
        Double,
        Program,
    }

    /// <returns>The rows, largest first.</returns>
    public static RecountedHolder[] Build(IReadOnlyList<Region> regions)
    {
        Dictionary<Region, Label> labels = [];
        foreach (Region region in regions)
            labels.Add(region, LabelOf(region, region.Parent is null ? s_unnamed : labels[region.Parent]));

        Part[] parts =
        [
            .. regions.Select(region => new Part(region, labels[region], region.Tallies.Sum(one => one.Bytes))),
        ];
        HashSet<string> smallServices =
        [
            .. parts
                .Where(part => part.Label.NamedBy == NamedBy.Service)
                .GroupBy(part => part.Label.Name)
                .Where(row => row.Sum(part => part.Bytes) < SmallestServiceRow)
                .Select(row => row.Key),
        ];
        return
        [
            .. parts
                .Where(part => part.Bytes > 0)
                .GroupBy(part => smallServices.Contains(part.Label.Name) ? HolderNames.Libraries : part.Label.Name)
                .Select(row => BuildRow(row.Key, [.. row]))
                .OrderByDescending(holder => holder.Bytes)
                .ThenBy(holder => holder.Name, StringComparer.Ordinal),
        ];
    }

    private static Label LabelOf(Region region, Label above)
    {
        bool hasBuffers = region.Kind is RegionKind.Program or RegionKind.EntryCache;
        if (region.Owner is { IsLongLived: false })
            return above with { HasBuffers = hasBuffers && above.HasBuffers };

        NamedBy source = region.Kind switch
        {
            RegionKind.Services => NamedBy.Service,
            RegionKind.Double => NamedBy.Double,
            _ => NamedBy.Program,
        };
        bool isBelowAName = source == NamedBy.Service && above.NamedBy is NamedBy.Service or NamedBy.Program;
        bool isPartOfAField = region.Owner is { Facts.Holder.IsInner: true } && above.NamedBy == NamedBy.Program;
        return region.Name is null || isBelowAName || isPartOfAField
            ? above with
            {
                HasBuffers = hasBuffers,
            }
            : new Label(region.Name, source, hasBuffers);
    }

    private static RecountedHolder BuildRow(string name, Part[] parts)
    {
        RecountedType[] types =
        [
            .. parts
                .SelectMany(part => part.Region.Tallies)
                .Where(tally => tally.Count > 0)
                .GroupBy(tally => tally.Type.Type)
                .Select(same => (Type: same.Key, Count: same.Sum(one => one.Count), Bytes: same.Sum(one => one.Bytes)))
                .OrderByDescending(type => type.Bytes)
                .Take(TypesInARow)
                .Select(type => new RecountedType(HolderNames.OfType(type.Type), type.Count, type.Bytes)),
        ];
        BufferSums buffers = parts
            .Where(part => part.Label.HasBuffers)
            .Aggregate(default(BufferSums), (sum, part) => sum + part.Region.Buffers);
        return new RecountedHolder(name, parts.Sum(part => part.Bytes), buffers, types)
        {
            IsLeftOutDouble = Array.Exists(parts, IsLeftOutDouble),
            HasPlainMemoryCache = HasType(parts, "MemoryCache") && !HasType(parts, "TracedMemoryCache"),
        };
    }

    private static bool IsLeftOutDouble(Part part) =>
        part
            is {
                Label.NamedBy: NamedBy.Double,
                Region: { Kind: RegionKind.Double or RegionKind.Program, Buffers.Unwatched: > 0 }
            };

    private static bool HasType(Part[] parts, string name) =>
        parts
            .SelectMany(part => part.Region.Tallies)
            .Any(tally => tally is { Count: > 0, Type.IsOfProgram: false } && tally.Type.Type.Name == name);

    private readonly record struct Label(string Name, NamedBy NamedBy, bool HasBuffers);

    private readonly record struct Part(Region Region, Label Label, long Bytes);
}
