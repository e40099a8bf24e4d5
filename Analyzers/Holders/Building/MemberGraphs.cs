using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Reuse;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>The graphs of the members that have been built. Several runs can use them, one at a time.</summary>
/// <remarks>
/// No edge leaves a member, and its graph depends only on its own code and on declarations. So an edit outdates only the graphs of the
/// edited bodies. What depends on other members, such as the targets of a call, belongs to the <see cref="FlowGraph"/> of one run.
/// </remarks>
internal sealed class MemberGraphs(BoundCode code)
{
    private readonly Dictionary<ISymbol, MemberGraph> _members = new(SymbolEqualityComparer.Default);

    public BoundCode Code => code;

    public ShapeTable Shapes { get; } = new(code.Projects.Projects);

    /// <summary>A member is kept only when it is complete, so a cancellation leaves no part of one.</summary>
    public MemberGraph Of(IMethodSymbol method, SyntaxNode declaration, FlowGraph graph)
    {
        var replaced = code.ReplacementOf(declaration);
        if (_members.TryGetValue(method, out var known) && known.Replaced == replaced)
            return known;
        var member = new MemberGraph(new(method, Shapes.ProjectOf(method)!), replaced);
        new MemberBuilder(new(graph, member, replaced?.Latest(declaration) ?? declaration)).Build();
        return _members[method] = member;
    }
}

/// <summary>The graph of one member, with the parts that a run looks up by symbol, each in the order in which it was built.</summary>
/// <param name="Function">The member itself.</param>
/// <param name="Replaced">The edited body that it was built from. Null for the original one.</param>
internal sealed record MemberGraph(FlowFunction Function, ReplacedBody? Replaced)
{
    public List<FlowFunction> LocalFunctions { get; } = [];

    public List<FlowCall> Calls { get; } = [];

    public List<Edge> FieldAccesses { get; } = [];
}
