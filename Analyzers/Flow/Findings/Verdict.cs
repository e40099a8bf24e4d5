using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>How a copy's life ended with something left to do.</summary>
/// <param name="Missing">Portions that were not reported.</param>
/// <param name="IsPart">Something else of the copy was reported.</param>
/// <param name="NeedsRelease">It was reported and not released.</param>
/// <param name="Path">The branches that lead there.</param>
/// <param name="End">Where the last name was lost, or the member was left.</param>
/// <param name="Thrown">The exception that left the member; null on a normal way.</param>
/// <param name="TakenAt">Where it was taken out of what owned it.</param>
/// <param name="IsLeftOut">Not taken out of the collection before others of it were summed: where their sum is reported, it is the part that the sum leaves out.</param>
/// <param name="IsStillCounted">It was released, but its bytes had been reported as a number.</param>
/// <param name="IsImprecise">Paths were joined: it counts only where nothing ever discharges the copy.</param>
internal sealed record Loss(
    MemoryPortion Missing, bool IsPart, bool NeedsRelease, PathNode? Path, Location End, Thrown? Thrown, Location? TakenAt = null, bool IsImprecise = false, bool IsMany = false, bool IsLeftOut = false,
    bool IsStillCounted = false);

/// <summary>Something that happened to a copy at a place: a second report, a wrong amount.</summary>
internal sealed record Event(Place Place, PathNode? Path, MemoryPortion Portion, string Note)
{
    public Location Location => Place.Location;
}

/// <summary>All that was seen of the copies of one site.</summary>
internal sealed class SiteRecord
{
    private const int MaximumPaths = 16;

    /// <summary>The portions that were reported anywhere.</summary>
    public MemoryPortion Reported { get; set; }

    public bool AnyReport => Reported != MemoryPortion.None;

    public bool AnyMove { get; set; }

    /// <summary>Stored in an owned field or collection.</summary>
    public bool AnyStore { get; set; }

    /// <summary>Bytes of several entries or elements were reported as one number.</summary>
    public bool AnySum { get; set; }

    /// <summary>Code looks at its entries.</summary>
    public bool AnyEntry { get; set; }

    /// <summary>Numbers that count some of its entries were reported.</summary>
    public bool AnyShare { get; set; }

    public bool AnyRelease { get; set; }

    /// <summary>Nobody was left to discharge it, on some path at least, or on one of several that were joined.</summary>
    public bool IsPerhapsLost { get; set; }

    /// <summary>Something was reported, handed over or released of it.</summary>
    public bool IsDischargedHere { get; set; }

    /// <summary>The last of several that share it discharges it: the others leave it as it is.</summary>
    public bool IsLeftToLast { get; set; }

    /// <summary>Where copies were taken out of what owned them that then were, or had been, reported.</summary>
    public HashSet<Location> DischargedWhereTaken { get; } = new();

    /// <summary>Some of the paths on which nothing was left to do.</summary>
    public List<PathNode?> GoodPaths { get; } = new();

    public List<Loss> Losses { get; } = new();

    public Dictionary<Location, Event> ReportedTwice { get; } = new();

    public Dictionary<Location, Event> WrongAmounts { get; } = new();

    /// <summary>Where shares were reported that add up to the whole: no amount there is wrong.</summary>
    public HashSet<Location> Divided { get; } = new();

    public Dictionary<Location, Event> ReleasedTwice { get; } = new();

    public Dictionary<Location, Event> ReleasedUnreported { get; } = new();

    /// <summary>Amounts that were given back where nothing was reported, of a copy that has nothing to be released.</summary>
    public Dictionary<Location, Event> SubtractedForAdded { get; } = new();

    /// <summary>Where a size was given back that was read after a change, and never reported.</summary>
    public Dictionary<Location, Event> GivenBackChanged { get; } = new();

    /// <summary>While its bytes counted as a number, another number was added or given back: that may be by how much it has changed.</summary>
    public bool AnyAdjustment { get; set; }

    public Dictionary<Location, Event> UsedAfterRelease { get; } = new();

    public Dictionary<Location, Event> HeldAcross { get; } = new();

    public Dictionary<Location, Event> HandedOut { get; } = new();

    /// <summary>Amounts of other copies' bytes that were reported while this copy waited.</summary>
    public Dictionary<Location, Event> OthersAmounts { get; } = new();

    /// <summary>The wrong number that private code reports of a copy, <c>trace.Add(batch.Count); return batch;</c>, is what its callers miss the report for.</summary>
    public void AddWrongNumbers(SiteRecord inner)
    {
        Divided.UnionWith(inner.Divided);
        Add(WrongAmounts, inner.WrongAmounts);
        Add(OthersAmounts, inner.OthersAmounts);

        static void Add(Dictionary<Location, Event> events, Dictionary<Location, Event> more)
        {
            foreach (var happened in more.Where(happened => !events.ContainsKey(happened.Key)))
                events.Add(happened.Key, happened.Value);
        }
    }

    public void NoteGood(PathNode? path)
    {
        if (GoodPaths.Count < MaximumPaths && !GoodPaths.Contains(path))
            GoodPaths.Add(path);
    }

