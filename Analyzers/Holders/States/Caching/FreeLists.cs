using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Tells a free list from a collection that is kept for its content, by what first happens to the bytes of an element.</summary>
/// <remarks>It follows each read of the collection forward, into helpers and out to callers, until the bytes are read or overwritten.</remarks>
internal sealed class FreeLists(FlowGraph graph, ElementRemovals removals)
{
    /// <summary>How many calls away a use may be.</summary>
    private const int MaxDepth = 4;

    private readonly Dictionary<AccessSlot, Use> _ofCollection = [];
    private readonly Dictionary<(Node, int, bool), List<Use>> _ofValue = [];

    public Use UseOf(AccessSlot collection) => _ofCollection.GetOrCompute(collection, Judge);

    private Use Judge(AccessSlot collection)
    {
        var takers = removals.Of(collection).Where(removal => !removal.Overwrites).Select(one => one.Function).ToList();
        var uses = (
            from read in graph.UsesOf(collection, EdgeKind.Load)
            from use in FirstUsesOf(read.To, MaxDepth, leavesFunction: true)
            select use.Kind == UseKind.Lent && !takers.Contains(read.Function) ? use with { Kind = UseKind.Read } : use
        ).ToList();

        var isReused = uses.Exists(use => use.Kind is UseKind.Overwritten or UseKind.Lent or UseKind.Kept);
        var first = uses.OrderByDescending(use => use.Kind).FirstOrDefault();
        return first?.Kind switch
        {
            // Nothing takes an element out, or it goes to other code and never comes back.
            _ when takers is [] => new(UseKind.Read, first?.Syntax),
            not UseKind.Overwritten when IsLookupTable(collection) => new(UseKind.Read, first?.Syntax),
            UseKind.Unknown when !isReused => first with { Kind = UseKind.Read },
            null => new(UseKind.Unknown, null),
            _ => first,
        };
    }

    /// <summary>A dictionary of lists may have free buffers by their size.</summary>
    public bool IsLookupTable(AccessSlot? collection) =>
        collection?.Type is { } type
        && ValueShape.IsDictionary(type)
        && graph.Shapes.Of(type).Parts is [{ Parts: [_, { HasCollection: false }] }];

    /// <summary>The uses in the function of a value that no overwrite precedes. A call stands for the uses in its helper.</summary>
    private List<Use> FirstUsesOf(Node value, int depth, bool leavesFunction) =>
        _ofValue.GetOrCompute((value, depth, leavesFunction), _ =>
        {
            var uses = Graphs
                .Closure([value], part => NextOf(part).Where(MayHaveBytes))
                .SelectMany(part => UsesAt(part, depth, leavesFunction))
                .ToList();
            var overwrites = uses.FindAll(use => use.Kind == UseKind.Overwritten);
            return uses.FindAll(use =>
                use.Kind == UseKind.Overwritten || !overwrites.Exists(one => Precedes(one, use))
            );

            bool Precedes(Use overwrite, Use use) =>
                use.Syntax is null || value.Function.Control.IsBefore(overwrite.Syntax!, use.Syntax);
        });

    /// <summary>The values that are the same element, a part or a view of it, or a new object around it.</summary>
    private IEnumerable<Node> NextOf(Node value) =>
        value
            .Out.Where(edge =>
                edge.IsAlias
                || edge.Kind is EdgeKind.Load or EdgeKind.Collect or EdgeKind.Wrap or EdgeKind.Member
                || (edge.Kind == EdgeKind.Write && IsLocal(edge.To))
            )
            .Select(edge => edge.To)
            .Concat(value.Out.Select(ParameterOfLambda))
            .Concat(
                from use in value.ArgumentOf
                where graph.Shapes.HasSource(use.Call.Method) && ReturnsArgument(use.Call, use.Port)
                select use.Call.ValueAt(0)
            )
            .OfType<Node>();

    /// <summary><c>_free.Sum(page => page.Length)</c></summary>
    private static Node? ParameterOfLambda(Edge edge) =>
        edge is { Kind: EdgeKind.Invoke, To.Lambda: { } lambda }
            ? lambda.Inputs.ElementAtOrDefault(edge.Slot!.Position)
            : null;

    private static bool IsLocal(Node owner) => owner.Origins().Exists(origin => origin.Allocation == Allocation.New);

    /// <summary>A constructor is presumed to keep its arguments, and a member of an entry to return a part of it.</summary>
    private static bool ReturnsArgument(FlowCall call, int port) => call.IsConstructor ? port > 0 : port == 0;

    private bool MayHaveBytes(Node value) =>
        value.Sink is null && (value.Shape.Holds(ShapeKind.Any) || graph.Shapes.Has(value.Shape, ShapeKind.Bytes));

