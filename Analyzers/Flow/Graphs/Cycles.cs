using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What code does every so many turns of a loop: <c>if (i % 10 == 9) trace.Report(batch);</c></summary>
internal static class Cycles
{
    /// <summary>Of how many turns a cycle is that the code tells by the number; null where it has none, or several.</summary>
    public static long? Of(IOperation body, ISymbol number)
    {
        var lengths = body.Descendants().OfType<IBinaryOperation>()
            .Where(rest => rest.OperatorKind == BinaryOperatorKind.Remainder && ((rest.LeftOperand as IIncrementOrDecrementOperation)?.Target ?? rest.LeftOperand) is ILocalReferenceOperation counted && SymbolEqualityComparer.Default.Equals(counted.Local, number))
            .Select(rest => rest.RightOperand.ConstantValue.Value switch { int length => length, long length => length, _ => 0 }).Distinct().ToArray();
        return lengths is [> 1 and var only] ? only : null;
    }
}
