using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>An exception on its way.</summary>
/// <param name="IsExplicit">A <c>throw</c>, a <c>[DoesNotReturn]</c> call, <c>ThrowIf…</c>; else a call that merely may throw.</param>
/// <param name="Type">The static type of what is thrown, where it is known.</param>
/// <param name="Source">What threw.</param>
/// <param name="Finallies">The hand-written finally blocks that it ran.</param>
/// <param name="IsCaught">A catch around what it runs now may take it.</param>
internal sealed record Thrown(bool IsExplicit, ITypeSymbol? Type, SyntaxNode Source, ImmutableArray<ControlFlowRegion> Finallies, bool IsCaught = false)
{
    /// <summary>The types of the handlers that have not taken it: it is of none of them, nor of one derived from them.</summary>
    public ImmutableArray<ITypeSymbol> OtherThan { get; init; } = ImmutableArray<ITypeSymbol>.Empty;

    /// <summary>It has ended a task that had a copy to discharge.</summary>
    public bool LeavesUndone { get; init; }

    public bool Equals(Thrown? other) =>
        other is not null && other.IsExplicit == IsExplicit && other.IsCaught == IsCaught && SymbolEqualityComparer.Default.Equals(other.Type, Type) &&
        other.OtherThan.SequenceEqual<ITypeSymbol, ITypeSymbol>(OtherThan, SymbolEqualityComparer.Default);

    public override int GetHashCode() => IsExplicit ? 1 : 2;
}
