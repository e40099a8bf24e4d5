using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.States;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Accepting;

/// <summary>Tells what the user has accepted, with a suppression or with a baseline entry for a <see cref="MemberPart"/>. Thread-safe.</summary>
internal sealed class Acceptances
{
    /// <summary>Each project that follows a compilation asks about the same places in it.</summary>
    private static readonly ConditionalWeakTable<
        Compilation,
        ConcurrentDictionary<(string Rule, Location Place), bool>
    > s_isSuppressed = new();

    private readonly LinkedProjects _projects;
    private readonly ILookup<Compilation?, Location> _holdersIn;
    private readonly HashSet<(Compilation? Project, CompiledEntry Entry)> _ofParts = [];
    private readonly Dictionary<Compilation, Allowances> _allowances = [];

    /// <summary>The entries for whole declarations that have moved. The compiler no longer applies them.</summary>
    private readonly List<EntryTarget> _moved = [];

    /// <inheritdoc cref="EntryTarget.AcceptsStore"/>
    private readonly List<EntryTarget> _ofStores = [];

    /// <summary>The entries for holders that name no symbol, and have found no namesake.</summary>
    private readonly List<(Compilation Project, CompiledEntry Entry)> _orphans = [];

    public Acceptances(LinkedProjects projects, IEnumerable<Holder> holders, Func<Compilation, EntryMatch> matchIn)
    {
        _projects = projects;
        _holdersIn = holders
            .Where(holder => holder.State >= HolderState.Undecided)
            .Select(holder => holder.Location)
            .ToLookup(OwnerOf);
        foreach (var project in projects.Projects.Select(project => project.Compilation))
        {
            var entries = CompiledEntry.AllOf(project).Where(entry => entry.IsForHolder).ToList();
            var targets = matchIn(project).TargetsOf(entries);
            var orphans = entries.Except(targets.Select(target => target.Entry));
            _orphans.AddRange(
                orphans.Where(entry => !entry.IsOf(Descriptors.MT5002AnalysisStopped)).Select(entry => (project, entry))
            );
            _ofStores.AddRange(targets.Where(target => target.MayAcceptStores));
            var moved = targets.FindAll(target => target.HasMoved);
            entries.AddRange(moved.Select(target => target.Current));
            _moved.AddRange(moved.Where(target => target.Entry.Part is null));
            foreach (var entry in entries.Where(entry => entry is { Part: not null, Max: null }))
                _ofParts.Add((project, entry));
            _allowances[project] = new(project, entries);
        }
    }

    /// <summary>The entries with a number for the parts of members, in the project of a place. They have followed their moves.</summary>
    public Allowances? AllowancesAt(Location place) => OwnerOf(place) is { } owner ? _allowances[owner] : null;

    /// <summary>A field that can be given several collections is accepted by their other fields only if each of them is.</summary>
    public bool Cover(Holder holder) =>
        Cover(Descriptors.MT1010UncountedHolder, holder.Location, MemberPart.OfHolder(holder.Kind, holder.Symbol))
        || (holder.Names is [_, ..] && holder.Names.All(fields => fields.Any(CoverField)));

    public bool CoverField(ISymbol field) =>
        Cover(Descriptors.MT1010UncountedHolder, field.Locations[0], MemberPart.OfField(field));

    /// <summary>The members of its class that the baseline accepts and the code no longer has.</summary>
    /// <remarks>The holder may be one of them after a rename. Their entries must not accept it, because it may also be new.</remarks>
    public List<string> OrphansBeside(ISymbol holder, Location location)
    {
        var names =
            from orphan in _orphans
            let name = EntryMatch.NamesOf(orphan.Entry.Member)
            where orphan.Project == OwnerOf(location) && name.Type == holder.ContainingType.Name
            select $"{name.Type}.{name.Member}";
        return [.. names.Distinct()];
    }

    public bool Cover(DiagnosticDescriptor rule, Location location, MemberPart? part) =>
        HasEntry(rule, location, part) || IsSuppressed(rule, location);

    /// <summary>Whether the compiler hides a diagnostic there.</summary>
    public bool IsSuppressed(DiagnosticDescriptor rule, Location location)
    {
        if (OwnerOf(location) is not { } owner)
            return false;
        var answers = s_isSuppressed.GetOrCreateValue(owner);
        if (answers.TryGetValue((rule.Id, location), out var known))
            return known;

        // Roslyn reads the whole baseline for each question, so the first one is about all holders of the project.
        var holders = rule.Id == Descriptors.MT1010UncountedHolder.Id ? _holdersIn[owner] : [];
        var places = holders.Where(place => !answers.ContainsKey((rule.Id, place))).Union([location]).ToList();
        var suppressed = ProjectDiagnostics.SuppressedInSource(rule, places, owner);
        foreach (var place in places)
            answers[(rule.Id, place)] = suppressed.Contains(place);
        return suppressed.Contains(location);
    }

    /// <summary>Whether an entry applies that the compiler does not read: one for the part, or one that has moved.</summary>
    public bool HasEntry(DiagnosticDescriptor rule, Location location, MemberPart? part) =>
        HasEntryForPart(rule, location, part)
        || _moved.Exists(target => target.Entry.IsOf(rule) && target.Contains(location));

    public bool HasEntryForPart(DiagnosticDescriptor rule, Location location, MemberPart? part) =>
        part is not null && _ofParts.Contains((OwnerOf(location), new(part.CheckId(rule), part.Member)));

    /// <inheritdoc cref="LimitEntries"/>
    public bool HasEntryForLender(Holder limit) =>
        _ofParts.Any(pair => pair.Project == OwnerOf(limit.Location) && LimitEntries.Accepts(pair.Entry, limit));

    public bool HasEntryForStore(Holder holder, HolderStore store) =>
        _ofStores.Exists(target => target.AcceptsStore(holder, store));

    private Compilation? OwnerOf(Location location) => _projects.OwnerOf(location.SourceTree);
}
