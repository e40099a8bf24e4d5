using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings.Accepting;
using MemTrace.Analyzers.Holders;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Holding;

/// <summary>Decides which holders get a diagnostic, beside the findings of the path engine. Thread-safe.</summary>
internal sealed class HolderFindings
{
    private readonly FoundHolders _found;
    private readonly ILookup<SyntaxTree?, Holder> _inFile;

    /// <param name="projects">The code.</param>
    /// <param name="bind">Gives the semantic model of a file, so that both analyses can share it.</param>
    /// <param name="pathFindings">What the other rules show in a file.</param>
    /// <param name="cancellation">Ends the analysis.</param>
    /// <param name="find">Gives the holders of an empty graph. By default, it runs the analysis.</param>
    public HolderFindings(
        LinkedProjects projects,
        Func<Compilation, SyntaxTree, SemanticModel> bind,
        Func<SyntaxTree, CancellationToken, IEnumerable<PathFinding>> pathFindings,
        CancellationToken cancellation,
        Func<FlowGraph, ImmutableArray<Holder>>? find = null
    )
    {
        _found = new(projects, bind, find ?? (graph => HolderAnalysis.Run(graph)), cancellation);
        _inFile = Holders
            .Where(holder => holder.State >= HolderState.Undecided)
            .ToLookup(holder => holder.Location.SourceTree);
        Paths = new(Holders, pathFindings);
        Entries = new(_found, Paths);
        Acceptances = new(projects, Holders, project => Entries.MatchIn(project, cancellation));
    }

    public LinkedProjects Projects => _found.Projects;

    public ImmutableArray<Holder> Holders => _found.Holders;

    /// <inheritdoc cref="FoundHolders.Failure"/>
    public string? Failure => _found.Failure;

    public PathMatch Paths { get; }

    public EntryCounts Entries { get; }

    public Acceptances Acceptances { get; }

    /// <summary>
    /// Whether an unreported copy goes only into accepted holders, and is a copy only by a line of another project. A baseline can have
    /// MT1010 for such a copy, because the holders follow it also where that line is not exported.
    /// </summary>
    public bool IsAcceptedCopy(PathFinding unreported, CancellationToken cancellation) =>
        Paths.StoresOfCopy(unreported) is [_, ..] stores
        && stores.TrueForAll(match =>
            Projects.Projects[^1].Contracts?.HasImportedLine(match.Store.Source) == true
            && IsAccepted(match.Holder, cancellation)
        );

    /// <summary>An MT1007 with its part. Null if a baseline accepts that part, or the field that has the view.</summary>
    public PathFinding? UnlessAcceptedBorrow(PathFinding kept)
    {
        var part = Entries.PartOf(kept);
        var isAccepted =
            Acceptances.HasEntryForPart(Descriptors.MT1010UncountedHolder, kept.Location, part)
            || Acceptances.HasEntry(kept.Rule, kept.Location, part: null)
            || (kept.Kept?.Field is { Locations: [{ IsInSource: true }, ..] } field && Acceptances.CoverField(field));
        return isAccepted ? null : kept with { Part = part };
    }

    /// <summary>The state of a store. That of a tracked copy comes from the paths.</summary>
    public HolderState StateOf(HolderStore store, CancellationToken cancellation) =>
        store.Verdict.State == HolderState.LeftToPaths && Paths.About(store, cancellation).ToList() is [_, ..] found
            ? found.TrueForAll(finding => finding.Kind == FindingKind.Undecided)
                ? HolderState.Undecided
                : HolderState.Uncounted
            : store.Verdict.State;

    /// <summary>The findings of all rules for the holders in some files.</summary>
    public IEnumerable<Finding> In(Func<SyntaxTree, bool> isWanted, CancellationToken cancellation) =>
        FailureIn(isWanted).Concat(For(HoldersIn(isWanted), cancellation));

    /// <summary>Only those of one rule. A finding can cost another analysis, and most builds do not run MT5001.</summary>
    public IEnumerable<HolderFinding> In(
        Func<SyntaxTree, bool> isWanted,
        DiagnosticDescriptor rule,
        CancellationToken cancellation
    ) => For(HoldersIn(isWanted).Where(holder => HolderFinding.RuleFor(holder) == rule), cancellation);

    /// <summary>The same for some of the holders.</summary>
    public IEnumerable<HolderFinding> For(IEnumerable<Holder> holders, CancellationToken cancellation) =>
        from holder in holders
        where holder.State >= HolderState.Undecided && !IsGenerated(holder)
        where IsChecked(holder.Location.SourceTree!, HolderFinding.RuleFor(holder))
        let store = holder.IsLimit ? CutToShow(holder, cancellation) : StoreToShow(holder, cancellation)
        where store is not null
        let finding = WithAllowance(holder, store, cancellation)
        where finding.Allowance is not { Accepts: true } && (holder.IsLimit || !IsShownBelow(holder, cancellation))
        select finding;

