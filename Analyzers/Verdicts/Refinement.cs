using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Verdicts;

/// <summary>
/// Explores a function cheaply first, and again in more detail only if that may settle what is still open. All these
/// explorations share one budget.
/// </summary>
internal sealed class Refinement
{
    /// <summary>An exploration this short may be repeated on the chance that it settles something.</summary>
    public const int CheapSteps = 2_000;

    private const int ShortLength = 300;
    private const int WideBound = 6;
    private const int MaxStatesPerJoin = 32;
    private const int MaxSeparateSources = 12;

    private readonly Function _entry;
    private readonly Site _member;
    private ExecutionOptions _options;
    private Outcome _outcome;
    private int _steps;

    private Refinement(Function entry, Site member, ExecutionOptions options)
    {
        (_entry, _member, _options) = (entry, member, options);
        _outcome = Outcome.Of(entry, member, options);
        if (Effort.HasGoneFar && (Effort.RanOutOfBudget || Gaps.Unfinished(_outcome.Runs[0]) is not null))
            _outcome = Outcome.Of(
                entry,
                member,
                _options = options with { Reach = Reach.Near, Steps = options.Steps / 2 }
            );
        _steps = Effort.Steps;
    }

    private Effort Effort => _outcome.Runs[0].Effort;

    private bool MayGainFromMoreStates =>
        Effort.Took(Shortcuts.Widened)
        && _outcome.Verdicts.Exists(verdict =>
            verdict.Doubt is { } doubt
            && ((verdict.Example is not null && Effort.Steps < CheapSteps) || doubt.Reason == Widening.Reason)
        );

    public static Outcome Explore(Function entry, Site member, ExecutionOptions options) =>
        new Refinement(entry, member, options with { IsSliced = true }).Refine();

    private Outcome Refine()
    {
        // An exception can skip a release whatever the numbers are, so that suggestion is not worth a second exploration.
        var needsDetail = _outcome.Verdicts.Exists(verdict =>
            verdict.Kind != FindingKind.NotReleasedOnException || _options.AllExceptions
        );
        if (Effort.Took(Shortcuts.Sliced) && needsDetail)
        {
            // Exact values can keep a short function from paths that unknown ones have opened, so it gets a budget of its own.
            var length = _outcome
                .Runs[0]
                .Coverage.Entered.Keys.Where(function => function.Kind != FunctionKind.Synthetic)
                .Sum(function => function.Code.Length);
            if (length <= ShortLength)
                _steps = 0;
            TryWith(_options with { IsSliced = false });
        }

        var hasLaterUse = _outcome.Verdicts.Exists(verdict =>
            verdict.Kind is FindingKind.ReleasedTwice or FindingKind.UsedAfterRelease or FindingKind.BorrowKept
        );
        if (hasLaterUse && Effort.Took(Shortcuts.PresumedDisposal))
            TryWith(_options with { RunsDisposals = true });
        if (Effort.RanOutOfBudget)
            return _options.Focus is null ? OneSourceAtATime() : _outcome;

        var hasGrown = true;
        while (hasGrown && MayGainFromMoreStates && _options.StatesPerJoin < MaxStatesPerJoin)
            hasGrown = TryWith(_options with { StatesPerJoin = _options.StatesPerJoin * 4 });

        var isCodeBehindBound = Effort.Took(Shortcuts.Cut) && Gaps.Unreached(_outcome.Runs[0]) is not null;
        if (isCodeBehindBound && UnreachedLimits().Values.All(limit => limit <= WideBound))
            TryWith(_options with { CopiesPerOrigin = WideBound, StatesPerJoin = 8 });

        var scaled = UnreachedLimits() is { Count: > 0 } limits ? Again(_options with { Limits = limits }) : null;
        return scaled?.Faults >= _outcome.Faults ? scaled : _outcome;
    }

    private bool TryWith(ExecutionOptions options)
    {
        if (Again(options) is not { } refined)
            return false;

        (_outcome, _options) = (refined, options);
        return true;
    }

    /// <summary>Null if the exploration does not fit into the budget. One that is unlikely to fit is not started.</summary>
    private Outcome? Again(ExecutionOptions options)
    {
        var left = options.Steps - _steps;
        if (_steps > 0 && left < Effort.Steps * 3 / 2)
            return null;

        var next = Outcome.Of(_entry, _member, options with { Steps = left });
        _steps += next.Runs[0].Effort.Steps;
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
            var alone = _options with { Focus = sources[i], StatesPerJoin = 1 };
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
