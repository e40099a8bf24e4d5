using System.Reflection;
using MemTrace.Analyzers.Tests.Differential.Execution;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Differential.Judging;

/// <summary>Runs a program's methods under every combination of answers.</summary>
internal static class ProgramExecution
{
    /// <summary>More runs than this are not worth their time; the program then counts as not completely known.</summary>
    public const int MaxRuns = 3000;

    /// <summary>
    /// What the runs of <c>C.M</c> in this namespace show, and those of each private method: nobody promises how it is called, so the copies it makes must be
    /// right whatever comes in. Of a program that is an owner, what its lives show.
    /// </summary>
    /// <param name="assembly">Where the program was compiled into.</param>
    /// <param name="space">Its namespace.</param>
    /// <param name="bodies">Where each of its methods stands.</param>
    /// <param name="discharging">The finally blocks that have a report or a release in them, whether a run comes to it or not.</param>
    public static ProgramTruth Run(Assembly assembly, string space, IReadOnlyDictionary<string, TextSpan> bodies, IReadOnlySet<int> discharging)
    {
        var sites = new Dictionary<int, SiteTruth>();
        var outcomes = new List<CopyOutcome>();
        var touched = new HashSet<(int, int)>();
        var cutShort = new List<LedgerCopy>();
        var runs = 0;
        var hasVoidRuns = false;
        var isComplete = true;
        foreach (var (name, run, judged) in RootsIn(assembly, space, bodies))
        {
            var choices = new ChoicePath();
            var rootRuns = 0;
            do
            {
                var ledger = new Ledger(choices);
                Ledger.Current = ledger;
                var ending = run(ledger);
                rootRuns++;
                touched.UnionWith(ledger.Touched);
                if (ending is NeverEndsException)
                {
                    isComplete = false;
                    break;
                }

                if (ending is OutOfFuelException)
                {
                    isComplete = false;
                }
                else if (ledger.IsVoid || Ledger.IsUnmeant(ending))
                {
                    hasVoidRuns = true;
                    cutShort.AddRange(ledger.Copies);
                }
                else
                {
                    var copies = ledger.Copies.Where(copy => judged?.Contains(copy.Site) != false).ToArray();
                    outcomes.AddRange(copies.Select(copy => new CopyOutcome(copy, ledger.Unwound, ledger.IsBeforeItsTurn(copy), ledger.IsOwn(ending), $"{name} {choices}")));
                    foreach (var group in copies.GroupBy(copy => copy.Site))
                        SiteOf(group.First()).Count(group.Count());
                }
            }
            while (choices.Advance() && rootRuns < MaxRuns);

            runs += rootRuns;
            isComplete &= rootRuns < MaxRuns && !choices.IsTruncated;
        }

        var idle = discharging.Except(touched.Select(pair => pair.Item1)).ToHashSet();
        foreach (var outcome in outcomes)
            SiteOf(outcome.Copy).Add(outcome, touched, idle);
        foreach (var copy in cutShort)
            sites.GetValueOrDefault(copy.Site)?.AddCutShort(copy);
        return new ProgramTruth(sites, runs, hasVoidRuns, isComplete);

        SiteTruth SiteOf(LedgerCopy copy)
        {
            if (!sites.TryGetValue(copy.Site, out var site))
                sites.Add(copy.Site, site = new SiteTruth());
            return site;
        }
    }

    /// <summary>What is run, and where the copies are made that these runs speak of; null for all.</summary>
    public static IEnumerable<(string Name, Func<Ledger, Exception?> Run, TextSpan? Judged)> RootsIn(Assembly assembly, string space, IReadOnlyDictionary<string, TextSpan> bodies)
    {
        if (assembly.GetType(space + ".C") is { } type)
        {
            foreach (var method in type.GetMethods(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly))
            {
                if (bodies.TryGetValue(method.Name, out var body) && Root.Of(type, method) is { } root)
                    yield return (method.Name, root.Run, root.IsEntry ? null : body);
            }
        }
        else if (assembly.GetType($"{space}.{Life.ClassName}") is { } keeper)
        {
            yield return (Life.ClassName, ledger => Life.Run(keeper, ledger), null);
        }
    }
}
