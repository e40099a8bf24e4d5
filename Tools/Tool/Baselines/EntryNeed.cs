using MemTrace.Tool.Checking;

namespace MemTrace.Tool.Baselines;

/// <summary>The findings that share one new entry.</summary>
/// <param name="sightings">Each finding, once for each run that has it.</param>
internal sealed class EntryNeed(List<EntryNeed.Sighting> sightings)
{
    public IEnumerable<ReportedFinding> Findings => sightings.Select(sighting => sighting.Finding);

    /// <summary>The most findings that the analyzer can count at once: those in one file, for one framework.</summary>
    public int Count =>
        sightings
            .GroupBy(sighting => (sighting.Target, sighting.Finding.Place?.Path), sighting => sighting.Finding.Place)
            .Max(places => places.Distinct().Count());

    /// <inheritdoc cref="EntryKeys.Accepting"/>
    public IEnumerable<(string CheckId, string Member)> Accepting =>
        Findings.SelectMany(EntryKeys.Accepting).Distinct();

    /// <summary>It has the text of a stored entry with its key, or else the justification of a wider one.</summary>
    public BaselineEntry ToEntry(ILookup<(string, string), BaselineEntry> stored)
    {
        var finding = sightings[0].Finding;
        var (key, isSingle) = (EntryKeys.Of(finding), EntryKeys.NamesOneFinding(finding));
        var rule = isSingle ? EntryKeys.HolderRuleOf(finding) : finding.Rule;
        var entry = new BaselineEntry(
            key.CheckId,
            key.Member,
            BaselineFile.AttributeFor(rule, key.Member, key.CheckId),
            []
        );
        if (Accepting.SelectMany(wider => stored[wider]).FirstOrDefault() is { } old)
            entry = old.Key == key ? old : BaselineFile.WithJustificationOf(entry, old);
        return BaselineFile.WithMax(entry, isSingle ? null : Count) with
        {
            Builds = [.. sightings.SelectMany(sighting => sighting.Builds).Distinct()],
        };
    }

    /// <param name="Finding">The finding.</param>
    /// <param name="Target">The project and framework that has it.</param>
    /// <param name="Builds">All that a check must include to find it.</param>
    internal sealed record Sighting(ReportedFinding Finding, Build Target, IReadOnlyList<Build> Builds);
}
