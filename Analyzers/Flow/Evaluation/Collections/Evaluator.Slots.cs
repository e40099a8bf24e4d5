using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Stores into the slot of an array, or under a key.</summary>
internal sealed partial class Evaluator
{
    private void WriteSlot(IOperation collection, IEnumerable<IOperation> indexes, Value value, IOperation at)
    {
        var (slots, keys) = EvaluateSlot(collection, indexes, ref value);
        Use(slots, at);
        WriteElement(slots, keys, value, at);
    }

    /// <summary>What is to be stored is held while private code computes where, <c>_pages[SlotOf(id)] = cache.Take()</c>: nothing else leads to it yet.</summary>
    private (Value Collection, Value[] Keys) EvaluateSlot(IOperation? collection, IEnumerable<IOperation> indexes, ref Value value)
    {
        var mark = _held;
        var (stored, slots) = (Hold(value), Hold(Evaluate(collection)));
        var keys = indexes.Select(index => Hold(Evaluate(index))).ToArray();
        value = S.Get(stored) ?? value;
        var place = (S.Get(slots) ?? Value.Null, keys.Select(key => S.Get(key) ?? Value.Null).ToArray());
        Drop(mark);
        return place;
    }
}
