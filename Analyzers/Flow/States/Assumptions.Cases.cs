using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Messages and results that are of one of several types, of which only some have a copy.</summary>
internal static partial class Assumptions
{
    /// <summary>The test has found a case without a copy, or has ruled out the last case with one.</summary>
    private static bool IsCaseWithoutCopy(State state, TermValue test, bool outcome) =>
        state.Object<CopyObject>(test[0]) is { IsBorrowed: false, Whole: 0, Site.Cases: { IsEmpty: false } cases } && (outcome
            ? !cases.Any(one => one.SelfAndBases().Contains(test.Data as ITypeSymbol, SymbolEqualityComparer.Default))
            : cases.All(one => one.SelfAndBases().Any(type => state.FactOf(new TermValue(TermKind.IsType, type, test[0])).Truth == false)));
}
