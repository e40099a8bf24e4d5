using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Verdicts;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>Reduces the mismatches on all paths of a member to one for each place.</summary>
internal static class CounterVerdicts
{
    /// <summary>A fault stays one only if it is certain.</summary>
    public static List<Mismatch> Of(Exploration exploration, CounterCheck check, Site member)
    {
        var certainty = new Certainty(exploration.Start);
        var found = check
            .Mismatches.GroupBy(mismatch => (mismatch.Kind, mismatch.Site))
            .Select(same => Weigh([.. same]))
            .ToList();

        // Without an exception, the path may not make up for its lag either.
        if (found.Exists(mismatch => mismatch.Kind != MismatchKind.OnException))
            found.RemoveAll(mismatch => mismatch.Kind == MismatchKind.OnException);

        // One wrong iteration makes the sums of the later ones unclear.
        if (found.Exists(mismatch => mismatch.Kind == MismatchKind.Fault))
            found.RemoveAll(mismatch => mismatch.Kind is MismatchKind.Unclear or MismatchKind.OtherAmount);
        else if (exploration.Effort.RanOutOfBudget)
            found.Add(new(MismatchKind.OutOfBudget, member, exploration.Start, Doubt.OutOfBudget(member).Cause));
        return found;

        Mismatch Weigh(List<Mismatch> same)
        {
            if (!exploration.Effort.RanOutOfBudget && check.Tallies.IsNeverCounted(same[0]))
                return same[0];
            HashSet<PathNode> events =
            [
                .. check.Tallies.Events.Where(change => change.Site == same[0].Site).Select(change => change.Node),
            ];
            var obstacle = certainty.Obstacle([.. same.Select(mismatch => mismatch.Node)], events, node =>
                node.Doubt is not null
            );
            return obstacle is null || same[0].Kind != MismatchKind.Fault
                ? same[0]
                : same[0].Undecided(obstacle.Doubt!.Cause);
        }
    }
}
