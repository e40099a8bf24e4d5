using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>Where a size comes from, and what each kind of edge makes of it.</summary>
internal static class SizeTransfer
{
    /// <summary>The size that an edge computes from payload. A reservation that is stored beside payload stands for its size.</summary>
    public static SizeFact? Measure(Edge edge, PayloadFact payload)
    {
        var isReservation =
            edge.Kind == EdgeKind.Load && payload.Path is { } path && path.Head != edge.Slot && edge.To.IsReservation();
        if (!isReservation && !IsMeasured(edge, payload))
            return null;

        var countsBuffers =
            edge is
            { From.Shape.Kind: ShapeKind.Container, To.ResultOf.Call.Method.MethodKind: MethodKind.PropertyGet };
        return new(countsBuffers ? SizeUnit.Buffers : SizeUnit.Elements, edge.From.Shape.ElementSize)
        {
            Acquisition = payload.Acquisition,
            Buffer = payload.Buffer,
            ReadFrom = isReservation ? null : SlotOfNumber(edge, payload),
            IsPossible = ReadsContent(edge) || IgnoresElements(edge) || IsLeftToImplementations(edge, payload),
        };
    }

    /// <summary>A size goes through arithmetic, tuples, tasks and delegates. It is not followed into fields.</summary>
    public static IEnumerable<FlowFact> Apply(Edge edge, SizeFact size) =>
        edge.Kind switch
        {
            EdgeKind.Move or EdgeKind.Collect or EdgeKind.Await => [size],
            EdgeKind.Measure => [(size.Unit == SizeUnit.Buffers ? size.Times(null) : size) with { Path = null }],
            EdgeKind.Scale => [size.Times(edge.Factor)],
            EdgeKind.Negate => [size with { IsNegated = !size.IsNegated }],
            EdgeKind.Wrap when size.Path is null => [size with { Path = new(edge.Slot!, null) }],
            EdgeKind.Load when size.Path?.Head == edge.Slot => [size with { Path = null }],
            EdgeKind.Invoke => [size with { Write = Write.By(edge) }],
            _ => [],
        };

    private static bool IsMeasured(Edge edge, PayloadFact payload) =>
        edge.To.Shape.Kind == ShapeKind.Number
        && payload.Path?.Head != AccessSlot.Captured
        && !payload.IsUnderConstruction
        && (edge.Kind is EdgeKind.Measure or EdgeKind.Load || edge.From.Shape.IsBuffer);

    /// <summary><c>message.Size</c>, <c>weigh(page)</c>. Null for a number of a cache's entry, and for one that an attribute calls a size.</summary>
    private static AccessSlot? SlotOfNumber(Edge measure, PayloadFact payload)
    {
        if (measure.Kind != EdgeKind.Load)
            return ReaderOf(measure)?.MethodKind == MethodKind.DelegateInvoke ? AccessSlot.Returned : null;
        var isKnownSize = payload.Path is null || (measure.Slot!.Field is { } field && IsAnnotatedSize(field, measure));
        return isKnownSize ? null : measure.Slot;
    }

    /// <summary><c>sizer.SizeOf(page)</c> on an interface: an implementation that measures the bytes gives a definite size of its own.</summary>
    private static bool IsLeftToImplementations(Edge measure, PayloadFact payload) =>
        ReaderOf(measure) is { IsAbstract: true } reader
        && !reader.IsLibrary()
        && !IsAnnotatedSize(reader, measure)
        && !(payload is { Path: null, Entry: { } entry } && entry.MayBe(reader.ContainingType));

    /// <summary><c>pages.Sum(page => 1)</c>: the result is made of what the lambda returns, and the lambda reads no element.</summary>
    private static bool IgnoresElements(Edge measure) =>
        measure.From.Shape.Kind == ShapeKind.Container
        && measure.To.ResultOf is var (call, _)
        && call.Arguments.Any(argument =>
            argument?.Lambda is { Symbol.MethodKind: MethodKind.LambdaMethod } selector
            && selector.Symbol.Parameters.All(element => selector.Code.Definitions.ReadsOf(element) is [])
        );

    private static bool IsAnnotatedSize(ISymbol member, Edge use) =>
        use.Function.Project.ContractOf(member) is { Bytes: not null } or { Counts: true };

    private static IMethodSymbol? ReaderOf(Edge measure) =>
        measure.To.ResultOf is var (call, _) && call.Syntax == measure.Syntax ? call.Method : null;

    /// <summary><c>page[0]</c>, <c>ReadInt32(page)</c>: a number in the bytes is their size only if their format says so.</summary>
    private static bool ReadsContent(Edge measure)
    {
        var reader = ReaderOf(measure);
        var isElement =
            measure.Kind == EdgeKind.Move || reader?.AssociatedSymbol is IPropertySymbol { IsIndexer: true };
        return measure.From.Shape.IsBuffer && (isElement || reader?.HasTag(ModelTag.Decodes) == true);
    }
}
