using System.Collections.Concurrent;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Execution;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>One compilation, with what all its analyses share. Thread-safe.</summary>
internal sealed class Project(Compilation compilation, MemoryContracts contracts)
{
    private readonly ConcurrentDictionary<SyntaxTree, SemanticModel> _models = new();

    public Compilation Compilation => compilation;

    public MemoryContracts Contracts => contracts;

    /// <summary>The numbers without an attribute that are checked as counters, because a gauge returns them.</summary>
    public HashSet<ISymbol> GaugedCounters => field ??= GaugedNumbers.In(compilation, ModelOf);

    public Statistics Statistics { get; } = new();

    /// <inheritdoc cref="ExecutionOptions.Observer"/>
    public Check? Observer { get; set; }

    public TypeShapes Shapes { get; } = new(contracts);

    /// <summary>There is one model for each file, so a member is bound only once.</summary>
    public SemanticModel ModelOf(SyntaxTree tree) => _models.GetOrAdd(tree, key => compilation.GetSemanticModel(key));

    /// <summary>In an IDE, the symbols of referenced projects have syntax too. They must not count, because a build does not see it.</summary>
    public bool HasSource(ISymbol symbol) =>
        symbol.OriginalDefinition.Locations is [{ SourceTree: { } tree }, ..] && compilation.ContainsSyntaxTree(tree);
}
