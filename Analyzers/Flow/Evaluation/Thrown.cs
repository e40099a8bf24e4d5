using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Symbols;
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

    /// <summary>What stands for it in the handler that has it: what a test finds out about the type of that holds where it goes on.</summary>
    public Value? CaughtAs { get; init; }

    /// <summary>The try statements that it has left, innermost first, whose finally blocks wait until a filter further out has been asked.</summary>
    public ImmutableArray<ControlFlowRegion> Passed { get; init; } = ImmutableArray<ControlFlowRegion>.Empty;

    /// <summary>It has ended a task that had a copy to discharge.</summary>
    public bool LeavesUndone { get; init; }

    /// <summary>It was found to be of the type, or not to be.</summary>
    public Thrown Tested(ITypeSymbol type, bool outcome) =>
        outcome ? Type?.SelfAndBases().Contains(type, SymbolEqualityComparer.Default) == true || type.TypeKind != TypeKind.Class ? this : this with { Type = type }
        : OtherThan.Contains(type, SymbolEqualityComparer.Default) ? this : this with { OtherThan = OtherThan.Add(type) };

    public bool Equals(Thrown? other) =>
        other is not null && other.IsExplicit == IsExplicit && other.IsCaught == IsCaught && other.Passed.SequenceEqual(Passed) && SymbolEqualityComparer.Default.Equals(other.Type, Type) &&
        other.OtherThan.SequenceEqual<ITypeSymbol, ITypeSymbol>(OtherThan, SymbolEqualityComparer.Default);

    public override int GetHashCode() => IsExplicit ? 1 : 2;
}
