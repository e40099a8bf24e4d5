using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>One uncounted chain stands for all chains with the same ends.</summary>
internal readonly record struct ChainEnds(object Start, SyntaxNode Store, object Holder)
{
    public static ChainEnds Of(Chain chain, PassedFields passed) =>
        new(StartOf(chain, passed), chain.Store.Syntax, chain.Arrival.Field ?? (object)chain.Arrival.Step);

    /// <summary>
    /// The uncounted fields of a project are one start for each lender, because each has its own finding. Otherwise a bus would need a
    /// verdict for each pair of a sender and a subscriber.
    /// </summary>
    private static object StartOf(Chain chain, PassedFields passed) =>
        passed.ProvenanceOf(chain) == Provenance.Uncounted
            ? (passed.SourceOf(chain), chain.Links[0].Function.Project)
            : chain.Links[0].Syntax;
}
