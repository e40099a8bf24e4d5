using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Counters;

/// <summary>
/// Collects what the counter does while the collections change. A sample is the code between two loop heads or exits, because a
/// change to a collection and the one to its counter are nearly always in one iteration.
/// </summary>
internal sealed class SizeSampler : CounterWatch
{
    /// <summary>Code with more changes than this mixes several elements, and shows the size of none.</summary>
    private const int MaxChanges = 4;

    private readonly HashSet<(Symbol Symbol, double Factor)> _amounts = [];

    public List<SizeSample> Samples { get; } = [];

    /// <summary>The removals whose element goes into another collection.</summary>
    public HashSet<(Site Site, Field From, Field To)> Moves { get; } = [];

    /// <summary>The collections that are cleared, or lose an element while the counter stays as it is.</summary>
    public HashSet<Field> ShrunkApart { get; } = [];

    /// <summary>Whether a plain amount is added and not subtracted again. A <c>[MemoryBytes]</c> size is checked with its copy.</summary>
    public bool LeavesCounted =>
        _amounts.Any(term =>
            term is { Factor: > 0, Symbol.Source: not SymbolSource.Size }
            && !_amounts.Contains((term.Symbol, -term.Factor))
        );

    public override void OnElement(PathRun path, ElementChange change)
    {
        base.OnElement(path, change);
        var tally = path.State.Tally;
        if (change.Kind == ChangeKind.Cleared)
            ShrunkApart.Add(change.Collection);
        if (change.Kind is ChangeKind.Inserted or ChangeKind.Removed && tally.Changes.Length <= MaxChanges)
            path.State.Tally = tally with { Changes = tally.Changes.Add(change) };
    }

    public override void OnJoin(PathRun path)
    {
        if (IsAtLoopHead(path))
            OnFinish(path, null);
    }

    public override void OnFinish(PathRun path, Thrown? exception)
    {
        var tally = path.State.Tally;
        _amounts.UnionWith(tally.Counted.Terms);
        foreach (var change in tally.Changes.Where(one => one.Kind == ChangeKind.Removed && tally.Update is null))
            ShrunkApart.Add(change.Collection);
        Moves.UnionWith(
            from left in tally.Changes.Where(change => change.Kind == ChangeKind.Removed)
            from entered in tally.Changes.Where(change => change.Kind == ChangeKind.Inserted)
            where path.State[left.Entry!][Field.Value] == path.State[entered.Entry!][Field.Value]
            select (left.Site, left.Collection, entered.Collection)
        );

        // An amount that only grows is not for an element that has made way for a new one.
        var onlyAdds = tally.Counted.Terms is [_, ..] terms && terms.All(term => term.Factor > 0);
        var filled = tally.Changes.Where(one => one.Kind == ChangeKind.Inserted).Select(one => one.Collection);
        var counted = tally.Changes.RemoveAll(one =>
            onlyAdds && one.Kind == ChangeKind.Removed && filled.Contains(one.Collection)
        );
        var isOneStep =
            tally.Changes.Length is > 0 and <= MaxChanges
            && counted.GroupBy(change => change.Collection).All(same => same.Count() == 1);
        var hasAmount = !tally.Counted.Equals(Value.Zero) && !tally.Has(TallyFlags.Recounted);
        if (isOneStep && hasAmount && !path.IsOver)
        {
            var changes = counted.Select(change => Explain(path, change, tally.Counted));
            var testsCounter = path.Facts.All.Keys.Any(test =>
                test.Terms.Any(term => term.Symbol.Field?.IsCounter == true)
            );
            Samples.Add(new([.. changes], tally.Has(TallyFlags.HasOverhead), new(path), MayBeGuarded: testsCounter));
        }

        path.State.Tally = tally.Balanced() with { Flags = TallyFlags.None, Reset = null };
    }

    private static SampledChange Explain(PathRun path, ElementChange change, Value counted)
    {
        var isInsertion = change.Kind == ChangeKind.Inserted;
        var size = isInsertion ? counted : counted.Times(-1);
        var isPositive = size.IsConstant ? size.Offset > 0 : size.Terms.All(term => term.Factor > 0);
        return new(
            change.Collection,
            change.Site,
            isInsertion,
            isPositive ? new EntryReader(path, change.Collection, change.Entry!).FormulasFor(size) : []
        );
    }
}

/// <summary>Changes to collections, at most one to each, that went with a change to the counter.</summary>
/// <param name="Changes">The changes.</param>
/// <param name="HasOverhead">The constant in the amount may be for a collection itself.</param>
/// <param name="Settings">The settings under which it happens.</param>
/// <param name="MayBeGuarded">A caller, or a test of the counter, may rule it out under some of these.</param>
internal sealed record SizeSample(List<SampledChange> Changes, bool HasOverhead, Settings Settings, bool MayBeGuarded);

/// <param name="Collection">The collection.</param>
/// <param name="Site">Where it changes.</param>
/// <param name="IsInsertion">Otherwise it is a removal.</param>
/// <param name="Sizes">The ways in which the whole amount can be computed from this element. There may be none.</param>
internal sealed record SampledChange(Field Collection, Site Site, bool IsInsertion, List<SizeFormula> Sizes);
