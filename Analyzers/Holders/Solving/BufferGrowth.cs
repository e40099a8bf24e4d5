using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Lowering;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>Tells whether a field takes more memory for the bytes that are copied into it. Only then does it keep them.</summary>
internal static class BufferGrowth
{
    public static Growth Of(Edge load, FlowGraph graph)
    {
        // A stream class of the project grows in its own fields, so the users of this field need not be bound.
        if (load.To.Shape.Layers[^1].Kind == ShapeKind.Object && !load.To.Shape.Layers.Any(layer => layer.IsBuffer))
            return Growth.Never;

        var assigned = graph
            .ValuesOf(load.Slot!)
            .SelectMany(value => value.Origins())
            .Where(value => value.Shape.IsBuffer && !IsCountedWhole(value))
            .ToList();
        var canGrow = assigned.Exists(IsOverFixedBytes)
            ? assigned.Exists(value => value.Shape.Grows && !value.Origins().Exists(IsOverFixedBytes))
            : assigned.Exists(value => value.Shape.Grows)
                || load.To.Shape.Contents().Any(content => content.Shape is { IsBuffer: true, Grows: true });
        var fitted = assigned.FindAll(IsMadeToFit);
        if (canGrow || fitted.Exists(array => array.Allocation == Allocation.New))
            return Growth.WithPayload;
        return fitted is not [] || (!load.To.Shape.IsBuffer && assigned.Exists(IsAddedBlock))
            ? Growth.ByBlocks
            : Growth.Never;
    }

    /// <summary><c>new MemoryStream(page)</c></summary>
    private static bool IsOverFixedBytes(Node stream) =>
        stream.Construction is { } creation && Creations.IsOverFixedBytes(creation.Method);

    private static bool IsAddedBlock(Node value) =>
        value is { Allocation: not Allocation.None, Function.IsConstructor: false, Shape.IsOutput: false };

    /// <summary><c>var slab = new byte[size]; _bytes += slab.Length;</c>: what is copied into it needs no further count.</summary>
    private static bool IsCountedWhole(Node array) =>
        !array.Shape.Grows
        && Graphs
            .Closure([array], node =>
                node.Out.Where(edge => edge.IsAlias || edge.To.Shape.Kind == ShapeKind.Number).Select(edge => edge.To)
            )
            .Any(use => use.Sink?.Kind == SinkKind.Add);

    /// <summary><c>_buffer = new byte[needed]</c> after construction, with a length that comes from an argument or from other bytes.</summary>
    private static bool IsMadeToFit(Node array)
    {
        if (
            array
            is not {
                Allocation: Allocation.New or Allocation.Limited,
                Function.IsConstructor: false,
                Shape: { IsOutput: false, IsView: false }
            }
        )
            return false;
        return array.LengthTerms().Any(term => term.Shape.IsBuffer || term.Function.Inputs.Contains(term));
    }
}

internal enum Growth
{
    /// <summary>A file, or a scratch buffer that is as large without the bytes.</summary>
    Never,

    /// <summary><c>_slabs.Add(new byte[SlabSize])</c>: the list may grow for these bytes, or be a pool.</summary>
    ByBlocks,

    WithPayload,
}
