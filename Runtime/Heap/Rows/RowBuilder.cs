namespace MemTrace;

/// <summary>Names the regions of a finished pass, and adds them up to rows.</summary>
internal static class RowBuilder
{
    // A host has hundreds of small services.
    private const long SmallestServiceRow = 1_000_000;

    // Any program has some keys and digests that it does not count.
    private const long LargestSumOfNoPile = 1_000_000;
    private const int TypesInARow = 3;

    private static readonly Label s_unnamed = new(HolderNames.Libraries, NamedBy.Nothing, HasBuffers: true);

    private enum NamedBy
    {
        Nothing,
        Service,
        Double,
        Closure,
        Program,
    }

    /// <param name="regions">Each comes after its parent.</param>
    /// <param name="services">Tells which have a container's services.</param>
    /// <returns>The rows, largest first.</returns>
    public static RecountedHolder[] Build(IReadOnlyList<Region> regions, ContainerServices services)
    {
        Part[] parts = NameParts(regions, services);
        HashSet<Region> withContainerCache = services.RegionsWithPlainCache;
        HashSet<string> smallServices =
        [
            .. parts
                .Where(part => part.Label.NamedBy == NamedBy.Service)
                .GroupBy(part => part.Label.Name)
                .Where(row => row.Sum(part => part.Bytes) < SmallestServiceRow && !row.Any(NeedsACount))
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

    public static Census TakeCensus(RegionTable regions, ContainerServices services)
    {
        var census = new Census { WalkedBytes = regions.Bytes, RecordBytes = regions.Records.Bytes };
        foreach (
            (Region region, Label label, _) in NameParts(regions.All, services).Where(part => !part.Label.IsOfDouble)
        )
        {
            foreach (TypeTally tally in region.Tallies.Where(tally => tally.Count > 0))
            {
                var key = new CensusKey(label.Name, tally.Type.Kind, region.IsShared);
                census.Add(
                    key,
                    new(tally.Count, tally.Bytes, tally.WatchedBytes, EmptyTailBytes: tally.EmptyTailBytes)
                );
                if (tally.SpareBytes > 0)
                    census.Add(
                        key with
                        {
                            Type = new(SpareCapacity.Of(key.Type.Type)!.ArrayType),
                        },
                        new(SpareBytes: tally.SpareBytes)
                    );
                if (tally.Sample is { } sample)
                    census.Samples.Add((key, sample));
                if (label.Field is { } field)
                    census.Fields.Add((label.Name, field));
            }
        }

        return census;
    }

    private static Part[] NameParts(IReadOnlyList<Region> regions, ContainerServices services)
    {
        HashSet<Region> ofContainers = services.Regions;
        Dictionary<Region, Label> labels = [];
        foreach (Region region in regions)
        {
            Label above = region.Parent is null ? s_unnamed : labels[region.Parent];
            labels.Add(
                region,
                region.IsBehindField
                    ? LabelOfService(region, above, ofContainers.Contains(region))
                    : LabelOf(region, above)
            );
        }

        return [.. regions.Select(region => new Part(region, labels[region], region.Bytes))];
    }

    private static Label LabelOfService(Region region, Label above, bool isOfContainer)
    {
        Label label = above with { HasBuffers = above.HasBuffers && region.Kind == RegionKind.Program };
        string? field = above.NamedBy == NamedBy.Program ? above.Name : above.Field;
        return isOfContainer ? label with { Name = region.Name!, NamedBy = NamedBy.Service, Field = field } : label;
    }

    private static bool NeedsACount(Part part) => part is { Label.HasBuffers: true, Region.Buffers.All: > 0 };

    private static Label LabelOf(Region region, Label above)
    {
        bool hasBuffers = region.Kind is RegionKind.Program or RegionKind.EntryCache;
        if (region.Owner is { IsLongLived: false })
            return above with { HasBuffers = hasBuffers && above.HasBuffers };
        if (region.Owner is { Facts.Role: ObjectRole.Closure })
        {
            bool isPartOfAbove = above.NamedBy == NamedBy.Program || above.IsOfDouble;
            return isPartOfAbove ? above : new(region.Name!, NamedBy.Closure, hasBuffers) { Field = above.Name };
        }

        NamedBy source = region.Kind switch
        {
            RegionKind.Services => NamedBy.Service,
            RegionKind.Double => NamedBy.Double,
            _ => NamedBy.Program,
        };
        bool isBelowAName = source == NamedBy.Service && above.NamedBy is NamedBy.Service or NamedBy.Program;
        bool isPartOfAField = region.Owner is { Facts.Holder.Shape.IsInner: true } && above.NamedBy == NamedBy.Program;
        bool isOfDouble = source == NamedBy.Double || (source == NamedBy.Service && above.IsOfDouble);
        if (isPartOfAField && region.Field!.IsEvent)
            return new Label(region.Name!, source, hasBuffers) { Field = above.Name };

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
                .GroupBy(tally => tally.Type.Kind)
                .Select(same => (Type: same.Key, Count: same.Sum(one => one.Count), Bytes: same.Sum(one => one.Bytes)))
                .OrderByDescending(type => type.Bytes)
                .Take(TypesInARow)
                .Select(type => new RecountedType(type.Type.Name, type.Count, type.Bytes)),
        ];
        return new RecountedHolder(name, parts.Sum(part => part.Bytes), SumBuffers(parts), types)
        {
            Fields = [.. parts.Select(part => part.Label.Field).OfType<string>().Distinct()],
            IsLeftOutDouble = Array.Exists(parts, IsLeftOutDouble),
            HasContainerCache = Array.Exists(parts, part => withContainerCache.Contains(part.Region)),
        };
    }

    private static BufferSums SumBuffers(Part[] row)
    {
        (BufferSums buffers, BufferSums small) = (default, default);
        foreach (Part part in row.Where(part => part.Label.HasBuffers))
            (buffers, small) = (buffers + part.Region.Buffers, small + part.Region.SmallArrays);
        return small.All > LargestSumOfNoPile ? buffers + small : buffers;
    }

    private static bool IsLeftOutDouble(Part part) =>
        part
            is {
                Label.NamedBy: NamedBy.Double,
                Region: { Kind: RegionKind.Double or RegionKind.Program, Buffers.Unwatched: > 0 }
            };

    // A service behind a double has its own name, and is the double's all the same.
    private readonly record struct Label(string Name, NamedBy NamedBy, bool HasBuffers, bool IsOfDouble = false)
    {
        /// <summary>If the row is a container's service, a closure or the event of an inner class, the holder through which the walk has reached it.</summary>
        public string? Field { get; init; }
    }

    private readonly record struct Part(Region Region, Label Label, long Bytes);
}
