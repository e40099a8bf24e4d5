using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Tells whether a call uses only streams over memory that the code on its way has created. Such a call never waits.</summary>
/// <remarks>One reader class often serves a socket too. So each value is traced back through the very calls that have led to it.</remarks>
internal sealed class MemoryStreams(FlowGraph graph)
{
    /// <summary>How many objects and calls may lie between a stream and its use.</summary>
    private const int MaxDepth = 12;

    /// <summary>Whether a .NET call has streams, readers or writers, and nothing else to wait for.</summary>
    public static bool UsesOnlyStreams(FlowCall call) =>
        call.Method.IsLibrary() && (call.Arguments[0] is null || IsStream(call.Arguments[0]!)) && StreamsOf(call).Any();

    /// <param name="call">A call without a body in sight.</param>
    /// <param name="callers">The calls that are running.</param>
    public bool AreInMemory(FlowCall call, CallPath? callers) =>
        UsesOnlyStreams(call) && StreamsOf(call).All(stream => IsInMemory(new(stream, callers), MaxDepth));

    private static IEnumerable<Node> StreamsOf(FlowCall call) =>
        call.Arguments.Skip(call.IsConstructor ? 1 : 0).OfType<Node>().Where(IsStream);

    private static bool IsStream(Node value) =>
        value
            .Shape.Type.SelfAndBases()
            .Any(type => type.Name is nameof(Stream) or nameof(TextReader) or nameof(TextWriter) && IsSystem(type));

    private bool IsInMemory(Value stream, int depth) =>
        CreationsOf(stream, depth)
            .All(made =>
                made?.Node.Construction is { Method: var constructor } creation
                && constructor.IsLibrary()
                && (
                    constructor.HasTag(ModelTag.Wraps)
                    || (
                        StreamsOf(creation).Any()
                        && StreamsOf(creation).All(inner => IsInMemory(made with { Node = inner }, depth - 1))
                    )
                )
            );

    /// <summary>The <c>new</c> expressions that an object can come from. Null stands for an origin that is not known.</summary>
    private IEnumerable<Value?> CreationsOf(Value value, int depth)
    {
        if (depth <= 0)
            return [null];
        var origins = Graphs.Closure([value.Node], AssignedTo).Where(origin => !AssignedTo(origin).Any());
        return origins.SelectMany(origin => Before(value with { Node = origin }, depth - 1)).DefaultIfEmpty();

        static IEnumerable<Node> AssignedTo(Node value) =>
            value.Allocation == Allocation.New && value.Construction is not null
                ? []
                : value.In.Where(edge => edge.Kind is EdgeKind.Move or EdgeKind.Await).Select(edge => edge.From);
    }

    private IEnumerable<Value?> Before(Value origin, int depth)
    {
        var earlier = origin switch
        {
            { Node: { Allocation: Allocation.New, Construction: not null } } => null,
            { Node.InputPort: >= 0 and var port, Calls: { } calls } =>
            [
                ValueOf(calls.Call.Arguments[port], calls.Outer),
            ],
            { Node.ResultOf: var (call, port) } => from helper in graph.Dispatch.TargetsOf(call)
            select ValueOf(graph.FunctionOf(helper).Outputs[port], new(call, origin.Calls)),
            { Node.In: [{ Kind: EdgeKind.Load, Slot.Field: not null } load, ..] } => InField(load, origin.Calls, depth),
            _ => [null],
        };
        return earlier?.DefaultIfEmpty().SelectMany(value => value is null ? [null] : CreationsOf(value, depth))
            ?? [origin];
    }

    /// <summary>What the constructor has put into a field that nothing else writes.</summary>
    private IEnumerable<Value?> InField(Edge load, CallPath? calls, int depth) =>
        from owner in graph.IsSetOnlyByConstructors(load.Slot!) ? CreationsOf(new(load.From, calls), depth) : [null]
        let creation = owner?.Node.Construction
        from write in graph
            .UsesOf(load.Slot!, EdgeKind.Write)
            .Where(write => SymbolFacts.Same(write.Function.Symbol, creation?.Method))
            .DefaultIfEmpty()
        select write is null ? null : new Value(write.From, new(creation!, owner!.Calls));

    private static Value? ValueOf(Node? node, CallPath? calls) => node is null ? null : new(node, calls);

    private sealed record Value(Node Node, CallPath? Calls);
}
