using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>What each kind of edge makes of a fact.</summary>
internal sealed class Transfer(PayloadTypes types)
{
    public IEnumerable<Fact> Apply(Edge edge, Fact fact)
    {
        if (fact.IsSize)
            return OfSize(edge, fact);
        if (edge.To.Shape.Kind == ShapeKind.Number)
            return IsMeasured(edge, fact)
                ? [new(Content.Size) { Acquisition = fact.Acquisition, Unit = UnitOf(edge) }]
                : [];

        // job.Room.Dispose(): a reservation beside the payload stands for its size.
        if (edge.Kind == EdgeKind.Load && fact.Path is { } path && path.Head != edge.Slot && edge.To.IsReservation())
            return [new(Content.Size) { Acquisition = fact.Acquisition, Unit = 1 }];

        var next = fact with { IsPossible = fact.IsPossible || edge.IsPossible };
        if (fact.IsShared && !edge.KeepsObject)
            next = next with { CollectionOf = null, IsUnderConstruction = false };
        var head = fact.Path?.Head;
        return edge.Kind switch
        {
            EdgeKind.Move => [next],
            EdgeKind.Collect when fact is { Path: null, Entry: not null } && edge.Slot is { } replaced => types.Without(
                replaced,
                next
            ),
            EdgeKind.Collect when head is null || head != edge.Slot => [next],
            EdgeKind.Await when head != Slot.Captured => [next],
            EdgeKind.Load when head == edge.Slot => [next with { Path = fact.Path!.Rest }],
            EdgeKind.Load when fact is { Path: null, Entry: not null } && IsMemberOf(edge.Slot!, fact.Entry) =>
                types.InMember(edge.To.Shape, next),
            EdgeKind.Wrap => [next with { Path = AccessPath.Prepend(edge.Slot!, fact.Path) }],
            EdgeKind.Capture when !fact.IsDeferred => [next with { Path = new(Slot.Captured, null) }],
            EdgeKind.Flatten when !fact.IsDeferred && fact.Content != Content.Unknown =>
            [
                PayloadTypes.AsBufferIn(edge.To.Shape, next),
            ],
            EdgeKind.Write =>
            [
                next with
                {
                    Write = edge.Slot is null
                        ? new(WriteKind.Insert, null)
                        : new(WriteKind.Assign, new(edge.Slot, null)),
                },
            ],
            EdgeKind.Invoke => [Invocation(edge, next)],
            EdgeKind.Member when fact is { Path: null, Entry: not null } => types.InMember(edge.To.Shape, next),
            EdgeKind.View or EdgeKind.Copy or EdgeKind.Fill when types.IsReadable(fact, edge.From.Shape) =>
            [
                OfBuffer(edge, next),
            ],
            _ => [],
        };
    }

    /// <summary>What a fact is after a call. In <c>reader.ReadBytes(16)</c>, a constant decides how much the callee takes.</summary>
    public static Fact OutOf(FlowCall call, Step exit)
    {
        var fact = exit.Fact with { MaxLength = null };
        if (
            exit.Fact.MaxLength is not { } limit
            || !SymbolFacts.Same(limit.ContainingSymbol, exit.Node.Function.Symbol)
        )
            return fact;
        var isSmall = call.Constants[limit.Ordinal] is > 0 and <= Constants.MaxSmallLength;
        return isSmall && fact.Extent < Extent.Small ? fact with { Extent = Extent.Small } : fact;
    }

    private static bool IsMemberOf(Slot slot, Shape entry) =>
        slot.Field is { } field && entry.MayBe(field.ContainingType);

    private static Fact Invocation(Edge edge, Fact fact) =>
        fact with
        {
            Write = new(WriteKind.Invoke, new(edge.Slot!, null)),
        };

    /// <summary>A number that is stored beside payload, as in <c>item.Size</c>, may be its size.</summary>
    private static bool IsMeasured(Edge edge, Fact fact) =>
        fact.Path?.Head != Slot.Captured
        && !fact.IsUnderConstruction
        && (edge.Kind is EdgeKind.Measure or EdgeKind.Load || edge.From.Shape.IsBuffer);

    private static byte UnitOf(Edge measure) =>
        measure.From.Shape.Kind == ShapeKind.Container
        && measure.To.ResultOf?.Call.Method.MethodKind == MethodKind.PropertyGet
            ? Fact.WholeBuffers
            : measure.From.Shape.ElementSize;

    private static Fact OfBuffer(Edge edge, Fact fact)
    {
        var isCopied = edge.Kind != EdgeKind.View;
        var narrowsCopy =
            fact is { IsCopy: true, Extent: Extent.Whole, Backing: Backing.Own } && edge.Extent == Extent.Small;

        return PayloadTypes.AsBufferIn(edge.To.Shape, fact) with
        {
            Extent = fact.Extent > edge.Extent ? fact.Extent : edge.Extent,
            MaxLength = fact.MaxLength ?? (isCopied || !fact.IsCopy ? edge.Function.LengthOf(edge.Syntax) : null),
            Backing = isCopied ? Backing.Own : fact.Backing,
            ViewsLargeCopy = !isCopied && (fact.ViewsLargeCopy || narrowsCopy),
            IsCopy = fact.IsCopy || isCopied,
            IsTracked = fact.IsTracked && !isCopied,
            Acquisition = isCopied ? new(edge.Syntax, edge.Function) : fact.Acquisition,
            Write = edge.Kind == EdgeKind.Fill ? new(WriteKind.Fill, null) : null,
        };
    }

    /// <summary>A size goes through arithmetic, tuples, tasks and delegates. It is not followed into fields.</summary>
    private static IEnumerable<Fact> OfSize(Edge edge, Fact size) =>
        edge.Kind switch
        {
            EdgeKind.Move or EdgeKind.Collect or EdgeKind.Await => [size],
            EdgeKind.Measure =>
            [
                size with
                {
                    Path = null,
                    Unit = size.Unit == Fact.WholeBuffers ? (byte)0 : size.Unit,
                },
            ],
            EdgeKind.Scale => [size with { Unit = (byte)(edge.Factor == size.Unit ? 1 : 0) }],
            EdgeKind.Negate =>
            [
                size with
                {
                    Content = size.Content == Content.Size ? Content.NegatedSize : Content.Size,
                },
            ],
            EdgeKind.Wrap when size.Path is null => [size with { Path = new(edge.Slot!, null) }],
            EdgeKind.Load when size.Path?.Head == edge.Slot => [size with { Path = null }],
            EdgeKind.Invoke => [Invocation(edge, size)],
            _ => [],
        };
}
