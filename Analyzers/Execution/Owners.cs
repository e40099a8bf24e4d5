using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Leaves copies to the objects whose owned fields hold them.</summary>
internal static class Owners
{
    /// <summary>The copies in the owned fields of an object.</summary>
    public static List<(Field Field, Symbol Copy)> OwnedCopies(this State state, Value owner) =>
        [
            .. state[owner]
                .Fields.Where(entry => entry.Field.Owned is not null)
                .SelectMany(entry => state.CopiesIn(entry.Value).Select(copy => (entry.Field, copy))),
        ];

    /// <summary>Leaves the content of all owners to them, because the member is over.</summary>
    public static void KeepForAll(State state) => KeepForDeadOwners(state, _ => false);

    /// <summary>Leaves the content of unreachable owners to them. Returns whether there was any.</summary>
    public static bool KeepForDeadOwners(State state, Func<Symbol, bool> isLive)
    {
        if (state.Copies.IsEmpty)
            return false;
        List<(Field, Value)>? owned = null;
        foreach (var pair in state.Heap)
        {
            foreach (var entry in pair.Value.Fields)
            {
                if (entry.Field.Owned is not null && !isLive(pair.Key))
                    (owned ??= []).Add(entry);
            }
        }

        var found = false;
        foreach (var (field, value) in owned ?? [])
            found |= Keep(state, field, value);
        return found;
    }

    /// <summary>Makes an owned field responsible for whatever is not done with its copies later.</summary>
    public static bool Keep(State state, Field field, Value value)
    {
        var copies = state.Contents(value).FindAll(part => part.CarriesBytes());
        foreach (var part in copies)
            state.Update(part.Copy!, obligation =>
                obligation with
                {
                    KeptPortion = (obligation.KeptPortion ?? Portion.None) | field.Owned!.Portion,
                    KeptBy = field.Owned,
                }
            );
        return copies.Count > 0;
    }
}