    private IEnumerable<Use> UsesAt(Node value, int depth, bool leavesFunction)
    {
        var ofEdges = value.In.Select(OverwriteBy).Concat(value.Out.Select(UseBy)).OfType<Use>();
        var inCalls = value.ArgumentOf.SelectMany(use => UsesIn(use.Call, use.Port, depth));
        var port = leavesFunction ? Array.IndexOf(value.Function.Outputs, value) : -1;
        return ofEdges.Concat(inCalls).Concat(port < 0 ? [] : UsesAfter(value.Function, port, depth));
    }

    /// <summary><c>source.CopyTo(page)</c>, <c>frame.Data = loaded</c></summary>
    private static Use? OverwriteBy(Edge edge) =>
        edge
            is { Kind: EdgeKind.Fill, IsPossible: false }
                or { Kind: EdgeKind.Write, From.Shape.Kind: ShapeKind.Bytes, Slot.Field: not null }
            ? new(UseKind.Overwritten, edge.Syntax)
            : null;

    private static Use? UseBy(Edge edge) =>
        edge switch
        {
            { Kind: EdgeKind.Copy or EdgeKind.Fill or EdgeKind.Flatten, IsPossible: false }
                when edge.From.Shape.Kind == ShapeKind.Bytes || edge.Kind == EdgeKind.Flatten => new(
                UseKind.Read,
                edge.Syntax
            ),
            { Kind: EdgeKind.Move, From.Shape.Kind: ShapeKind.Bytes, To.Shape.Kind: ShapeKind.Number } => new(
                UseKind.Read,
                edge.Syntax
            ),
            { Kind: EdgeKind.Invoke, To.Lambda: null } => new(UseKind.Unknown, edge.Syntax),
            { Kind: EdgeKind.Write } when !IsLocal(edge.To) => new(UseKind.Kept, edge.Syntax),
            _ => null,
        };

    private IEnumerable<Use> UsesIn(FlowCall call, int port, int depth)
    {
        if (call.Method.IsLibrary() && call.Method.MethodKind != MethodKind.DelegateInvoke)
            return UseInLibrary(call, port) is { } kind ? [new(kind, call.Syntax)] : [];
        if (call.IsConstructor || call.Method.IsDisposal())
            return [];

        var bodies = depth > 0 ? graph.Dispatch.TargetsOf(call) : [];
        var inner = bodies
            .Select(body => graph.FunctionOf(body).Inputs[port])
            .OfType<Node>()
            .SelectMany(input => FirstUsesOf(input, depth - 1, leavesFunction: false));
        return bodies is []
            ? [new(UseKind.Unknown, call.Syntax)]
            : inner.Select(use => use with { Syntax = call.Syntax });
    }

    /// <summary>Files, sockets and hashes have no edges for their buffers. The type of the parameter says which way the bytes go.</summary>
    private static UseKind? UseInLibrary(FlowCall call, int port)
    {
        if (call.Arguments[port] is not { Shape.Kind: ShapeKind.Bytes } buffer)
            return null;
        var declared = port == 0 ? null : call.Method.OriginalDefinition.Parameters[port - 1].Type;
        var isFilled = call.Method.HasTag("erases") || (port != call.Self && declared?.Name is "Span" or "Memory");
        var hasEdge = buffer.In.Exists(edge => edge.Kind == EdgeKind.Fill && edge.Syntax == call.Syntax);
        return isFilled ? UseKind.Overwritten
            : !hasEdge && call.Method.HasTag("reads") ? UseKind.Read
            : null;
    }

    /// <summary>These come after all uses in the function itself, so they have no place in it.</summary>
    private IEnumerable<Use> UsesAfter(FlowFunction function, int port, int depth)
    {
        if (function.Project.IsSource(function.Symbol, port))
            return [new(UseKind.Lent, null)];
        var callers = depth > 0 ? graph.CallersOf(function.Symbol).FindAll(call => !call.Caller.Project.IsTest) : [];
        return callers is []
            ? [new(UseKind.Kept, null)]
            : callers
                .Select(call => call.Results[port])
                .OfType<Node>()
                .SelectMany(result => FirstUsesOf(result, depth - 1, leavesFunction: true))
                .Select(use => use.Kind == UseKind.Overwritten ? use : use with { Syntax = null });
    }
}

/// <param name="Kind">What happens to the bytes.</param>
/// <param name="Syntax">Where. Null if that is after the function has returned.</param>
internal sealed record Use(UseKind Kind, SyntaxNode? Syntax);

/// <summary>A later member speaks more against a free list.</summary>
internal enum UseKind
{
    Overwritten,

    /// <summary>The element goes into another field, or to a caller that is out of sight.</summary>
    Kept,

    /// <summary>A lender returns the element as it is. Its caller may fill it.</summary>
    Lent,

    /// <summary>Code that is out of sight gets the element.</summary>
    Unknown,
    Read,
}
