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

    public List<SizeSample> Samples { get; } = [];

    public override void OnElement(PathRun path, ElementChange change)
    {
        var tally = path.State.Tally;
        if (change.Kind == ChangeKind.Cleared)
            path.State.Tally = tally.With(TallyFlags.Recounted);
        else if (change.Kind is ChangeKind.Inserted or ChangeKind.Removed && tally.Changes.Length <= MaxChanges)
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
        var isOneStep =
            tally.Changes.Length is > 0 and <= MaxChanges
            && tally.Changes.GroupBy(change => change.Collection).All(same => same.Count() == 1);
        var hasAmount = !tally.Counted.Equals(Value.Zero) && !tally.Has(TallyFlags.Recounted);
        if (isOneStep && hasAmount && !path.IsOver)
            Samples.Add(
                new(
                    [.. tally.Changes.Select(change => Explain(path, change, tally.Counted))],
                    tally.Has(TallyFlags.HasOverhead)
                )
            );
        path.State.Tally = tally.Balanced() with { Flags = TallyFlags.None, Reset = null };
    }

    private static SampledChange Explain(PathRun path, ElementChange change, Value counted)
    {
        var isInsertion = change.Kind == ChangeKind.Inserted;
        var size = isInsertion ? counted : counted.Times(-1);
        var isPositive = size.IsConstant ? size.Offset > 0 : size.Terms.All(term => term.Factor > 0);
        return new(
            change.Collection,
            isInsertion,
            isPositive ? new EntryReader(path, change.Collection, change.Entry!).FormulasFor(size) : []
        );
    }
}

/// <summary>Changes to collections, at most one to each, that went with a change to the counter.</summary>
/// <param name="Changes">The changes.</param>
/// <param name="HasOverhead">The constant in the amount may be for a collection itself.</param>
internal sealed record SizeSample(List<SampledChange> Changes, bool HasOverhead);

/// <param name="Collection">The collection.</param>
/// <param name="IsInsertion">Otherwise it is a removal.</param>
/// <param name="Sizes">The ways in which the whole amount can be computed from this element. There may be none.</param>
internal sealed record SampledChange(Field Collection, bool IsInsertion, List<SizeFormula> Sizes);
