using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>The size of the elements of each collection that a counter adds up.</summary>
internal sealed class Measure(Dictionary<Field, SizeFormula> sizes)
{
    public IEnumerable<Field> Collections => sizes.Keys;

    public string Text => string.Join(", ", sizes.Select(size => $"{size.Key.Name}: {size.Value.Text}"));

    public SizeFormula? SizeIn(Field collection) => sizes.TryGetValue(collection, out var size) ? size : null;

    public Measure With(Field collection, SizeFormula size) => new(new(sizes) { [collection] = size });

    public Measure Without(IEnumerable<Field> collections) =>
        new(sizes.Keys.Except(collections).ToDictionary(field => field, field => sizes[field]));
}

/// <summary>Finds what a counter measures, from what its members do. Where they disagree, the insertions are right.</summary>
/// <remarks>
/// There may be several answers. A cache often keeps each element in two collections, such as a dictionary and a list, and either
/// can stand for both. A path is right if it is right by one of the answers.
/// </remarks>
internal static class Measures
{
    public const int MaxCount = 8;

    /// <summary>Empty if the counter measures no collection.</summary>
    public static List<Measure> From(List<SizeSample> samples)
    {
        var constants = ConstantSizes(samples);

        // An amount that includes the constant of another collection is not the size of one element.
        samples = samples.FindAll(sample => !sample.Changes.Exists(change => constants.ContainsKey(change.Collection)));
        var sized = SizedChanges(samples).ToLookup(change => change.Collection);
        var collections = sized
            .Select(changes => changes.Key)
            .OrderBy(field => field.Name, StringComparer.Ordinal)
            .ToList();
        List<Measure> measures = [new(constants)];
        foreach (var mirrors in MirrorGroups(collections, samples))
        {
            // A collection that only gets the elements is a log of them, and no mirror.
            var complete = mirrors.FindAll(field => GoesBothWays(sized[field])) is { Count: > 0 } both ? both : mirrors;
            measures =
            [
                .. measures
                    .SelectMany(measure =>
                        complete.SelectMany(field => SizesOf(field, samples).Select(size => measure.With(field, size)))
                    )
                    .Take(MaxCount),
            ];
        }

        return collections.Count == 0 ? [] : measures;
    }

    public static List<Measure> Distinct(IEnumerable<Measure> measures) =>
        [.. measures.GroupBy(measure => measure.Text, (_, same) => same.First())];

    public static List<SampledChange> SizedChanges(List<SizeSample> samples) =>
        [.. samples.SelectMany(sample => sample.Changes).Where(HasOwnSize)];

    /// <summary>Whether an update goes to the wrong counter: this one has another collection, and the right one lacks the update.</summary>
    public static bool IsStray(SampledChange change, List<SampledChange> own, IEnumerable<List<SampledChange>> others)
    {
        return !GoesBothWays(own.Where(IsSameCollection))
            && own.Exists(other => other.IsInsertion && !IsSameCollection(other))
            && others.Any(counted => HasBetterClaim(counted) && !counted.Exists(other => other.Site == change.Site));

        bool IsSameCollection(SampledChange other) => other.Collection == change.Collection;

        bool HasBetterClaim(List<SampledChange> counted) =>
            counted.Where(IsSameCollection).Any(other => other.IsInsertion || counted.TrueForAll(IsSameCollection));
    }

    private static bool HasOwnSize(SampledChange change) => change.Sizes.Exists(size => size.DependsOnEntry);

    private static bool GoesBothWays(IEnumerable<SampledChange> changes) =>
        changes.Select(change => change.IsInsertion).Distinct().Count() == 2;

    /// <summary>Collections mirror each other if one amount was the size of an element in each.</summary>
    private static List<List<Field>> MirrorGroups(List<Field> collections, List<SizeSample> samples)
    {
        var groups = collections.ConvertAll<List<Field>>(collection => [collection]);
        foreach (var sample in samples)
        {
            var together = groups.FindAll(group =>
                sample.Changes.Exists(change => (HasOwnSize(change) || IsInTableOfSizes(change)) && group.Contains(change.Collection))
            );
            groups =
                together.Count < 2
                    ? groups
                    : [.. groups.Except(together), [.. collections.Intersect(together.SelectMany(group => group))]];
        }

        return groups;
    }

    /// <summary>A table of sizes may repeat a number of the entries. A removal from both then subtracts only that of the entry.</summary>
    private static bool IsInTableOfSizes(SampledChange change) =>
        change.Collection.IsDictionary && change.Collection.ValueType?.Has(TypeTraits.Number) == true;

    /// <summary>The plainest insertion decides. The last criterion only makes the choice independent of the order of the members.</summary>
    private static List<SizeFormula> SizesOf(Field collection, List<SizeSample> samples)
    {
        // A later stage has no insertion with an amount. Its elements bring the overhead that they got in an earlier one.
        var addsOverhead = SizedChanges(samples).Exists(change => change is { IsInsertion: true, HasConstant: true });
        var ranked = (
            from sample in samples
            from change in sample.Changes
            where change.Collection == collection && HasOwnSize(change)
            let fitsInsertions = change.IsInsertion || change.HasConstant == addsOverhead
            let plainness = (change.IsInsertion, !sample.HasOverhead, fitsInsertions, -sample.Changes.Count)
            orderby plainness descending, TermsOf(change) descending, change.Sizes[0].Text
            select change
        ).ToList();
        var fuller = ranked.Find(other => ranked[0].MayHideLength && TermsOf(other) > TermsOf(ranked[0]));
        var best = fuller ?? ranked[0];

        // An insertion of 'new byte[3]' adds 3 where a removal subtracts 'item.Tag.Length'. Both are the same size.
        var equivalent = ranked
            .SelectMany(change => change.Sizes)
            .Where(size => best.Sizes.Exists(own => own.Text == size.With(best.ConstantLengths).Text));
        return [.. best.Sizes.Concat(equivalent).GroupBy(size => size.Text, (_, same) => same.First())];

        static int TermsOf(SampledChange change) => change.Sizes.Max(size => size.TermCount);
    }

    /// <summary>The collections for whose elements, when nothing else changes, the counter always changes by the same constant.</summary>
    private static Dictionary<Field, SizeFormula> ConstantSizes(List<SizeSample> samples) =>
        samples
            .Where(sample => sample is { HasOverhead: false, Changes: [{ Sizes: [_, ..] }] })
            .GroupBy(sample => sample.Changes[0].Collection, sample => sample.Changes[0].Sizes[0])
            .Where(sizes => sizes.All(size => !size.DependsOnEntry && size.Text == sizes.First().Text))
            .Where(sizes => !IsEverFree(sizes.Key, samples))
            .ToDictionary(sizes => sizes.Key, sizes => sizes.First());

    /// <summary>Whether some insertion adds no constant. The collection then only runs beside the counted one, as a table of times does.</summary>
    private static bool IsEverFree(Field collection, List<SizeSample> samples) =>
        samples
            .SelectMany(sample => sample.Changes)
            .Any(change => change.Collection == collection && change is { IsInsertion: true, HasConstant: false });
}
