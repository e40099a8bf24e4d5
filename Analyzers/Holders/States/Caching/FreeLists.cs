using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Tells a free list from a collection that is kept for its content, by what first happens to the bytes of an element.</summary>
/// <remarks>It follows each read of the collection forward, into helpers and out to callers, until the bytes are read or overwritten.</remarks>
internal sealed class FreeLists(FlowGraph graph, ElementRemovals removals)
{
    /// <summary>How many calls away a use may be.</summary>
    private const int MaxDepth = 4;

    private readonly Dictionary<AccessSlot, BytesUse> _ofCollection = [];
    private readonly Dictionary<(Node, int, bool), List<BytesUse>> _ofValue = [];

    public BytesUse UseOf(AccessSlot collection) => _ofCollection.GetOrCompute(collection, Judge);

    private BytesUse Judge(AccessSlot collection)
    {
        if (graph.UsesOf(collection, EdgeKind.Load).Select(RestorationBy).OfType<Edge>().FirstOrDefault() is { } undo)
            return new(UseKind.Read, undo.Syntax);

        var takers = removals.Of(collection).Where(removal => !removal.Overwrites).Select(one => one.Function).ToList();
        var uses = graph
            .UsesOf(collection, EdgeKind.Load)
            .SelectMany(read =>
                !takers.Contains(read.Function) && IsLentAsItIs(read.To)
                    ? [new(UseKind.Read, read.Syntax)]
                    : FirstUsesOf(read.To, MaxDepth, leavesFunction: true)
            )
            .ToList();
        var worst = uses.OrderByDescending(use => use.Kind).FirstOrDefault() ?? new(UseKind.Unknown, null);

        // An array has no removal: its owner moves an index.
        var onlyGrows = takers is [] && collection.Type is not IArrayTypeSymbol;
        var isLookedUp = worst.Kind != UseKind.Overwritten && IsLookupTable(collection);
        var isSentAway = uses is [_, ..] && uses.TrueForAll(use => use.Kind == UseKind.Unknown);
        return onlyGrows || isLookedUp || isSentAway ? worst with { Kind = UseKind.Read } : worst;
    }

    /// <summary>
    /// <c>var step = _undo.Pop(); _pages[step.Id] = step.Before;</c>: an element goes unchanged into another collection, under the key that it
    /// was kept with. A free buffer would get a new key.
    /// </summary>
    private Edge? RestorationBy(Edge read)
    {
        var parts = Graphs.Closure([read.To], NextOf);
        var isChanged =
            parts.Skip(1).Any(part => part.In.Exists(edge => edge is { Kind: EdgeKind.Write, Slot.Field: not null }))
            || UsesOf(read.To, MaxDepth, leavesFunction: true).Exists(use => use.Kind == UseKind.Overwritten);
        return isChanged ? null : parts.Where(MayHaveBytes).SelectMany(part => part.Out).FirstOrDefault(IsUnderOwnKey);

        bool IsUnderOwnKey(Edge store) =>
            UseBy(store)?.Kind == UseKind.Kept
            && ElementRemovals.SelectorsOf(read.Function.Code.OperationOf(store.Syntax)).FirstOrDefault()
                is { Type: { } type } key
            && !graph.Shapes.Has(graph.Shapes.Of(type), ShapeKind.Bytes)
            && read.Function.Code.InputsOf(key).Exists(input => input.Syntax == read.Syntax);
    }

    /// <summary>A lender returns the value on some path that does not load other bytes into it. That is a hit.</summary>
    private bool IsLentAsItIs(Node value)
    {
        var uses = UsesOf(value, MaxDepth, leavesFunction: true);
        var overwrites = uses.Where(use => use.Kind == UseKind.Overwritten).Select(use => use.Syntax!);
        return uses.Exists(use => use.Kind == UseKind.Lent)
            && !value.Function.PathSearchFor(overwrites).AlwaysFollows(value.Syntax);
    }