    /// <summary>Hand-written finally blocks that report or release the copy.</summary>
    public HashSet<ControlFlowRegion> Finallies { get; } = new();

    /// <summary>Those in a loop over many, that do so for the one element of their round: <c>foreach (…) try { … } finally { Report(batch); }</c>.</summary>
    public HashSet<ControlFlowRegion> FinalliesOfOne { get; } = new();
}

/// <summary>Collects what the paths of one root show, copy by copy. Recording the same twice changes nothing.</summary>
internal sealed class Verdict
{
    private readonly Dictionary<AcquisitionSite, SiteRecord> _records = new();
    private readonly List<AcquisitionSite> _order = new();

    public IEnumerable<(AcquisitionSite Site, SiteRecord Record)> Records => _order.Select(s => (s, _records[s]));

    /// <summary>The private code that was followed.</summary>
    public HashSet<IMethodSymbol> Followed { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>Where that code acquires what it loses before it returns.</summary>
    public HashSet<Location> LostInCallees { get; } = [];

    /// <summary>Fields keep something that the callers of private code may discharge.</summary>
    public bool IsLeftToCallers { get; set; }

    /// <summary>Something is lost that owned fields held when the member began.</summary>
    public bool LosesContents => Contents.Any(record => record.Losses.Count > 0);

    /// <summary>Where something is surely lost, and no exception is to blame.</summary>
    public IEnumerable<Location> PlacesOfLosses =>
        _records.Values.SelectMany(record => record.Losses.Where(loss => loss.Thrown is null && !(loss.IsImprecise && (record.AnyMove || record.AnyReport)))).Select(PlaceOf);

    private IEnumerable<SiteRecord> Contents => _order.Where(site => site.Kind == SiteKind.OwnedField).Select(site => _records[site]);

    /// <summary>Leaves that to the callers, and with it how long it was held until then.</summary>
    /// <param name="goesOnAlone">The member goes on after its callers, who do not know what others have put into its collections by then.</param>
    /// <param name="except">Where callers were found to lose something themselves.</param>
    public void ForgetLostContents(bool goesOnAlone, ICollection<Location>? except = null)
    {
        foreach (var record in _order.Where(site => site.Kind == SiteKind.OwnedField && !(goesOnAlone && site is { IsElement: true, Symbol.Field.IsReadOnly: true })).Select(site => _records[site]).Where(record => record.Losses.Count > 0))
        {
            record.Losses.RemoveAll(loss => except?.Contains(PlaceOf(loss)) != true);
            if (record.Losses.Count == 0)
                record.HeldAcross.Clear();
        }
    }

    private static Location PlaceOf(Loss loss) => loss.TakenAt ?? loss.End;

    /// <summary>What was done to copies while an owned field or collection held them, for when they turn out to stay there.</summary>
    public Dictionary<Location, Event> InPlace { get; } = new();

    /// <summary>Parameters whose bytes the member reports although no contract says so.</summary>
    public Dictionary<ISymbol, Event> UnmentionedReports { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>Contracts that the member itself does not keep.</summary>
    public List<(ISymbol Subject, Location Location, string Reason)> BrokenContracts { get; } = new();

    public SiteRecord Of(AcquisitionSite site)
    {
        if (!_records.TryGetValue(site, out var record))
        {
            _records[site] = record = new SiteRecord();
            _order.Add(site);
        }

        return record;
    }

    /// <summary>Forgets the copies of other roots, which are judged by themselves.</summary>
    public void KeepThoseOf(Frame root) => _order.RemoveAll(site => site.Frame.Root != root && _records.Remove(site));

    public static void Note(Dictionary<Location, Event> events, Place place, PathNode? path, MemoryPortion portion, string note)
    {
        if (!events.TryGetValue(place.Location, out var known))
            events[place.Location] = new Event(place, path, portion, note);
        else if (known.Note == note)
            events[place.Location] = known with { Place = Place.Earlier(known.Place, place), Portion = known.Portion | portion };
    }

    public static void NoteAll(Dictionary<Location, Event> events, Dictionary<Location, Event> more)
    {
        foreach (var happened in more.Values)
            Note(events, happened.Place, happened.Path, happened.Portion, happened.Note);
    }

    public void Lose(AcquisitionSite site, Loss loss)
    {
        var losses = Of(site).Losses;
        foreach (var known in losses)
        {
            if (known.Missing == loss.Missing && known.IsPart == loss.IsPart && known.NeedsRelease == loss.NeedsRelease && known.IsMany == loss.IsMany && known.IsLeftOut == loss.IsLeftOut && (loss.IsImprecise || !known.IsImprecise) &&
                known.End.Equals(loss.End) && Equals(known.Thrown?.IsExplicit, loss.Thrown?.IsExplicit) && Equals(known.Thrown?.IsCaught, loss.Thrown?.IsCaught) &&
                (loss.Thrown is null || loss.Thrown.Finallies.All(known.Thrown!.Finallies.Contains)))
            {
                return;
            }
        }

        losses.Add(loss);
    }
}
