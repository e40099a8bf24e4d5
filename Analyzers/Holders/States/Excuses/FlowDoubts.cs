using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the chains that may bring no payload, or very little, to their holder.</summary>
internal sealed class FlowDoubts(FlowGraph graph, PassedFields passed)
{
    public RecycledBuffers Recycled { get; } = new(graph);

    public static bool MayLoseRace(Chain chain) =>
        chain.Arrival is { Kind: HolderKind.Task, Step.Edge.IsPossible: true };

    public static bool HasUnknownType(Chain chain) =>
        chain is { Payload.Content: Content.Unknown, KeepsCachedArray: false };

    public static SyntaxNode? ShorteningIn(Chain chain) =>
        chain.Links.FirstOrDefault(link => link.Step.Fact.IsShortened)?.Syntax;

    public Grounds? UnknownStepOf(Chain chain)
    {
        if (!chain.Payload.IsPossible)
            return null;
        var step = chain.Links.FirstOrDefault(link => link.Step.Payload.IsPossible);
        var callee = step?.Function.Calls.Find(call => call.Syntax == step.Syntax)?.Method;
        var mayBeInOtherProject =
            callee is not null && !graph.Shapes.HasSource(callee) && graph.Projects.MayBeUnfollowed(callee);
        return new(step?.Syntax) { UnfollowedAssembly = mayBeInOtherProject ? callee!.ContainingAssembly.Name : null };
    }

    public bool MayBeShort(Chain chain) =>
        chain.Payload is { IsCopy: true } copy && (copy.Extent == Extent.Limited || IsAlwaysSmall(copy.MaxLength));

    public Grounds? EarlierDoubtOf(Chain chain) =>
        passed.ProvenanceOf(chain) == Provenance.Undecided && passed.FirstInDoubt(chain) is var earlier
            ? new(
                earlier.Store.Syntax,
                $"it is not known whether they reach '{earlier.Arrival.Field!.Field!.Name}' on the way"
            )
            : null;

    /// <summary>All callers of a private method are in sight.</summary>
    private bool IsAlwaysSmall(IParameterSymbol? length) =>
        length?.ContainingSymbol is IMethodSymbol { DeclaredAccessibility: Accessibility.Private } helper
        && graph.CallersOf(helper) is [_, ..] calls
        && calls.TrueForAll(call => call.IsSmall[length.Ordinal]);
}
