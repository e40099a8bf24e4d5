using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Verdicts;

/// <summary>Asks the cheap question first, and explores again only with a shortcut undone that may have caused a verdict.</summary>
/// <remarks>
/// The first exploration runs slices, uses summaries, and merges all states with equal obligations. With pools, it is only a
/// screening. If it finds nothing about rented buffers, as it does for most members, the member is clean. Other copies get a
/// second exploration if states were merged.
/// </remarks>
internal sealed class Refinement
{
    /// <summary>An exploration this short may be repeated on the chance that it settles something.</summary>
    public const int CheapSteps = 2_000;

    /// <summary>The same, if only a doubt about a rented buffer is at stake. The sanitizer checks such buffers.</summary>
    public const int ShortSteps = 500;

    /// <summary>Most explorations that need more steps than this do not finish within any budget.</summary>
    private const int FirstSteps = 5_000;

    /// <summary>The budget for retries if all copies are rented buffers.</summary>
    private const int RentedSteps = 12_000;
    private const int FewStates = 2;
    private const int WideBound = 6;
    private const int MaxStatesPerJoin = 32;
    private const int MaxSeparateSources = 12;

    private readonly Function _entry;
    private readonly Site _member;

    /// <summary>Some copy is no rented buffer, so nothing else will check it.</summary>
    private readonly bool _isPatient;
    private readonly Func<Verdict, bool> _isWanted;
    private readonly List<(ExecutionOptions, Effort)> _attempts = [];

    /// <summary>The options that gave <see cref="_outcome"/>.</summary>
    private ExecutionOptions _options;
    private Outcome _outcome;

    /// <summary>What all retries together may still spend.</summary>
    private int _budget;

    private Refinement(Function entry, Site member, ExecutionOptions options, Func<Verdict, bool>? isWanted)
    {
        (_entry, _member, _isWanted) = (entry, member, isWanted ?? (_ => true));
        var isRough = options.StatesPerJoin <= FewStates;
        _options = options with
        {
            IsSliced = true,
            PrefersSummaries = true,
            IsRough = isRough,
            IsScreening = isRough && options is { ChecksPools: true, ChecksNumbers: false },
            StatesPerJoin = isRough ? 0 : options.StatesPerJoin,
            Steps = FirstSteps,
        };
        _outcome = Run(_options);
        _isPatient = !Last.Copies.AreAllRented || !options.ChecksPools;
        _budget = _isPatient ? options.Steps : RentedSteps;
    }

    private Run Last => _outcome.Runs[0];

    private Effort Effort => Last.Effort;

    private bool IsIncomplete => Effort.RanOutOfBudget || Gaps.Unfinished(Last) is not null;

    private int MoreStates => Math.Min(MaxStatesPerJoin, Math.Max(FewStates, _options.StatesPerJoin * 4));

    /// <summary>The verdicts that more detail may change. Code without a model stays so, but a path to it may prove impossible.</summary>
    private IEnumerable<Verdict> Curable =>
        _outcome.Verdicts.Where(verdict => _isWanted(verdict) && (_isPatient || IsWorthRetry(verdict)));

    /// <param name="entry">The function.</param>
    /// <param name="member">Where a doubt about all of it is shown.</param>
    /// <param name="options">The limits.</param>
    /// <param name="isWanted">Which verdicts are worth a retry. All if it is null.</param>
    public static Outcome Explore(
        Function entry,
        Site member,
        ExecutionOptions options,
        Func<Verdict, bool>? isWanted = null
    )
    {
        var refinement = new Refinement(entry, member, options, isWanted);
        var outcome = refinement.WithProofs(refinement.Refine());
        outcome.Attempts.AddRange(refinement._attempts);
        outcome.Verdicts.RemoveAll(verdict => verdict.IsDoubtedSuggestion);
        return outcome;
    }

    /// <summary>A rented buffer that was lost from sight is left to the sanitizer, unless a retry is cheap and may avoid that place.</summary>
    private bool IsWorthRetry(Verdict verdict) =>
        verdict is { Example: not null } or { Doubt: null or { IsShortcut: true } }
        || (Effort.Steps < ShortSteps && verdict.Doubt.Keeper is null);

    private Outcome Run(ExecutionOptions options)
    {
        var outcome = Outcome.Of(_entry, _member, options);
        _attempts.Add((options, outcome.Runs[0].Effort));
        return outcome;
    }

    private Outcome Refine()
    {
        if (_options.IsScreening && !TryLeaveScreening())
            return _outcome;
        if (_isPatient && IsIncomplete)
            TryToComplete();
        if (Effort.RanOutOfBudget)
            return _options.Focus is null && _isPatient ? OneSourceAtATime() : _outcome;

        UndoShortcuts();
        RaiseBounds();
        var scaled = UnreachedLimits() is { Count: > 0 } limits ? Again(_options with { Limits = limits }) : null;
        return scaled?.Faults >= _outcome.Faults ? scaled : _outcome;
    }

