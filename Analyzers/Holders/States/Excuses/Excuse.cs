using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>One way in which a store passes without MT1010.</summary>
/// <param name="Verdict">What the store then gets. It has the excuse's name.</param>
/// <param name="Find">Null if the excuse does not apply to a chain.</param>
internal sealed record Excuse(StoreVerdict Verdict, Func<Chain, Grounds?> Find)
{
    /// <summary>False if it would also let bytes pass that wait before their count. <see cref="LateCounts"/> asks only the others.</summary>
    public bool CoversLateCount { get; private init; } = true;

    public Excuse UnlessLate() => this with { CoversLateCount = false };

    public StoreVerdict? Apply(Chain chain) =>
        Find(chain) is { } grounds
            ? Verdict with
            {
                Reason = grounds.Reason ?? Verdict.Reason,
                Evidence = grounds.Evidence,
                Counter = grounds.Counter,
                UnfollowedAssembly = grounds.UnfollowedAssembly,
            }
            : null;
}

/// <summary>What an excuse has found for one store.</summary>
/// <param name="Evidence">The code that shows it.</param>
/// <param name="Reason">Words that say more than those of the excuse.</param>
internal sealed record Grounds(SyntaxNode? Evidence = null, string? Reason = null)
{
    /// <inheritdoc cref="StoreVerdict.Counter"/>
    public ISymbol? Counter { get; init; }

    /// <inheritdoc cref="StoreVerdict.UnfollowedAssembly"/>
    public string? UnfollowedAssembly { get; init; }
}

/// <summary>The words in which <see cref="ExcuseList"/> is written. Only a proof can be silent.</summary>
internal static class ExcuseTerms
{
    /// <summary>The code shows that the store needs no finding.</summary>
    public static StoreVerdict Proof(string name, HolderState state, string reason) =>
        new(state, reason) { Excuse = name };

    /// <summary>The store may be harmless, and nothing shows that it is.</summary>
    public static StoreVerdict Presumption(string name, string reason) =>
        new(HolderState.Undecided, reason) { Excuse = name };

    public static StoreVerdict RestsOn(this StoreVerdict verdict, VerdictBasis basis) => verdict with { Basis = basis };

    /// <summary>Says what the holders behind the field are to know of it. Null ends the flow.</summary>
    public static StoreVerdict PassesOn(
        this StoreVerdict verdict,
        Provenance? provenance,
        FieldCount count = FieldCount.None
    ) => verdict with { ProvenanceOfReads = provenance, Count = count };

    public static Excuse When(this StoreVerdict verdict, Func<Chain, Grounds?> find) => new(verdict, find);

    public static Excuse When(this StoreVerdict verdict, Func<Chain, bool> applies) =>
        new(verdict, chain => applies(chain) ? new() : null);

    public static Excuse When(this StoreVerdict verdict, Func<Chain, SyntaxNode?> find) =>
        new(verdict, chain => find(chain) is { } code ? new(code) : null);

    public static Excuse When(this StoreVerdict verdict, Func<Chain, Count?> find) =>
        new(verdict, chain =>
            find(chain) is { } count
                ? new(count.Syntax) { Counter = verdict.State == HolderState.Counted ? count.Counter : null }
                : null
        );
}
