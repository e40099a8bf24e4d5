using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>A collection inside the value of a field, as in a dictionary of lists or in a queue class of the program's own.</summary>
/// <param name="Outer">The field of the type that has the counter.</param>
/// <param name="Element">The type of the elements of that field, if each has such a collection. Null if the field has one object.</param>
/// <param name="Part">The field of the element or object that has the collection. Null if the element is the collection.</param>
/// <param name="Inner">It stands for all these collections, and is in no instruction.</param>
internal sealed record CountedNesting(Field Outer, IrType? Element, Field? Part, Field Inner)
{
    /// <summary>Whether a value was read from the outer field, as its object or as one of its elements.</summary>
    public bool IsHolder(Symbol? value)
    {
        if (value is null || Element is null)
            return value?.Field == Outer;
        var entry = value.Field?.Id == Field.Value.Id ? value.Parent : value;
        return entry is { Field: null } ? entry.Parent?.Field == Outer : entry?.Field == Outer && entry.Parent is null;
    }

    /// <summary>Whether a value was read from a holder, as its collection.</summary>
    public bool IsInner(Symbol list) =>
        Part is null ? IsHolder(list) : list.Field?.Id == Part.Id && IsHolder(list.Parent);
}
