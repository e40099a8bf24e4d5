using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Graph;

/// <summary>A method, accessor, lambda or local function. Port 0 is its receiver and its result; port n is parameter n - 1.</summary>
internal sealed class FlowFunction(IMethodSymbol symbol, SourceProject project)
{
    public IMethodSymbol Symbol => symbol;

    public SourceProject Project => project;

    public Node?[] Inputs { get; } = new Node?[symbol.Parameters.Length + 1];

    /// <summary>The result, and what is assigned to each <c>out</c> or <c>ref</c> parameter. A lambda has none.</summary>
    public Node?[] Outputs { get; } = new Node?[symbol.Parameters.Length + 1];

    public List<FlowCall> Calls { get; } = [];

    public Dictionary<Slot, List<Edge>> FieldAccesses { get; } = [];

    /// <summary>The slices, copies and arrays whose length is a parameter.</summary>
    public Dictionary<SyntaxNode, IParameterSymbol> Lengths { get; } = [];

    public List<Node> Sinks { get; } = [];

    /// <summary>The delegate that a lambda is created as. No call names a lambda.</summary>
    public Node? Delegate { get; init; }

    public bool IsLambda => Delegate is not null;

    public bool IsConstructor => symbol.MethodKind == MethodKind.Constructor;

    /// <summary>Where the result of a call is disposed: <c>using var room = await trace.ReserveAsync(copy.Length);</c></summary>
    public List<SyntaxNode> DisposalsOf(SyntaxNode made) =>
        [
            .. Calls
                .Where(call => call.Syntax == made)
                .SelectMany(call => call.Results.Append(call.ValueAt(0)))
                .SelectMany(result => result?.Aliases() ?? [])
                .Where(alias => alias.Sink?.Kind == SinkKind.Dispose)
                .Select(alias => alias.Sink!.Syntax)
                .Distinct(),
        ];

    /// <summary>Whether it is that function, or a lambda in it.</summary>
    public bool IsIn(FlowFunction outer) => this == outer || Delegate?.Function.IsIn(outer) == true;

    public IParameterSymbol? LengthOf(SyntaxNode code) => Lengths.TryGetValue(code, out var length) ? length : null;

    public IEnumerable<Node> SinksOf(SinkKind kind) => Sinks.Where(node => node.Sink!.Kind == kind);
}

/// <summary>A call, with the ports of <see cref="FlowFunction"/>. A value that cannot matter, such as a constant, has no node.</summary>
internal sealed class FlowCall(IMethodSymbol method, FlowFunction caller, SyntaxNode syntax)
{
    public IMethodSymbol Method => method;

    public FlowFunction Caller => caller;

    public SyntaxNode Syntax => syntax;

    /// <summary>The receiver of a constructor is the new object.</summary>
    public Node?[] Arguments { get; } = new Node?[method.Parameters.Length + 1];

    public Node?[] Results { get; } = new Node?[method.Parameters.Length + 1];

    /// <summary>For each parameter, the constant that it gets, or null.</summary>
    public object?[] Constants { get; } = new object?[method.Parameters.Length];

    public bool IsVirtual { get; init; }

    public bool IsConstructor => method.MethodKind == MethodKind.Constructor;

    /// <summary>The port of the receiver, also for an extension method.</summary>
    public int Self => method.IsExtensionMethod ? 1 : 0;

    /// <summary>What the caller gets at a port. From a constructor, it gets the new object.</summary>
    public Node? ValueAt(int port) => port == 0 && IsConstructor ? Arguments[0] : Results[port];
}
