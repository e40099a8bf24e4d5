using MemTrace.Analyzers.Counters.Tallies;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Counters.Members;

/// <summary>Chooses the fields over which a counter is balanced. A mismatch is a fault only if no choice avoids it.</summary>
/// <remarks>
/// The samples show where elements are added and subtracted. In between, they may wait in <i>stages</i>: other fields of the object that
/// they leave again. A stage may be counted, as a retry queue is, or not, as a free list is. So the members are checked both ways.
/// </remarks>
/// <param name="all">The users of all collections of the type.</param>
/// <param name="samples">The updates of the counter.</param>
/// <param name="explorer">Explores the members.</param>
/// <param name="context">It must be one for counters.</param>
internal sealed class MeasureChoice(
    CounterUsers all,
    List<SizeSample> samples,
    CounterExplorer explorer,
    LoweringContext context
)
{
    /// <summary>Each choice checks all members again. With more stages, their moves are undecided.</summary>
    private const int MaxStages = 4;

    /// <summary>A move that wraps its element again and again would give new sizes without end.</summary>
    private const int MaxSizes = MaxStages * Measures.MaxCount;

    private readonly List<Field> _stages = [];
    private readonly Dictionary<(Field Stage, string Text), SizeFormula> _sizes = [];

    /// <summary>The stages whose content cannot be compared with the counter.</summary>
    private readonly List<Field> _unsized = [];

    private List<Field> Slots => field ??= CountingTypes.SlotsOf(all.Type, context);

    public CounterMembers Best()
    {
        var sampled = MembersFor(Measures.From(samples));
        if (sampled.Model.Measures is [] || !sampled.ShownMismatches().Any(MayBeMove))
            return sampled;

        var widest = WithStages(sampled.Model.Measures, [.. sampled.Results.Keys.OfType<IMethodSymbol>()]);
        _unsized.AddRange(_stages.Skip(MaxStages));
        var choices = new List<CounterMembers>();
        foreach (var counted in Subsets(_stages.Take(MaxStages)).OrderByDescending(subset => subset.Count))
        {
            var measures = Measures.Distinct(widest.Select(measure => measure.Without(_stages.Except(counted))));
            choices.Add(counted is [] ? sampled : MembersFor(measures));
            if (!choices[^1].ShownMismatches().Any())
                break;
        }

        return choices.OrderBy(Cost).First();

        static bool MayBeMove(Mismatch mismatch) => mismatch is { Kind: MismatchKind.Fault } or { Change: not null };
    }

    /// <summary>The mismatches of a choice. A member that uses a stage without a size may only move its element.</summary>
    public IEnumerable<Mismatch> MismatchesOf(CounterMembers choice) =>
        from mismatch in choice.ShownMismatches()
        let member = (IMethodSymbol)mismatch.Member!
        let stage = _unsized.Find(context.Callees.Of(member, member).MayAccess)
        select mismatch is { Kind: MismatchKind.Fault, Change: not null } && stage is not null
            ? mismatch.Undecided(Remedy.MeasureField.For($"the element may stay counted while it is in {stage.Words}"))
            : mismatch;

    /// <summary>The fewest mismatches show best what was meant. An update is more often forgotten than written in vain.</summary>
    private (bool HasFault, int Places, int WrongUpdates) Cost(CounterMembers choice)
    {
        var places = MismatchesOf(choice)
            .Where(mismatch => mismatch.Kind != MismatchKind.OnException)
            .ToLookup(mismatch => mismatch.Site);
        return (
            places.Any(same => same.Any(mismatch => mismatch.Kind == MismatchKind.Fault)),
            places.Count,
            places.Count(same => same.Any(mismatch => mismatch.HasUpdate || mismatch.Sign != 0))
        );
    }

    /// <summary>Carries the sizes along the moves, until no stage gets a further one.</summary>
    private List<Measure> WithStages(List<Measure> sampled, List<IMethodSymbol> checkedMembers)
    {
        var measures = _sizes.GroupBy(size => size.Key.Stage, size => size.Value).Aggregate(sampled, Extend);
        List<Field> containers = [.. CountingTypes.NestingsOf(all.Type, context).Select(nesting => nesting.Outer)];
        var moves = new MoveSampler(measures, _stages, containers);
        var users = all.With(all.Collections, all.Nestings, Slots);
        foreach (var member in all.DirectUsers().Union<IMethodSymbol>(checkedMembers, SymbolEqualityComparer.Default))
            explorer.SampleMoves(member, users, moves);

        var known = _sizes.Count;
        foreach (var (stage, size) in moves.Sizes.Where(move => CanBeLeft(move.Field)))
            _sizes[(stage, size.Text)] = size;
        _stages.AddRange([.. _sizes.Keys.Select(key => key.Stage).Except(_stages)]);
        _unsized.AddRange(moves.Unsized.Where(CanBeLeft).Except(_stages));
        return _sizes.Count == known || known > MaxSizes ? measures : WithStages(sampled, checkedMembers);

        // A collection that never loses elements is a log, and the move to it is the fault.
        bool CanBeLeft(Field field) =>
            moves.Shrunk.Contains(field) || containers.Contains(field) || Slots.Contains(field);
    }

    /// <summary>
    /// The moves may give a stage several sizes, such as a stored cost and the length that it was made from. Each is a way to measure it.
    /// An element that moves from one mirror only has that size by the measures of the others too.
    /// </summary>
    private static List<Measure> Extend(List<Measure> measures, IGrouping<Field, SizeFormula> stage) =>
        [
            .. stage
                .SelectMany(size => measures.Select(measure => measure.With(stage.Key, size)))
                .Take(Measures.MaxCount),
        ];

    private static List<List<Field>> Subsets(IEnumerable<Field> fields) =>
        fields.Aggregate<Field, List<List<Field>>>(
            [
                [],
            ],
            (subsets, field) => [.. subsets, .. subsets.Select(List<Field> (subset) => [.. subset, field])]
        );

    private CounterMembers MembersFor(List<Measure> measures)
    {
        HashSet<Field> measured = [.. measures.SelectMany(measure => measure.Collections)];
        var nestings = all.Nestings.FindAll(nesting => measured.Contains(nesting.Inner));
        var used = measured.Union(nestings.Select(nesting => nesting.Outer));
        var fields = all
            .Collections.Where(pair => used.Contains(pair.Value))
            .ToDictionary(pair => pair.Key, pair => pair.Value);
        var slots = _stages.FindAll(stage => measured.Contains(stage) && Slots.Contains(stage));
        return new(new(all.With(fields, nestings, slots), measures, samples), explorer, context);
    }
}
