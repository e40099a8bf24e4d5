using System.Collections.Immutable;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>Keeps the <see cref="Tally"/> of each path, and remembers which changes and updates some path has matched.</summary>
internal sealed class TallyKeeper(List<Measure> measures, MemberRole role)
{
    /// <summary>The changes that some path has made up for, or may have.</summary>
    private readonly HashSet<(Site Site, ChangeKind Kind)> _counted = [];

    /// <summary>The updates that some path has matched with an insertion (1) or a removal (-1).</summary>
    private readonly HashSet<(Site Update, int Sign)> _matched = [];

    /// <summary>Some path has made up for an earlier iteration.</summary>
    public bool HasCaughtUp { get; set; }

    public bool SubtractsRemovals => _matched.Any(update => update.Sign < 0);

    /// <summary>The nodes at which each site has changed a collection or the counter.</summary>
    public List<(Site Site, PathNode Node)> Events { get; } = [];

    /// <summary>Whether the code inserts or removes an element, and no path counts it. It then does not matter which paths are possible.</summary>
    public bool IsNeverCounted(Mismatch fault) =>
        fault is { IsReplacement: false, Change: { } kind and (ChangeKind.Inserted or ChangeKind.Removed) }
        && !fault.DependsOnCallers
        && !_counted.Contains((fault.Site, kind));

    /// <summary>An update without a change to a collection is a fault if it has such a change on another path.</summary>
    public Mismatch ConfirmUnmatched(Mismatch mismatch) =>
        mismatch is { DependsOnCallers: true, Sign: not 0 } && _matched.Contains((mismatch.Site, mismatch.Sign))
            ? mismatch.AsStray()
            : mismatch;

    public List<Value> SizesOf(PathRun path, Field collection, Symbol entry) =>
        measures.ConvertAll(measure => measure.SizeIn(collection)?.For(path, entry) ?? Value.Zero);

    public void Apply(PathRun path, ElementChange change, List<Value> drifts)
    {
        Events.Add((change.Site, path.Node));
        path.State.Tally = path.State.Tally with { Changes = path.State.Tally.Changes.Add(change) };
        if (change.Kind != ChangeKind.Refused)
            Shift(path, drifts);
        if (path.State.Tally.Changes.Length > CounterWatch.MaxChanges)
            path.Cut();
    }

    /// <summary>The measures that are not right yet may still be, once the path has changed the other collections too.</summary>
    public void Shift(PathRun path, List<Value> amounts)
    {
        var tally = path.State.Tally;
        if (tally.Drifts.IsEmpty && !path.State.Frame.Stack.Any(frame => frame.Instruction.Region.IsInTry))
            tally = tally with { LagsSinceBeforeTry = true };
        ImmutableArray<Value> drifts =
        [
            .. amounts.Select((amount, i) => tally.Drifts.IsEmpty ? amount : tally.Drifts[i].Plus(amount)),
        ];
        path.State.Tally = drifts.All(Value.Zero.Equals) ? Balance(tally) : tally with { Drifts = drifts };
    }

    /// <summary>Uses the facts that show a drift to be zero, while the path still has them.</summary>
    public void Simplify(PathRun path)
    {
        FreeSizes.NoteEqualObjects(path);
        var tally = path.State.Tally;
        ImmutableArray<Value> drifts =
        [
            .. tally.Drifts.Select(drift =>
                path.Facts.RangeOf(drift) is { IsPoint: true, Min: 0 } ? Value.Zero : drift
            ),
        ];
        if (!drifts.IsEmpty)
            path.State.Tally = drifts.All(Value.Zero.Equals) ? Balance(tally) : tally with { Drifts = drifts };
    }

    /// <summary>
    /// Ends an iteration or the member. One right measure is enough now. Earlier, it may be right only because its collection has not
    /// changed yet.
    /// </summary>
    public void EndStep(PathRun path)
    {
        var tally = path.State.Tally;
        NoteCounted(tally.Changes.Where(change => MayBeCountedBy(tally.Counted, change)));
        var ignoresConstants = tally.Has(TallyFlags.HasOverhead) || role == MemberRole.Constructor;
        ImmutableArray<Value> drifts =
        [
            .. tally.Drifts.Select(drift => ignoresConstants ? EntryReader.WithoutSettings(path.State, drift) : drift),
        ];
        if (drifts.IsEmpty || drifts.Contains(Value.Zero))
            path.State.Tally = Balance(tally) with { Flags = tally.Flags & ~TallyFlags.HasOverhead };
        else if (tally.Earlier is { } earlier && earlier.Drifts.SequenceEqual(drifts))
        {
            NoteCounted(tally.Changes.Skip(earlier.Changes.Length));
            path.State.Tally = (
                earlier with
                {
                    Keys = tally.Keys,
                    Moved = tally.Moved,
                    Flags = tally.Flags,
                    Clearing = tally.Clearing,
                    Reset = tally.Reset,
                    Doubt = tally.Doubt,
                }
            ).AsEarlier();
        }
        else
            path.State.Tally = (tally with { Drifts = drifts, OpenSteps = tally.OpenSteps + 1 }).AsEarlier();
    }

    public Tally Balance(Tally tally)
    {
        NoteCounted(tally.Changes);
        HasCaughtUp |= tally.OpenSteps > 0;
        if (tally.Update is { } update && tally.Changes.Any(change => MayBeCountedBy(tally.Counted, change)))
            _matched.Add((update, TallyJudge.SignOf(tally.Counted.Terms)));
        return tally.Balanced();
    }

    public void NoteCounted(Site site, ChangeKind kind) => _counted.Add((site, kind));

    private void NoteCounted(IEnumerable<ElementChange> changes) =>
        _counted.UnionWith(changes.Select(change => (change.Site, change.Kind)));

    /// <summary>An amount in the right direction may be the size of this element, even if the path cannot show it.</summary>
    private static bool MayBeCountedBy(Value amount, ElementChange change) =>
        amount.Terms.Any(term => change.Kind == (term.Factor > 0 ? ChangeKind.Inserted : ChangeKind.Removed));
}
