using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>A union has a copy only in some of its cases. A type test that rules out all of these shows that it has none.</summary>
internal static class UnionTests
{
    public static bool IsType(PathRun path, Value value, IrType tested)
    {
        var passed = path.IsType(value, tested);
        if (value is not Symbol { Type: { } type, Source: not SymbolSource.Created } union)
            return passed;
        var withCopies = type
            .Cases.Where(one =>
                one.Has(TypeTraits.HoldsCopies | TypeTraits.Owner | TypeTraits.ByteHolder | TypeTraits.Generic)
            )
            .ToList();
        if (withCopies.Count > 0 && withCopies.TrueForAll(one => IsRuledOut(path, union, one)))
            path.State.CopiesIn(union).ForEach(copy => path.State.Flag(copy, CopyFlags.Exempt));
        return passed;
    }

    private static bool IsRuledOut(PathRun path, Symbol union, IrType one) =>
        path.Facts.All.Any(fact =>
            fact is { Key: Symbol { Formula: { Function: IrType tested } test }, Value.Range: { IsPoint: true } answer }
            && test.Operands[0] == union
            && (answer.Min == 1 ? !tested.Overlaps(one) : one.IsSubtypeOf(tested))
        );
}