    /// <summary>Explores with numbers, if the screening has left a question. Returns whether that exploration stands.</summary>
    private bool TryLeaveScreening()
    {
        if (!_isPatient && (Effort.RanOutOfBudget || !_outcome.Verdicts.Exists(verdict => _isWanted(verdict))))
            return false;

        var rough = _options with { IsScreening = false };
        if (!_isPatient && Effort.Steps < ShortSteps && Retry(Shortcuts.None, Finer(rough)))
            return true;

        var next = Run(rough);
        if (next.RanOutOfBudget && !_isPatient)
            return false;
        (_outcome, _options) = (next, rough);
        return true;
    }

    private void TryToComplete()
    {
        // Exact values can keep a function from paths that only merged ones allow.
        Retry(Shortcuts.OutOfBudget, Finer(_options) with { IsSliced = false });
        if (Effort.HasGoneFar && IsIncomplete)
        {
            _budget = FirstSteps * 4;
            Retry(Shortcuts.None, _options with { Reach = Reach.Near });
        }
    }

    private void UndoShortcuts()
    {
        // A long exploration can afford all values or more states, but seldom both.
        if (_isPatient || Effort.Steps < CheapSteps)
        {
            Retry(Shortcuts.Widened, Finer(_options));
            Retry(Shortcuts.Summarized, Finer(_options) with { PrefersSummaries = false });
            Retry(Shortcuts.Sliced, Finer(_options) with { IsSliced = false });
        }
        else if (Curable.Any(MayChangeWithAllValues))
        {
            Retry(Shortcuts.Sliced, _options with { IsRough = false, IsSliced = false });
        }

        if (Curable.Any(verdict => verdict.Doubt?.Kind == DoubtKind.PresumedRelease))
            Retry(Shortcuts.None, _options with { RunsDisposals = true });
    }

    /// <summary>More values bring more merges, so they do not cure a doubt that comes from one.</summary>
    private static bool MayChangeWithAllValues(Verdict verdict) =>
        verdict
            is { Doubt: null or { Kind: DoubtKind.Sliced } }
                or { Example: not null, Doubt.Kind: not DoubtKind.Merged };

    private void RaiseBounds()
    {
        while (MayGainFromMoreStates && Retry(Shortcuts.Widened, _options with { StatesPerJoin = MoreStates })) { }
        if (Gaps.Unreached(Last) is not null && UnreachedLimits().Values.All(limit => limit <= WideBound))
            Retry(Shortcuts.Cut, _options with { CopiesPerOrigin = WideBound, StatesPerJoin = 8 });
    }

    private static ExecutionOptions Finer(ExecutionOptions options) =>
        options with
        {
            IsRough = false,
            StatesPerJoin = Math.Max(FewStates, options.StatesPerJoin),
        };

    /// <summary>A fault needs only one exact path. So where too many paths leave a doubt, a few of them are followed in full.</summary>
    private Outcome WithProofs(Outcome outcome)
    {
        if (
            !_isPatient
            || _options.Focus is { Kind: AcquisitionKind.Call }
            || !outcome.Verdicts.Exists(IsForLackOfSteps)
        )
            return outcome;
        var search = SeekProof();
        var proven = search.Verdicts.FindAll(fault =>
            fault is { Doubt: null, Example: not null } && !outcome.Verdicts.Exists(known => Outweighs(known, fault))
        );
        var others = outcome.Verdicts.Where(known => !proven.Exists(fault => IsSame(known, fault)));
        return proven.Count == 0 ? outcome : new([.. proven, .. others], [.. outcome.Runs, .. search.Runs]);

        static bool Outweighs(Verdict known, Verdict fault) =>
            known.Doubt is null ? IsSame(known, fault) : MayExplain(known, fault);

        // The search may have left out the paths on which the copy is lost from sight, and the missing work may be done there.
        static bool MayExplain(Verdict doubt, Verdict fault) =>
            doubt is { IsLostFromSight: true, Doubt.IsShortcut: false }
            && doubt.Origin?.Source == fault.Origin?.Source
            && FaultDoubts.IsOmission(fault.Example!);

        static bool IsSame(Verdict one, Verdict other) =>
            one.Origin?.Site == other.Origin?.Site
            && one.Example?.Kind == other.Example?.Kind
            && one.IsSuggestion == other.IsSuggestion;
    }

    /// <summary>Keeps more paths each time, until it proves a fault, has left out none, or has used its budget.</summary>
    private Outcome SeekProof()
    {
        var options = _options with
        {
            SeeksProof = true,
            IsRough = false,
            IsSliced = false,
            Reach = _options.Reach == Reach.Near ? Reach.Far : _options.Reach,
            StatesPerJoin = FewStates,
            Steps = 4 * FirstSteps,
        };
        while (true)
        {
            var search = Run(options);
            var effort = search.Runs[0].Effort;
            var hasProof = search.Verdicts.Exists(verdict => verdict is { Doubt: null, IsSuggestion: false });
            if (hasProof || !effort.Took(Shortcuts.Pruned) || 3 * effort.Steps > options.Steps)
                return search;
            options = options with { StatesPerJoin = 4 * options.StatesPerJoin, Steps = options.Steps - effort.Steps };
        }
    }

