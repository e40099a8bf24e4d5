using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Verdicts;

/// <summary>
/// Explores a function cheaply first, and again in more detail only if that may settle what is still open. A function with too many
/// paths for the first exploration gets a coarse one. The retries after that share one budget.
/// </summary>
internal sealed class Refinement
{
    /// <summary>An exploration this short may be repeated on the chance that it settles something.</summary>
    public const int CheapSteps = 2_000;

    /// <summary>Most explorations that need more steps than this do not finish within any budget.</summary>
    private const int FirstSteps = 5_000;

    private const int CoarseSteps = 7_000;

    /// <summary>The budget for retries that can only remove a doubt. Those that may prove a fault get the whole one.</summary>
    private const int DoubtSteps = 8_000;

    private const int ShortLength = 300;
    private const int FewSources = 3;
    private const int WideBound = 6;
    private const int MaxStatesPerJoin = 32;
    private const int MaxSeparateSources = 12;

    private readonly Function _entry;
    private readonly Site _member;
    private readonly ExecutionOptions _wanted;

    /// <summary>The releases that an exception skips, as proved by explorations that did not finish.</summary>
    private readonly List<Verdict> _suggestions = [];

    /// <summary>The options that gave <see cref="_outcome"/>.</summary>
    private ExecutionOptions _options;
    private Outcome _outcome;
    private int _stepsOfRetries;

    /// <summary>The most instructions of the user's code that an exploration has entered.</summary>
    private int _length;

    private Refinement(Function entry, Site member, ExecutionOptions options)
    {
        (_entry, _member) = (entry, member);
        _options = _wanted = options with { IsSliced = true };
        var isCoarse = options.StatesPerJoin == 0;
        _outcome = Run(_options, isCoarse ? CoarseSteps : FirstSteps);

        // Few members are both short and rich in paths, so these can have the whole budget. Several sources multiply the paths,
        // and are better followed one at a time.
        if (Effort.RanOutOfBudget && IsShort && !isCoarse && _outcome.Runs[0].Copies.Sources.Count <= FewSources)
            _outcome = Run(_options, options.Steps);

        var isStuckInCallee = Effort.HasGoneFar && Gaps.Unfinished(_outcome.Runs[0]) is not null;
        if (isStuckInCallee || (Effort.RanOutOfBudget && !isCoarse))
            Coarsen();
    }

    private Effort Effort => _outcome.Runs[0].Effort;

    /// <summary>An exception can skip a release whatever the numbers are, so that suggestion is not worth a second exploration.</summary>
    private IEnumerable<Verdict> Open =>
        _outcome.Verdicts.Where(verdict =>
            verdict.Kind != FindingKind.NotReleasedOnException || _options.AllExceptions
        );

    private bool SuspectsFault => Open.Any(verdict => verdict.Example is not null);

    private bool IsShort => _length <= ShortLength;

    /// <summary>Exact values can also keep a short function from so many paths that it runs out of budget.</summary>
    private bool MayGainFromAllValues => Open.Any() && (IsShort || !Effort.RanOutOfBudget);

    private bool MayGainFromMoreStates =>
        Effort.Took(Shortcuts.Widened)
        && _outcome.Verdicts.Exists(verdict =>
            verdict.Doubt is { } doubt
            && ((verdict.Example is not null && Effort.Steps < CheapSteps) || doubt.IsShortcut)
        );

    public static Outcome Explore(Function entry, Site member, ExecutionOptions options)
    {
        var refinement = new Refinement(entry, member, options);
        return refinement.WithSuggestions(refinement.Refine());
    }

    /// <summary>The same for a caller that wants only one kind of fault. Nothing is retried unless there is a sign of it.</summary>
    public static Outcome Seek(FindingKind kind, Function entry, Site member, ExecutionOptions options)
    {
        var refinement = new Refinement(entry, member, options);
        var mayHaveFault =
            refinement._outcome.Verdicts.Exists(verdict => verdict.Kind == kind)
            || refinement is { Effort.RanOutOfBudget: true, IsShort: true };
        return mayHaveFault ? refinement.Refine() : refinement._outcome;
    }

    private Outcome Refine()
    {
        if (Open.Any() && !Effort.RanOutOfBudget)
            UndoCoarsening();

        if (Effort.Took(Shortcuts.Sliced) && MayGainFromAllValues)
            TryWith(_options with { IsSliced = false });
        if (Effort.RanOutOfBudget)
            return _options.Focus is null ? OneSourceAtATime() : _outcome;

        if (_outcome.Verdicts.Exists(verdict => verdict.Doubt?.Kind == DoubtKind.PresumedRelease))
            TryWith(_options with { RunsDisposals = true });

        var hasGrown = true;
        while (hasGrown && MayGainFromMoreStates && _options.StatesPerJoin < MaxStatesPerJoin)
            hasGrown = TryWith(_options with { StatesPerJoin = Math.Max(2, _options.StatesPerJoin * 4) });

        var isCodeBehindBound = Effort.Took(Shortcuts.Cut) && Gaps.Unreached(_outcome.Runs[0]) is not null;
        if (isCodeBehindBound && UnreachedLimits().Values.All(limit => limit <= WideBound))
            TryWith(_options with { CopiesPerOrigin = WideBound, StatesPerJoin = 8 });

        var scaled = UnreachedLimits() is { Count: > 0 } limits ? Again(_options with { Limits = limits }) : null;
        return scaled?.Faults >= _outcome.Faults ? scaled : _outcome;
    }

