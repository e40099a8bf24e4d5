using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>
/// Decides when an amount cannot be the size of an element. In general a number from elsewhere may equal that size, as a parameter
/// often does. It does not if it is plainly the size of something else. An instance serves one exploration.
/// </summary>
internal sealed class WrongSizes
{
    /// <summary>The terms of the sizes of the inserted elements.</summary>
    private readonly HashSet<Symbol> _inserted = [];

    /// <summary>The same for the removed elements.</summary>
    private readonly HashSet<Symbol> _removed = [];

    /// <summary>The terms of the amounts by which the counter has changed.</summary>
    private readonly HashSet<Symbol> _counted = [];

    /// <summary>What has gone into an encoder, with the type that came out.</summary>
    private readonly HashSet<(Symbol Input, IrType? Result)> _recoded = [];

    public void Note(ChangeKind kind, List<Value> sizes)
    {
        if (kind is ChangeKind.Inserted or ChangeKind.Removed)
            (kind == ChangeKind.Inserted ? _inserted : _removed).UnionWith(sizes.SelectMany(SymbolsOf));
    }

    public void NoteUpdate(Value amount) => _counted.UnionWith(SymbolsOf(amount));

    public bool IsOfRemovedElement(Symbol size) => _removed.Contains(size);

    public void NoteRecoding(UnknownCall call) =>
        _recoded.UnionWith(call.Arguments.OfType<Symbol>().Select(input => (input.Root, call.ResultType)));

    /// <summary>The change that has left a drift, because it was counted with the size of something else. Null if none is certain.</summary>
    public ElementChange? Find(PathRun path, Measure measure, Value drift, bool isInLoop)
    {
        var tally = path.State.Tally;
        var left = SymbolsOf(EntryReader.WithoutSettings(path.State, drift)).ToList();
        return tally.Changes.FirstOrDefault(change =>
        {
            var (own, others) = (left.Intersect(SizeOf(change)).ToList(), left.Except(SizeOf(change)).ToList());
            if (
                own.Count == 0
                || others.Count == 0
                || others.Exists(other => other.Doubt is not null && !_inserted.Contains(other))
            )
                return false;
            if (change.Kind == ChangeKind.Inserted)
                return others.TrueForAll(other =>
                    other.Field == Field.Count && own.Exists(size => IsMadeFrom(size, other))
                );
            return change.Kind == ChangeKind.Removed
                && others.TrueForAll(other => _counted.Contains(other) || other.Root.IsParameter)
                && own.TrueForAll(size => size.Doubt is null)
                && (IsSizeOfNewcomer(change, others) || MixesInArgument(change, others));
        });

        IEnumerable<Symbol> SizeOf(ElementChange change) =>
            SymbolsOf(measure.SizeIn(change.Collection)?.For(path, change.Entry!) ?? Value.Zero);

        // A single removal after an insertion may undo it, and then both have the same element.
        bool IsSizeOfNewcomer(ElementChange removal, List<Symbol> amount) =>
            (isInLoop && amount.TrueForAll(_inserted.Contains))
            || tally
                .Changes.SkipWhile(change => change != removal)
                .Where(change => change.Kind == ChangeKind.Inserted && change.Collection == removal.Collection)
                .Any(insertion => !amount.Except(SizeOf(insertion)).Any());

        // The element is any of the collection, so no caller knows its size. A single one may be the caller's own.
        bool MixesInArgument(ElementChange removal, List<Symbol> amount) =>
            removal.Entry!.Parent is not null
            && (isInLoop || SymbolsOf(tally.Counted).Intersect(SizeOf(removal)).Any())
            && amount.TrueForAll(IsLengthOfArgument);
    }

    private static IEnumerable<Symbol> SymbolsOf(Value amount) => amount.Terms.Select(term => term.Symbol);

    private static bool IsLengthOfArgument(Symbol number) => number.Field == Field.Count && number.Root.IsParameter;

    private bool IsMadeFrom(Symbol size, Symbol inputLength) =>
        size.Parent is { Parent: null, IsArgument: false } result && _recoded.Contains((inputLength.Root, result.Type));
}
