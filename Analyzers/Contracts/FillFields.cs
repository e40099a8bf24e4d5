using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts;

/// <summary>The fields that say how much of an owned one is filled, told by the syntax of their type, which is read once for each; safe from any thread.</summary>
internal sealed class FillFields
{
    private readonly ConcurrentDictionary<ISymbol, ISymbol?> _counters = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ISymbol, ISymbol?> _ringCounters = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ISymbol, RingEnds?> _ringEnds = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ISymbol, ImmutableArray<ISymbol>> _chainEnds = new(SymbolEqualityComparer.Default);
    private readonly ConcurrentDictionary<ISymbol, ImmutableArray<FilledFlag>> _flags = new(SymbolEqualityComparer.Default);

    /// <inheritdoc cref="FillCounters"/>
    public ISymbol? CounterOf(ISymbol array) => _counters.GetOrAdd(array, FillCounters.Of);

    /// <inheritdoc cref="RingCounters"/>
    public ISymbol? RingCounterOf(ISymbol array) => _ringCounters.GetOrAdd(array, RingCounters.Of);

    /// <inheritdoc cref="RingEnds"/>
    public RingEnds? RingEndsOf(ISymbol array) => _ringEnds.GetOrAdd(array, RingEnds.Of);

    /// <inheritdoc cref="ChainEnds"/>
    public ImmutableArray<ISymbol> ChainEndsOf(ISymbol head) => _chainEnds.GetOrAdd(head, ChainEnds.Of);

    /// <inheritdoc cref="FilledFlag"/>
    public ImmutableArray<FilledFlag> FlagsOf(ISymbol owned, System.Func<SyntaxTree, SemanticModel> modelOf) => _flags.GetOrAdd(owned, field => FilledFlag.Of(field, modelOf));
}
