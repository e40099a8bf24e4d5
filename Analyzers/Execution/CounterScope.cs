using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Makes an exploration follow a counter and its collections. It then follows no copies.</summary>
/// <param name="Counter">A field with <c>[CountsMemory]</c>, or one that has a trace.</param>
/// <param name="Collections">The collection that each field stands for. A field may have a view of another one.</param>
internal sealed record CounterScope(Field Counter, IReadOnlyDictionary<Field, Field> Collections)
{
    private static readonly Field s_movesReported = new("<moves reported>") { Kind = FieldKind.ReadOnly };

    /// <summary>Whether a callee may change the counter or use the collections.</summary>
    public Func<Callee, bool> IsInvolved { get; init; } = _ => false;

    /// <summary>Whether such a callee leaves a part of the work to its callers.</summary>
    public Func<Callee, bool> IsPartial { get; init; } = _ => false;

    public Func<Field, bool> IsSetting { get; init; } = _ => false;

    /// <summary>The arguments of the analyzed member may be any keys. Otherwise its callers may know which keys are there.</summary>
    public bool HasFreeKeys { get; init; } = true;

    /// <summary>Whether one of the collections is a dictionary or a set.</summary>
    public bool HasKeys =>
        Collections.Values.Any(collection =>
            collection.Type is { } type && (type.Has(TypeTraits.Set) || type.Element?.Has(TypeTraits.Pair) == true)
        );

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
        var field = symbol.Field
            ?? state
                .Heap.Where(pair => pair.Key.Role == InputRole.This)
                .SelectMany(pair => pair.Value.Fields)
                .FirstOrDefault(entry => entry.Value == symbol && Collections.ContainsKey(entry.Field))
                .Field;
        return field is not null && Collections.TryGetValue(field, out var collection) ? collection : null;
    }
}

/// <summary>A function of the program that gives a number and is not run. It is presumed to be pure, as a size must be.</summary>
internal sealed record OpaqueFunction(string Name)
{
    public override string ToString() => Name;
}