    private bool IsForLackOfSteps(Verdict verdict)
    {
        var isWorthProof =
            _isWanted(verdict) && verdict is { IsSuggestion: false } or { Kind: FindingKind.NotReleasedOnException };
        var isOfShortcut = verdict.Doubt is { IsShortcut: true } or { Kind: DoubtKind.OutOfBudget };
        var hasSkippedCode = _options.Reach == Reach.Near || Effort.Took(Shortcuts.Sliced);
        return isWorthProof && (isOfShortcut || (hasSkippedCode && verdict is { Doubt: not null, Example: not null }));
    }

    private bool MayGainFromMoreStates =>
        Effort.Took(Shortcuts.Widened)
        && (_isPatient || Effort.Steps < CheapSteps / 2)
        && Curable.Any(verdict =>
            verdict is { Doubt: { } doubt, IsSuggestion: false }
            && (doubt.IsShortcut || (verdict.Example is not null && Effort.Steps < CheapSteps))
        );

    /// <summary>Explores with other options if the last exploration took a shortcut. Returns whether the new one stands.</summary>
    private bool Retry(Shortcuts undone, ExecutionOptions options)
    {
        // A rough merge forgets the type of an object, and that a trace is null. That can hide a missing report.
        var mayHideFault = _isPatient && _options.IsRough && undone == Shortcuts.Widened;
        var mayCure = Effort.Shortcuts.HasFlag(undone) && options != _options && (mayHideFault || Curable.Any());
        if (
            !mayCure
            || Again(options) is not { } refined
            || DropsPresumedBuffer(refined)
            || (Effort.Steps > CheapSteps && refined.Verdicts.Exists(ForgetsProof))
        )
            return false;
        (_outcome, _options) = (refined, options);
        return true;
    }

    /// <summary>An owner may rent only for more input than the bounds allow. So only a proof may replace the doubt that it is not disposed.</summary>
    private bool DropsPresumedBuffer(Outcome retried) =>
        _outcome.Has(DoubtKind.PresumedBuffer)
        && !retried.Has(DoubtKind.PresumedBuffer)
        && retried.Faults <= _outcome.Faults;

    /// <summary>More detail makes more states. A retry that merges them, and so doubts a proven fault, knows less than before.</summary>
    private bool ForgetsProof(Verdict retried) =>
        retried.Doubt is { IsShortcut: true }
        && _outcome.Verdicts.Exists(earlier =>
            earlier.Doubt is null && earlier.Kind == retried.Kind && earlier.Site == retried.Site
        );

    /// <summary>Null if the exploration does not fit into the budget. Every later one is finer, and is then not started.</summary>
    private Outcome? Again(ExecutionOptions options)
    {
        if (_budget < Effort.Steps * 3 / 2)
            return null;

        // A retry that finishes at all seldom takes more than a few times as long as the exploration before it.
        var next = Run(
            options with
            {
                Steps = _isPatient ? _budget : Math.Min(_budget, CheapSteps + 3 * Effort.Steps),
            }
        );
        _budget = next.RanOutOfBudget ? 0 : _budget - next.Runs[0].Effort.Steps;
        return next.RanOutOfBudget ? null : next;
    }

    /// <summary>Independent copies multiply the states. Following one source at a time only adds them up.</summary>
    private Outcome OneSourceAtATime()
    {
        var (sources, verdicts, runs) = (Last.Copies.Sources.ToList(), new List<Verdict>(), _outcome.Runs.ToList());
        if (sources.Count <= 1)
            return _outcome;

        for (var i = 0; i < sources.Count; i++)
        {
            if (
                sources.Count > MaxSeparateSources
                || Explore(_entry, _member, _options with { Focus = sources[i], Steps = 4 * FirstSteps }, _isWanted)
                    is not { RanOutOfBudget: false } one
            )
                return new([.. verdicts, .. _outcome.Verdicts], runs);
            verdicts.AddRange(one.Verdicts);
            runs.AddRange(one.Runs);
            sources.AddRange([.. one.Runs[0].Copies.Sources.Except(sources)]);
        }

        return new(verdicts, runs);
    }

    /// <summary>The literal limits that no count has reached, perhaps only because of the bounds.</summary>
    private Dictionary<Site, double> UnreachedLimits() =>
        Effort.Took(Shortcuts.Cut | Shortcuts.Sampled) || MayGainFromMoreStates
            ? Effort
                .Limits.Where(limit => limit.Value is not null)
                .ToDictionary(limit => limit.Key, limit => limit.Value!.Value)
            : [];
}
