using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>Makes an exploration follow a counter and its collections. It then follows no copies.</summary>
/// <param name="Counter">A field with <c>[CountsMemory]</c>, or one that has a trace.</param>
/// <param name="Collections">The collection that each field stands for. A field may have a view of another one.</param>
internal sealed record CounterScope(Field Counter, IReadOnlyDictionary<Field, Field> Collections)
{
    public static readonly Reason LeaseMayUpdate = Remedy.ChangeBoth.For(
        "the 'Dispose' of another object may update it"
    );

    private static readonly Field s_movesReported = new("<moves reported>") { Kind = FieldKind.ReadOnly };

    public List<CountedNesting> Nestings { get; init; } = [];

    /// <summary>The <c>[CountsMemory]</c> number inside the object of <see cref="Counter"/>, if that is a helper which only counts.</summary>
    public Field? InnerCounter { get; init; }

    /// <summary>Whether a callee is a member of that helper, and changes its number.</summary>
    public Func<Callee, bool> UpdatesInnerCounter { get; init; } = _ => false;

    /// <summary>The fields that hold one element or none, such as the one that is being sent. A store replaces that element.</summary>
    public List<Field> Slots { get; init; } = [];

    /// <summary>Other calls may insert into a collection while a member awaits.</summary>
    public Func<Field, bool> IsShared { get; init; } = _ => false;

    /// <summary>Whether a collection can be full when the member offers it an element.</summary>
    public Func<Field, Refusal> RefusalBy { get; init; } = _ => Refusal.Unknown;

    /// <summary>The collections that another field could take over with all their elements.</summary>
    public List<Field> Movable { get; init; } = [];

    /// <summary>Whether code that has a collection under a type can insert or remove elements.</summary>
    public Func<IrType?, bool> IsMutable { get; init; } = _ => false;

    /// <summary>Whether a call gives a result whose length differs from that of its input.</summary>
    public Func<UnknownCall, bool> Recodes { get; init; } = _ => false;

    /// <summary>Whether a callee may change the counter or use the collections.</summary>
    public Func<Callee, bool> IsInvolved { get; init; } = _ => false;

    /// <summary>Whether such a callee leaves a part of the work to its callers.</summary>
    public Func<Callee, bool> IsPartial { get; init; } = _ => false;

    public Func<Field, bool> IsSetting { get; init; } = _ => false;

    /// <summary>The arguments of the analyzed member may be any keys. Otherwise its callers may know which keys are there.</summary>
    public bool HasFreeKeys { get; init; } = true;

    /// <summary>Whether one of the collections is a dictionary or a set.</summary>
    public bool HasKeys =>
        Collections.Values.Any(collection => collection.IsDictionary || collection.Type?.Has(TypeTraits.Set) == true);

    /// <summary>
    /// Notes that a value comes from another owner, or goes to one, with its report. A disposable carries its own release. For any
    /// other value that report is a number, which may be in this counter.
    /// </summary>
    public static void NoteMoveWithReport(State state, Value value)
    {
        if (value is Symbol symbol && !symbol.Has(TypeTraits.Disposable))
            state.Set(symbol, s_movesReported, Value.One);
    }

    /// <summary>Whether <see cref="NoteMoveWithReport"/> applies to something in an entry, or to the list that it came in.</summary>
    public static bool MovesWithReport(State state, Symbol entry) =>
        state
            .Contents(entry)
            .SelectMany(part => part.Holders)
            .Any(holder => state[holder][s_movesReported] is not null);

    /// <summary>Null if the value is none of the collections. One that the path has created is found in the field that holds it.</summary>
    public Field? CollectionOf(State state, Value value)
    {
        if (value is not Symbol symbol)
            return null;
        foreach (var move in state.Tally.Moved.Where(move => move.List == symbol))
            return move.Collection;
        if (Nestings.Find(nesting => nesting.IsInner(symbol)) is { } around)
            return around.Inner;
        var field = (symbol.Parent is null ? null : symbol.Field)
            ?? state
                .Heap.Where(pair => pair.Key.Role == InputRole.This)
                .SelectMany(pair => pair.Value.Fields)
                .FirstOrDefault(entry => entry.Value == symbol && Collections.ContainsKey(entry.Field))
                .Field;
        return field is not null && Collections.TryGetValue(field, out var collection) ? collection : null;
    }