    private Outcome Run(ExecutionOptions options, int steps)
    {
        var outcome = Outcome.Of(_entry, _member, options with { Steps = steps });
        var written = outcome.Runs[0].Coverage.Entered.Keys.Where(function => function.Kind != FunctionKind.Synthetic);
        _suggestions.AddRange(
            outcome.Verdicts.Where(verdict =>
                verdict.Kind == FindingKind.NotReleasedOnException && outcome.RanOutOfBudget
            )
        );
        _length = Math.Max(_length, written.Sum(function => function.Code.Length));
        return outcome;
    }

    /// <summary>A suggestion that is in doubt has no verdict. An earlier proof stands if the last exploration has the same loss.</summary>
    private Outcome WithSuggestions(Outcome last)
    {
        var unjudged = _suggestions.Where(proof =>
            last.Violations.Any(loss => loss.Exception is not null && loss.Site == proof.Site)
            && !last.Verdicts.Exists(verdict => verdict.Site == proof.Site)
        );
        return last with { Verdicts = [.. last.Verdicts, .. unjudged] };
    }

    /// <summary>Runs only small callees, and merges all states that have equal obligations.</summary>
    private void Coarsen()
    {
        _options = _options with { Reach = Effort.HasGoneFar ? Reach.Near : _options.Reach, StatesPerJoin = 0 };
        var coarse = Run(_options, CoarseSteps);

        // If neither exploration finishes, the one that has proved more on its way stands.
        if (!(coarse.RanOutOfBudget && _outcome.RanOutOfBudget && coarse.Faults < _outcome.Faults))
            _outcome = coarse;
    }

    /// <summary>More states are kept only if they settle a doubt, because they make every later retry dearer.</summary>
    private void UndoCoarsening()
    {
        if (_options.Reach != _wanted.Reach)
            TryWith(_options with { Reach = _wanted.Reach });

        var finer = _options with { StatesPerJoin = _wanted.StatesPerJoin };
        if (finer != _options && MayGainFromMoreStates && Again(finer) is { } next && next.Doubts < _outcome.Doubts)
            (_outcome, _options) = (next, finer);
    }

    private bool TryWith(ExecutionOptions options)
    {
        if (Again(options) is not { } refined || (!IsShort && refined.Verdicts.Exists(ForgetsProof)))
            return false;

        (_outcome, _options) = (refined, options);
        return true;
    }

    /// <summary>More detail makes more states. A retry that merges them, and so doubts a proven fault, knows less than before.</summary>
    private bool ForgetsProof(Verdict retried) =>
        retried.Doubt is { IsShortcut: true }
        && _outcome.Verdicts.Exists(earlier =>
            earlier.Doubt is null && earlier.Kind == retried.Kind && earlier.Site == retried.Site
        );

    /// <summary>Null if the exploration does not fit into the budget. One that is unlikely to fit is not started.</summary>
    private Outcome? Again(ExecutionOptions options)
    {
        var left = (SuspectsFault || IsShort ? options.Steps : DoubtSteps) - _stepsOfRetries;
        if (left < Effort.Steps * 3 / 2)
            return null;

        // A retry that finishes at all seldom takes more than a few times as long as the exploration before it.
        var steps = IsShort ? left : Math.Min(left, FirstSteps + 3 * Effort.Steps);
        var next = Run(options, steps);
        _stepsOfRetries += next.Runs[0].Effort.Steps;
        return next.RanOutOfBudget ? null : next;
    }

    /// <summary>Independent copies multiply the states. Following one source at a time only adds them up.</summary>
    private Outcome OneSourceAtATime()
    {
        var (sources, verdicts, runs) = (
            _outcome.Runs[0].Copies.Sources.ToList(),
            new List<Verdict>(),
            _outcome.Runs.ToList()
        );
        if (sources.Count <= 1)
            return _outcome;

        for (var i = 0; i < sources.Count; i++)
        {
            var alone = _options with { Focus = sources[i], StatesPerJoin = 0 };
            if (
                sources.Count > MaxSeparateSources
                || Explore(_entry, _member, alone) is not { RanOutOfBudget: false } one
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
