using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Reads from a start and a length how much of a buffer they select.</summary>
internal sealed class Extents(GraphWriter writer)
{
    private ExpressionReader Code => writer.Member.Code;

    /// <summary>The .NET libraries name these parameters alike.</summary>
    public static bool IsLength(IArgumentOperation argument) =>
        argument.Parameter
            is {
                Name: "length"
                    or "count"
                    or "byteCount"
                    or "charCount"
                    or "minimumLength"
                    or "minBufferSize"
                    or "size"
                    or "newSize"
                    or "sourceBytesToCopy"
            }
        && (argument.Parameter.ContainingSymbol as IMethodSymbol)?.HasTag(ModelTag.Drops) != true;

    public Extent OfCall(IMethodSymbol method, IReadOnlyList<IArgumentOperation> arguments)
    {
        var buffer = arguments is [var first, ..]
            ? (first.Parent as IInvocationOperation)?.Instance ?? first.Value
            : null;
        if (arguments.FirstOrDefault(argument => Code.Resolve(argument.Value) is IRangeOperation) is { } range)
            return OfRange(buffer, range.Value);
        var start = arguments.FirstOrDefault(IsStart)?.Value;
        return arguments.FirstOrDefault(IsLength)?.Value is { } length
                ? OrPiece(
                    new SliceLength(writer.Function, buffer).Between(null, length),
                    method.HasTag(ModelTag.Advances) || SkipsBytes(start),
                    length
                )
            : start is null ? Extent.Whole
            : new SliceLength(writer.Function, buffer).Between(start, null);
    }

    public Extent OfRange(IOperation? buffer, IOperation selector) =>
        Code.Resolve(selector) is IRangeOperation { LeftOperand: var start, RightOperand: var end }
            ? OrPiece(
                new SliceLength(writer.Function, buffer).Between(start, end),
                SkipsBytes(start),
                end is IUnaryOperation ? null : end
            )
            : Extent.Whole;

    /// <summary>Whether an argument is a length or a range of a few elements.</summary>
    public bool IsSmall(IOperation argument) =>
        Code.Resolve(argument).ConstantValue.Value is > 0 and <= Constants.MaxSmallLength
        || OfRange(null, argument) == Extent.Small;

    public Allocation OfBuffer(IOperation? length) =>
        new SliceLength(writer.Function, null).Between(null, length) switch
        {
            Extent.Small => Allocation.Small,
            Extent.Limited => Allocation.Limited,
            _ => length?.ConstantValue.HasValue == true ? Allocation.Fixed : Allocation.New,
        };

    /// <summary>The place at which a range starts, or an argument that says where a copy starts. Null for any other code.</summary>
    public static IOperation? PositionIn(IOperation code) =>
        code switch
        {
            IRangeOperation range => ExpressionBuilder.WithoutConversions(range.LeftOperand),
            IArgumentOperation { Parameter.Name: "destinationIndex" or "dstOffset" or "arrayIndex" } target =>
                target.Value,
            IArgumentOperation source when IsStart(source) => source.Value,
            _ => null,
        };

    private static bool IsStart(IArgumentOperation argument) =>
        argument.Parameter?.Name is "start" or "startIndex" or "index" or "offset" or "sourceIndex" or "srcOffset";

    private bool SkipsBytes(IOperation? start) =>
        ExpressionBuilder.WithoutConversions(start) is { ConstantValue.Value: not 0 };

    private Extent OrPiece(Extent known, bool skipsBytes, IOperation? end)
    {
        // Slice(entry.Offset, entry.Length) selects all that the entry has.
        var isStoredEnd = end
            ?.DescendantsAndSelf()
            .Any(part => part is IMemberReferenceOperation { Instance: not null });
        return known == Extent.Whole && skipsBytes && isStoredEnd == false ? Extent.Piece : known;
    }
}
