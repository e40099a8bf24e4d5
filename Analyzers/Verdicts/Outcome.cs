using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Verdicts;

/// <summary>The verdicts for one entry function.</summary>
internal sealed record Outcome(List<Verdict> Verdicts, Observations Seen)
{
    public const string OutOfBudget = "the member has too many paths";

    /// <summary>An exploration this short may be repeated on the chance that it settles something.</summary>
    public const int CheapSteps = 2_000;

    private const int WideBound = 6;
    private const int MaxStatesPerJoin = 32;
    private const int MaxSeparateSources = 12;

    private int Faults => Verdicts.Count - Doubts;

    private int Doubts => Verdicts.Count(verdict => verdict.Doubt is not null);

    /// <summary>Explores coarsely first. Each further exploration runs only if it may settle what is still open.</summary>
    public static Outcome Of(Function entry, Site member, ExecutionOptions options)
    {
        var outcome = Explore(entry, member, options = options with { IsCoarse = true });
        var steps = outcome.Seen.Steps;
        if (outcome.Seen.RanOutOfBudget)
            return options.Focus is null && outcome.Seen.Sources.Count > 1
                ? OneByOne(entry, member, options with { StatesPerJoin = 1 }, outcome)
                : outcome;

        if (outcome.Seen.WasCoarse && outcome.Verdicts.Count > 0)
            Refine(options with { IsCoarse = false });
        while (
            outcome.MayGainFromMoreStates
            && options.StatesPerJoin < MaxStatesPerJoin
            && Refine(options with { StatesPerJoin = options.StatesPerJoin * 4 })
        ) { }

        if (
            outcome.Seen.WasCut
            && Unreached(outcome.Seen) is not null
            && outcome.UnreachedLimits().Values.All(limit => limit <= WideBound)
        )
            Refine(options with { CopiesPerOrigin = WideBound, StatesPerJoin = 8 });
        if (
            outcome.UnreachedLimits() is { Count: > 0 } limits
            && Again(options with { Limits = limits }) is { } scaled
            && scaled.Faults >= outcome.Faults
        )
            outcome = scaled;
        return outcome;

        // All explorations of a member share one budget. One that is unlikely to fit is not started.
        Outcome? Again(ExecutionOptions other)
        {
            var left = other.Steps - steps;
            if (left < outcome.Seen.Steps * 3 / 2)
                return null;
            var next = Explore(entry, member, other with { Steps = left });
            steps += next.Seen.Steps;
            return next.Seen.RanOutOfBudget ? null : next;
        }

        bool Refine(ExecutionOptions other)
        {
            if (Again(other) is not { } refined)
                return false;
            (outcome, options) = (refined, other);
            return true;
        }
    }

    public static Outcome Explore(Function entry, Site member, ExecutionOptions options)
    {
        var seen = Explorer.Explore(entry, options);
        var verdicts = new CopyVerdicts(seen, options.AllExceptions).Decide();
        verdicts.AddRange(
            seen.ReportedParameters.Select(report => new Verdict(FindingKind.UnmentionedReport, report.Key, null)
            {
                Report = report.Value,
                Doubt = seen.Abandoned.FirstOrDefault().Doubt,
            })
        );
        verdicts.AddRange(
            seen.Abandoned.GroupBy(lost => lost.Origin?.Site)
                .Select(lost => lost.First())
                .Select(lost =>
                    Verdict.Undecided(lost.Origin, lost.Doubt, member) with
                    {
                        Variable = seen.NameOf(lost.Origin),
                    }
                )
        );
        if (seen.RanOutOfBudget)
            verdicts.Add(Verdict.Undecided(null, new(member, OutOfBudget), member));
        else if (Unreached(seen) is { } site)
            verdicts.Add(
                Verdict.Undecided(
                    null,
                    new(site, "no path within two elements and two iterations reaches this code"),
                    member
                )
            );
        else if (
            verdicts.Count == 0
            && !seen.HasEnded
            && seen
                .Acquisitions.Find(made =>
                    made.Source is { Kind: not AcquisitionKind.Field, Loan: not Loan.Borrow }
                    && !seen.Settled.ContainsKey(made.Source)
                )
                .Source
                is { } held
        )
            verdicts.Add(
                Verdict.Undecided(
                    new(held, held.Site, 0),
                    new(held.Site, "no path reaches the end of its life"),
                    member
                )
            );
        return new(verdicts, seen);
    }

    /// <summary>Independent copies multiply the states. Following one source at a time only adds them up.</summary>
    private static Outcome OneByOne(Function entry, Site member, ExecutionOptions options, Outcome together)
    {
        var (sources, verdicts) = (together.Seen.Sources, new List<Verdict>());
        for (var i = 0; i < sources.Count; i++)
        {
            if (
                sources.Count > MaxSeparateSources
                || Of(entry, member, options with { Focus = sources[i] }) is not { Seen.RanOutOfBudget: false } one
            )
                return together with { Verdicts = [.. verdicts, .. together.Verdicts] };
            verdicts.AddRange(one.Verdicts);
            sources.AddRange([.. one.Seen.Sources.Except(sources)]);
            together.Seen.Include(one.Seen);
        }

        together.Seen.RanOutOfBudget = false;
        return together with { Verdicts = verdicts };
    }

    private bool MayGainFromMoreStates =>
        Seen.WasWidened
        && Verdicts.Exists(verdict =>
            verdict.Doubt is { } doubt
            && ((verdict.Example is not null && Seen.Steps < CheapSteps) || doubt.Reason == Widening.Reason)
        );

    private Dictionary<Site, double> UnreachedLimits() =>
        Seen.WasCut || Seen.WasSampled || MayGainFromMoreStates
            ? Seen
                .Limits.Where(limit => limit.Value is not null)
                .ToDictionary(limit => limit.Key, limit => limit.Value!.Value)
            : [];

    /// <summary>Code that matters and that a bound may have kept every path out of.</summary>
    private static Site? Unreached(Observations seen)
    {
        var root = seen.Coverage.Keys.FirstOrDefault(function => function.Kind != FunctionKind.Synthetic);
        foreach (var (function, covered) in seen.Coverage.Select(pair => (pair.Key, pair.Value)))
        {
            var instructions = function.Code.Select(
                (instruction, position) =>
                    (
                        instruction.Site,
                        IsCovered: covered[position],
                        Matters: instruction.Op switch
                        {
                            OpCode.Acquire => function.Kind != FunctionKind.Synthetic
                                && (seen.WasCut || function == root),
                            OpCode.Return or OpCode.Leave when seen.WasShortened => false,
                            OpCode.Report or OpCode.Release or OpCode.Transfer or OpCode.Return or OpCode.Leave =>
                                seen.WasCut
                                    && seen.Acquisitions.Count > 0
                                    && function.Kind != FunctionKind.Synthetic
                                    && !(function.IsIterator && instruction.Op == OpCode.Return),
                            _ => false,
                        }
                    )
            );

            // A finally block is lowered once for each way out, so one site may have several instructions.
            if (
                instructions
                    .Where(one => one.Matters)
                    .GroupBy(one => one.Site)
                    .FirstOrDefault(site => !site.Any(one => one.IsCovered)) is
                { } unreached
            )
                return unreached.Key;
        }

        return null;
    }
}
