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

    /// <param name="regions">Each comes after its parent.</param>
    /// <param name="withContainerCache">The result of <see cref="MemoryCacheSites"/>.</param>
    /// <returns>The rows, largest first.</returns>
    public static RecountedHolder[] Build(IReadOnlyList<Region> regions, HashSet<Region> withContainerCache)
    {
        Part[] parts = NameParts(regions);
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
                .Select(row => BuildRow(row.Key, [.. row], withContainerCache))
                .OrderByDescending(holder => holder.Bytes)
                .ThenBy(holder => holder.Name, StringComparer.Ordinal),
        ];
    }

    /// <summary>All objects by row and type, apart from those that only test doubles keep.</summary>
    public static List<CensusEntry> TakeCensus(IReadOnlyList<Region> regions)
    {
        List<CensusEntry> census = [];
        foreach ((Region region, Label label, _) in NameParts(regions).Where(part => !part.Label.IsOfDouble))
        {
            foreach (TypeTally tally in region.Tallies.Where(tally => tally.Count > 0))
            {
                Type type = tally.Type.Type;
                census.Add(new(label.Name, type, tally.Count, tally.Bytes, tally.WatchedBytes));
                if (tally.SpareBytes > 0)
                    census.Add(new(label.Name, SpareCapacity.Of(type)!.ArrayType, SpareBytes: tally.SpareBytes));
            }
        }

        return census;
    }

    private static Part[] NameParts(IReadOnlyList<Region> regions)
    {
        Dictionary<Region, Label> labels = [];
        foreach (Region region in regions)
            labels.Add(region, LabelOf(region, region.Parent is null ? s_unnamed : labels[region.Parent]));
        return [.. regions.Select(region => new Part(region, labels[region], region.Tallies.Sum(one => one.Bytes)))];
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
        bool isOfDouble = source == NamedBy.Double || (source == NamedBy.Service && above.IsOfDouble);
        return region.Name is null || isBelowAName || isPartOfAField
            ? above with
            {
                HasBuffers = hasBuffers,
            }
            : new Label(region.Name, source, hasBuffers, isOfDouble);
    }

    private static RecountedHolder BuildRow(string name, Part[] parts, HashSet<Region> withContainerCache)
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
            HasContainerCache = Array.Exists(parts, part => withContainerCache.Contains(part.Region)),
        };
    }

    private static bool IsLeftOutDouble(Part part) =>
        part
            is {
                Label.NamedBy: NamedBy.Double,
                Region: { Kind: RegionKind.Double or RegionKind.Program, Buffers.Unwatched: > 0 }
            };

    // A service behind a double has its own name, and is the double's all the same.
    private readonly record struct Label(string Name, NamedBy NamedBy, bool HasBuffers, bool IsOfDouble = false);

    private readonly record struct Part(Region Region, Label Label, long Bytes);
}
