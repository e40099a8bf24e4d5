using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Domain;

/// <summary>Where bytes are counted: in a trace, or in one counter of an object.</summary>
internal sealed record TraceId(Symbol Holder, Field? Counter)
{
    /// <summary>The function that gives the child of a trace by its name.</summary>
    public const string Child = "child";

    /// <summary>The field by which every member of the analyzed type knows it, if there is one.</summary>
    public Field? Field =>
        Counter
        ?? (
            Holder
                is {
                    Doubt: null,
                    Parent: { Role: InputRole.This } or { Type: null, Parent: null },
                    Field: { Member: not null, Kind: not FieldKind.Computed } own
                }
                ? own
                : null
        );

    /// <summary>Different fields and parameters are presumed to be different traces. Other values may be the same one.</summary>
    public bool DiffersFrom(TraceId other)
    {
        if (Counter is not null || other.Counter is not null)
            return Counter is not null && other.Counter is not null && Counter.Id != other.Counter.Id;
        if (Holder == other.Holder || Holder.Type is not { } type || other.Holder.Type?.IsSubtypeOf(type) != true)
            return false;
        return (Holder.Formula, other.Holder.Formula) switch
        {
            ({ Function: Child, Operands: [var parent, _] }, _) when parent == other.Holder => true,
            (_, { Function: Child, Operands: [var parent, _] }) when parent == Holder => true,
            (
                { Function: Child, Operands: [_, { IsConstant: true } name] },
                { Function: Child, Operands: [_, { IsConstant: true } otherName] }
            ) => !name.Equals(otherName),
            _ => IsNamed && other.IsNamed && (Field is null || Field.Id != other.Field?.Id),
        };
    }

    private bool IsNamed =>
        Field is not null
        || Holder
            is { Source: SymbolSource.Created }
                or { Parent: null, Doubt: null, Site: not null, Role: InputRole.Plain or InputRole.Borrowed };
}