    /// <summary>The entry that a value was read from. The collection is the field of a found entry, and the parent of an enumerated one.</summary>
    public Symbol? EntryAround(State state, Symbol value) =>
        value.Holders.FirstOrDefault(holder =>
            holder is { Parent: null, Field: not null }
            || (holder is { Parent: { } list, Field: null } && CollectionOf(state, list) is not null)
        );

    /// <summary>The collection of that entry, or null.</summary>
    public Field? CollectionAround(State state, Symbol value) =>
        EntryAround(state, value) is { } entry ? entry.Field ?? CollectionOf(state, entry.Parent!) : null;

    /// <summary>Whether a value is one of the collections, or a list that is an element. Its length may be the size then.</summary>
    public bool MayDecideCount(State state, Symbol value) =>
        CollectionOf(state, value) is not null
        || (
            value.Has(TypeTraits.Resizable)
            && state.Tally.Keys.Any(known => known.Entry is { } entry && state[entry][Field.Value] == value)
        );

    /// <summary>The nesting for which a value has a counted collection in a field.</summary>
    public CountedNesting? NestingIn(State state, Value value) =>
        Nestings
            .Where(nesting => nesting.Part is not null)
            .FirstOrDefault(nesting =>
                nesting.IsHolder(value as Symbol)
                || CollectionOf(state, state[value][nesting.Part!] ?? Value.Null) == nesting.Inner
            );

    /// <summary>Whether a call that is not run gets the counter, as in <c>copy.ChargeTo(_trace)</c>, or updates it through its object.</summary>
    public bool MayBeUpdatedBy(State state, UnknownCall call)
    {
        if (call.Callee.IsLibrary || call.Callee.Has(CalleeTraits.Annotated | CalleeTraits.Constructor))
            return false;
        var given = call.Arguments.Where(argument =>
            argument != call.Receiver && (!Counter.IsCounter || state[argument].IsReferenceCell)
        );
        var getsOwner =
            call.Receiver?.Role != InputRole.This
            && state.Reach(call.Arguments).Exists(part => part.Role == InputRole.This);
        return given.Any(argument => (state.Referent(argument) as Symbol)?.Field == Counter)
            || (
                getsOwner
                && call.Callee.Body is { } body
                && CallTree.Contains(body, use => use.Data.Value == Counter, inner => inner.IsFollowable)
            );
    }

    /// <summary>Whether a call that is not run, nor checked by itself, gets a collection under a type that can change it.</summary>
    public bool MayBeChangedBy(State state, UnknownCall call) =>
        !IsInvolved(call.Callee)
        && call.Arguments.Where(
                (argument, i) => CollectionOf(state, argument) is not null && IsMutable(call.Callee.TypeOfArgument(i))
            )
            .Any();

    /// <summary>Whether a store changes the number that is followed. A constructor may have just created the helper.</summary>
    public bool IsUpdate(State state, Store store)
    {
        if (InnerCounter is null)
            return store.Field == Counter && Counter.IsCounter;
        return store.Field?.Id == InnerCounter.Id
            && (store.Holder.Field == Counter || state.Heap.Values.Any(owner => owner[Counter] == store.Holder));
    }

    public bool IsNested(Field collection) => Nestings.Exists(nesting => nesting.Inner == collection);

    /// <summary>The collections inside a field, or else that field itself.</summary>
    public IEnumerable<Field> Innermost(Field outer) =>
        Nestings.Where(nesting => nesting.Outer == outer).Select(nesting => nesting.Inner).DefaultIfEmpty(outer);
}

internal enum Refusal
{
    Never,
    Unknown,

    /// <summary>The collection is bounded, and nothing makes sure that it has room.</summary>
    Reachable,
}

/// <summary>A function of the program that gives a number and is not run. It is presumed to be pure, as a size must be.</summary>
internal sealed record OpaqueFunction(string Name)
{
    public override string ToString() => Name;
}
