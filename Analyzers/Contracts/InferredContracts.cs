using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts;

/// <summary>What the code of a project says about copies where no attribute does. All symbols are original definitions.</summary>
/// <remarks>Inference fills it. After that it does not change, and is safe from any thread.</remarks>
internal sealed record InferredContracts
{
    public static readonly InferredContracts None = new();

    /// <summary>Why the inference has failed. Nothing else is filled in then, and no verdict could be trusted.</summary>
    public string? Failure { get; init; }

    /// <summary>The fields without an attribute whose content the project reports or releases, and what they have to report.</summary>
    public Dictionary<ISymbol, MemoryPortion> OwnedFields { get; init; } = new(SymbolEqualityComparer.Default);

    /// <summary>The fields that may hold a copy, a part of one, or an object that leads to one.</summary>
    public HashSet<ISymbol> HoldingFields { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The fields whose content the project reports or releases, owned or not.</summary>
    public HashSet<ISymbol> SettledFields { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The fields that get a copy which nothing reports or releases from there.</summary>
    public HashSet<ISymbol> UnsettledFields { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The owned fields that hold an owner, and no copy of their own.</summary>
    public HashSet<ISymbol> ObjectFields { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The owned fields that hold leases, or objects that own one.</summary>
    public HashSet<ISymbol> LeaseFields { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The fields that may get a copy which is no lease. In any other, a buffer beside a lease is an ordinary value.</summary>
    public HashSet<ISymbol> FieldsWithOtherCopies { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The types whose own code puts copies into their owned fields.</summary>
    public HashSet<ISymbol> FillingTypes { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The fields whose content some other type reports or releases.</summary>
    public HashSet<ISymbol> SettledByOthers { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The members that a copy may reach other than as a borrowed argument. Only these need a check.</summary>
    public HashSet<IMethodSymbol> Members { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The members that may leave a new copy to their callers.</summary>
    public HashSet<IMethodSymbol> Producers { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The producers that may return a borrow from a cache, and the members that these override or implement.</summary>
    public HashSet<IMethodSymbol> Lenders { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The members that return the content of a field that may hold a copy.</summary>
    public HashSet<IMethodSymbol> Getters { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The members that may report or release an argument.</summary>
    public HashSet<IMethodSymbol> Consumers { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The fields from which no copy goes to a release, or to other code, unless that is known to the checks.</summary>
    public HashSet<ISymbol> FollowedFields { get; } = new(SymbolEqualityComparer.Default);
}
