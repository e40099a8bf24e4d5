using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>Turns the events of a path into changes of a counter and of its collections.</summary>
internal abstract class CounterWatch : Check
{
    /// <summary>The collections from which some path removes elements.</summary>
    public HashSet<Field> Shrunk { get; } = [];

    /// <summary>Those of them that lose single elements.</summary>
    protected HashSet<Field> Drained { get; } = [];

    public override void OnElement(PathRun path, ElementChange change)
    {
        if (change.Kind is ChangeKind.Cleared or ChangeKind.Removed)
            Shrunk.Add(change.Collection);
        if (change.Kind == ChangeKind.Removed)
            Drained.Add(change.Collection);
    }

    public sealed override void OnStore(PathRun path, Store store)
    {
        var scope = path.Explorer.Options.Counter!;
        if (store.Field == scope.Counter && store.Field.IsCounter)
            Assign(path, store);
        else if (
            store.Field is not null
            && scope.Collections.TryGetValue(store.Field, out var collection)
            && collection == store.Field
        )
            ReplaceCollection(path, store, scope.Innermost(collection));
        else if (scope.NestingIn(path.State, store.Holder) is { } nesting && store.Field?.Id == nesting.Part!.Id)
            ReplaceCollection(path, store, [nesting.Inner]);
        else if (store.Field is not null)
            OnOtherStore(path, store);
        else if (store is { New: null, Holder.Type: { } list } && scope.CollectionOf(path.State, store.Holder) is null)
            OnOtherRemoval(path, list);
    }

    public sealed override void OnCount(PathRun path, Value amount, Accounting how)
    {
        var isTrace =
            how.Counter is null
            && path.Arguments() is [_, Symbol trace]
            && trace.Field == path.Explorer.Options.Counter!.Counter;
        if (isTrace)
            Count(path, path.Instruction.Op == OpCode.Release ? amount.Times(-1) : amount);
    }

    protected virtual void OnOtherStore(PathRun path, Store store) { }

    protected virtual void OnOtherRemoval(PathRun path, IrType list) { }

    protected virtual void Count(PathRun path, Value amount)
    {
        var tally = path.State.Tally;
        path.State.Tally = tally with { Counted = tally.Counted.Plus(amount), Update = path.Site };
    }

    private static void Recount(PathRun path, bool isReset)
    {
        var isInHandler = isReset && path.Trail?.Step == TrailStep.Exception;
        var flags = TallyFlags.Recounted | (isInHandler ? TallyFlags.ResetInHandler : TallyFlags.None);
        var (state, scope) = (path.State, path.Explorer.Options.Counter!);
        var empty = state
            .Heap.Keys.Where(list => state.Facts.Is(state[list][Field.Count], 0))
            .Select(list => scope.CollectionOf(state, list));
        if (isReset && !scope.Collections.Values.Except(empty).Any())
            flags |= TallyFlags.ResetWhileEmpty;
        var earlier = state.Tally.Flags & ~(TallyFlags.ResetWhileEmpty | TallyFlags.CountedSinceReset);
        state.Tally = state.Tally with { Flags = earlier | flags, Reset = isReset ? path.Site : null };
    }

    private void Assign(PathRun path, Store store)
    {
        var (state, old, value) = (path.State, store.Old, store.New!);
        // In 'var saved = _bytes; …; _bytes = saved;', calls that were not run may have changed the counter in between.
        var isRestored = value == old && StoresResultOf(OpCode.Load, state.Frame);
        if (value == old && !isRestored)
            return;
        // '_bytes -= Math.Min(_bytes, size)' gives zero on one path, and is no reset.
        var isReset = value.Equals(Value.Zero) && !StoresResultOf(OpCode.Subtract, state.Frame);
        if (!isRestored && old is not null && old.Terms.All(value.Terms.Contains))
            Count(path, value.Minus(old));
        else
            Recount(path, isReset);

        // The value of the counter does not matter, and a comparison with a limit goes both ways.
        state.Set(
            store.Holder,
            store.Field!,
            new Symbol(SymbolSource.Input, store.Field!.Type) { Parent = store.Holder, Field = store.Field }
        );
    }

    private static bool StoresResultOf(OpCode operation, Frame frame) =>
        frame.Instruction.Args is [_, var stored]
        && frame.Function.Registers.Sources(stored).Any(source => source.Op == operation);

    private void ReplaceCollection(PathRun path, Store store, IEnumerable<Field> emptied)
    {
        var state = path.State;
        var wasEmpty = store.Old is null
            ? state[store.Holder].Unread == Unread.Default
            : state.IsNull(store.Old) || state.Facts.Is(state[store.Old][Field.Count], 0);
        if (!wasEmpty && MayHaveSameElements(state, store))
            path.Doubt(Remedy.ChangeBoth.For("the elements may stay counted in the new collection"));
        state.Tally = state.Tally.With(TallyFlags.HasOverhead) with { Keys = [] };
        foreach (var collection in emptied)
        {
            // Otherwise the field has had the collection only inside its value.
            var isInField = collection.Type == store.Field!.Type;
            if (!wasEmpty)
                OnElement(path, new(collection, isInField ? store.Old as Symbol : null, ChangeKind.Cleared, path.Site));
            if (collection != store.Field && isInField && store.New is Symbol list)
                CountedCollections.MoveWhole(path, new(collection, list, ChangeKind.Inserted, path.Site));
        }
    }

    /// <summary>As after <c>_items = new(_items);</c>. The path has read the old collection, and the new one is not known to be shorter.</summary>
    private static bool MayHaveSameElements(State state, Store store)
    {
        if (store is not { Old: { } old, New: Symbol { Root.IsArgument: false, Field: null } made })
            return false;
        return state[made].Items is not { } items || (!items.IsEmpty && items.Length == state[old].Items?.Length);
    }
}