    /// <summary>A dictionary of lists may have free buffers by their size.</summary>
    public bool IsLookupTable(AccessSlot? collection) =>
        collection?.Type is { } type
        && ValueShape.IsDictionary(type)
        && graph.Shapes.Of(type).Parts is [{ Parts: [_, { HasCollection: false }] }];

    /// <summary>The overwrites of a value, and the other uses that none of them precedes.</summary>
    private List<BytesUse> FirstUsesOf(Node value, int depth, bool leavesFunction)
    {
        var uses = UsesOf(value, depth, leavesFunction);
        var overwrites = uses.FindAll(use => use.Kind == UseKind.Overwritten);
        return uses.FindAll(use => use.Kind == UseKind.Overwritten || !overwrites.Exists(one => Precedes(one, use)));

        bool Precedes(BytesUse overwrite, BytesUse use) =>
            use.Syntax is null || value.Function.Control.IsBefore(overwrite.Syntax!, use.Syntax);
    }

    /// <summary>A call stands for the first uses in its helper. It does so once, since the ways through virtual calls multiply.</summary>
    private List<BytesUse> UsesOf(Node value, int depth, bool leavesFunction) =>
        _ofValue.GetOrCompute((value, depth, leavesFunction), _ =>
            [
                .. Graphs
                    .Closure([value], part => NextOf(part).Where(MayHaveBytes))
                    .SelectMany(part => UsesAt(part, depth, leavesFunction))
                    .Distinct(),
            ]
        );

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

    private IEnumerable<BytesUse> UsesAt(Node value, int depth, bool leavesFunction)
    {
        var ofEdges = value.In.Select(OverwriteBy).Concat(value.Out.Select(UseBy)).OfType<BytesUse>();
        var inCalls = value.ArgumentOf.SelectMany(use => UsesIn(use.Call, use.Port, depth));
        var port = leavesFunction ? Array.IndexOf(value.Function.Outputs, value) : -1;
        return ofEdges.Concat(inCalls).Concat(port < 0 ? [] : UsesAfter(value.Function, port, depth));
    }

    /// <summary><c>source.CopyTo(page)</c>, <c>frame.Data = loaded</c></summary>
    private static BytesUse? OverwriteBy(Edge edge)
    {
        var replacesBuffer = edge is { Kind: EdgeKind.Write, From.Shape.Kind: ShapeKind.Bytes, Slot.Field: not null };
        return replacesBuffer || edge is { Kind: EdgeKind.Fill, IsPossible: false }
            ? new(UseKind.Overwritten, edge.Syntax)
            : null;
    }

    private static BytesUse? UseBy(Edge edge)
    {
        var isOfBytes = edge is { From.Shape.Kind: ShapeKind.Bytes, IsPossible: false };
        UseKind? kind = edge.Kind switch
        {
            EdgeKind.Copy or EdgeKind.Fill when isOfBytes => UseKind.Read,
            EdgeKind.Move when isOfBytes && edge.To.Shape.Kind == ShapeKind.Number => UseKind.Read,
            EdgeKind.Flatten when !edge.IsPossible => UseKind.Read,
            EdgeKind.Invoke when edge.To.Lambda is null => UseKind.Unknown,
            EdgeKind.Write when !IsLocal(edge.To) => UseKind.Kept,
            _ => null,
        };
        return kind is null ? null : new(kind.Value, edge.Syntax);
    }

    private IEnumerable<BytesUse> UsesIn(FlowCall call, int port, int depth)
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
        var isFilled =
            call.Method.HasTag(ModelTag.Erases) || (port != call.Self && declared?.Name is "Span" or "Memory");
        var hasEdge = buffer.In.Exists(edge => edge.Kind == EdgeKind.Fill && edge.Syntax == call.Syntax);
        return isFilled ? UseKind.Overwritten
            : !hasEdge && call.Method.HasTag(ModelTag.Reads) ? UseKind.Read
            : null;
    }

    /// <summary>These come after all uses in the function itself, so they have no place in it.</summary>
    private IEnumerable<BytesUse> UsesAfter(FlowFunction function, int port, int depth)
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
internal sealed record BytesUse(UseKind Kind, SyntaxNode? Syntax);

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