    /// <summary>Whether a suppression or the baseline accepts a holder.</summary>
    public bool IsAccepted(Holder holder, CancellationToken cancellation) =>
        Acceptances.Cover(holder)
        || WithAllowance(holder, holder.Stores[0], cancellation).Allowance is { Accepts: true };

    /// <summary>Whether a tool wrote the holder, so that no rule shows it.</summary>
    public bool IsGenerated(Holder holder) =>
        !GeneratedCode.IsMapped(holder.Location)
        && (GeneratedCode.Is(holder.Location.SourceTree!) || IsInGeneratedCode(holder.Location));

    public FlowGraph NewGraph(CancellationToken cancellation) => _found.NewGraph(cancellation);

    private IEnumerable<Holder> HoldersIn(Func<SyntaxTree, bool> isWanted) =>
        Holders.Where(holder => isWanted(holder.Location.SourceTree!));

    private IEnumerable<Finding> FailureIn(Func<SyntaxTree, bool> isWanted) =>
        Failure is not null
        && FailedAnalysis.Of(Projects.Projects[^1].Compilation, "The holders of cached bytes", Failure) is { } failure
        && isWanted(failure.Location.SourceTree!)
            ? [failure]
            : [];

    private bool IsChecked(SyntaxTree file, DiagnosticDescriptor rule) =>
        Projects.ProjectOf(file) is not { IsTest: true } tests
        || TestProjects.TurnsOn(tests.Compilation, file, rule.Id);

    private bool IsInGeneratedCode(Location place) =>
        Projects.OwnerOf(place.SourceTree) is { } owner && GeneratedCode.Contains(place, owner);

    /// <summary>The holders that a referenced build shows count too, because they share the entry.</summary>
    private HolderFinding WithAllowance(Holder holder, HolderStore store, CancellationToken cancellation)
    {
        var finding = new HolderFinding(holder, store)
        {
            Part = holder.IsLimit ? LimitEntries.PartFor(holder) : MemberPart.Counting(holder),
            Orphans = Acceptances.OrphansBeside(holder.Symbol, holder.Location),
        };
        var peers =
            from peer in _inFile[holder.Location.SourceTree]
            where HolderFinding.RuleFor(peer) == finding.Rule && MemberPart.Counting(peer) == finding.Part
            where StoreToShow(peer, cancellation) is not null
            select finding.Key with
            {
                Location = peer.Location,
            };
        return finding with { Allowance = Acceptances.AllowancesAt(holder.Location)?.For(finding.Key, peers) };
    }

    /// <summary>A tool still needs the finding of a suppressed holder. See <see cref="StoreToShow"/>.</summary>
    private bool IsShownBelow(Holder holder, CancellationToken cancellation) =>
        !Acceptances.IsSuppressed(Descriptors.MT1010UncountedHolder, holder.Location)
        && holder.WorstStores.Exists(store => _found.IsFoundByReferencedBuild(holder, store, cancellation));

    private HolderStore? StoreToShow(Holder holder, CancellationToken cancellation)
    {
        var worst = holder.WorstStores;

        // The compiler will hide the warning. A tool still sees it, and so knows that the suppression is in use.
        if (Acceptances.IsSuppressed(Descriptors.MT1010UncountedHolder, holder.Location))
            return HolderFinding.RuleFor(holder) == Descriptors.MT1010UncountedHolder ? worst[0] : null;
        if (Acceptances.Cover(holder))
            return null;

        // Each store into a field needs its own count. The awaits of one copy share theirs.
        return holder.Kind == HolderKind.Field ? worst.Find(store => !IsShown(holder, store, cancellation))
            : worst.Exists(store => IsShown(holder, store, cancellation)) ? null
            : worst[0];
    }

    private HolderStore? CutToShow(Holder limit, CancellationToken cancellation)
    {
        // An accepted holder nearby says nothing about what lies behind a cut, so it does not end a warning.
        var isHidden =
            Acceptances.HasEntryForLender(limit)
            || IsSuppressedElsewhere(limit)
            || limit.WorstStores.Exists(cut => _found.IsFoundByReferencedBuild(limit, cut, cancellation));
        return isHidden ? null : limit.Stores[0];
    }

    /// <summary>An edit can move the finding about a lender's limits. So a suppression at the start of any of those flows accepts it.</summary>
    private bool IsSuppressedElsewhere(Holder limit)
    {
        var starts = limit.Stores.SelectMany(store => new[] { store.Steps[0].Syntax, store.Start }).Distinct();
        return !IsSuppressedAt(limit.Location) && starts.Any(start => IsSuppressedAt(start.GetLocation()));

        bool IsSuppressedAt(Location place) => Acceptances.IsSuppressed(HolderFinding.RuleFor(limit), place);
    }

    /// <summary>Whether another rule says as much about the store, or the baseline has an entry for it.</summary>
    private bool IsShown(Holder holder, HolderStore store, CancellationToken cancellation) =>
        Acceptances.HasEntryForStore(holder, store)
        || (
            store.Verdict.Basis != VerdictBasis.Container
            && Paths.About(store, cancellation).Any(finding => !IsInGeneratedCode(finding.Location))
        );
}
