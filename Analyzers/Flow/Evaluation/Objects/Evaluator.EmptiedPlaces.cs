using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Places of an owned collection that another member of this very object empties: <c>Evict(key); _pages[key] = cache.Take();</c>.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The owned dictionary has no such key any more, or the array nothing in that slot.</summary>
    public bool HasNothingUnder(State state, IFieldSymbol field, Value key)
    {
        if (state.Object<ContainerObject>(state.Get(Variable.Of(Value.This, Storing(field)))) is not { } collection)
            return false;
        var hasNothing = false;
        Within(state, () => hasNothing = KnownAt(collection, key) is { } item ? item is ConstantValue { IsNull: true } : collection.Absent.Any(absent => IsSameKey(absent, key)));
        return hasNothing;
    }

    /// <summary>What was there the other member has discharged, or it is said where that is declared.</summary>
    private void EmptyPlace(IFieldSymbol field, Value key, IOperation at)
    {
        if (S.Object<ContainerObject>(ReadMember(Value.This, Storing(field), field.Type, at)) is not { } collection)
            return;
        if (KnownAt(collection, key) is { } item)
        {
            foreach (var copy in CopiesIn(item))
            {
                NoteDischargedAgain(copy, Variable.Of(Value.This, Storing(field)));
                S.Put(copy.LeftToOwner());
            }

            RemoveItem(collection, other => other.Equals(item), at);
        }

        if (field.Type is IArrayTypeSymbol && S.Object(collection.Id) is ContainerObject slots)
            S.Put(WithKeyed(Changed(slots), key, Value.Null));
        else
            MarkAbsent(collection.Id, key);
    }
}
