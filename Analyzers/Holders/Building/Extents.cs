using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Reads from a start and a length how much of a buffer they select.</summary>
internal static class Extents
{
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
        && (argument.Parameter.ContainingSymbol as IMethodSymbol)?.HasTag("drops") != true;

    public static Extent OfCall(IMethodSymbol method, IReadOnlyList<IArgumentOperation> arguments)
    {
        var buffer = arguments is [var first, ..]
            ? (first.Parent as IInvocationOperation)?.Instance ?? first.Value
            : null;
        if (arguments.FirstOrDefault(argument => argument.Value is IRangeOperation) is { } range)
            return OfRange(buffer, range.Value);
        var start = arguments.FirstOrDefault(IsStart)?.Value;
        return arguments.FirstOrDefault(IsLength)?.Value is { } length
                ? OrPiece(
                    new SliceLength(buffer).Between(null, length),
                    method.HasTag("advances") || SkipsBytes(start),
                    length
                )
            : start is null ? Extent.Whole
            : new SliceLength(buffer).Between(start, null);
    }

    public static Extent OfRange(IOperation? buffer, IOperation selector) =>
        selector is IRangeOperation { LeftOperand: var start, RightOperand: var end }
            ? OrPiece(
                new SliceLength(buffer).Between(start, end),
                SkipsBytes(start),
                end is IUnaryOperation ? null : end
            )
            : Extent.Whole;

    public static Allocation OfBuffer(IOperation? length) =>
        new SliceLength(null).Between(null, length) switch
        {
            Extent.Small => Allocation.Small,
            Extent.Limited => Allocation.Limited,
            _ => length?.ConstantValue.HasValue == true ? Allocation.Fixed : Allocation.New,
        };

    private static bool IsStart(IArgumentOperation argument) =>
        argument.Parameter?.Name is "start" or "startIndex" or "index" or "offset" or "sourceIndex" or "srcOffset";

    private static bool SkipsBytes(IOperation? start) =>
        ExpressionBuilder.WithoutConversions(start) is { ConstantValue.Value: not 0 };

    private static Extent OrPiece(Extent known, bool skipsBytes, IOperation? end)
    {
        // Slice(entry.Offset, entry.Length) selects all that the entry has.
        var isStoredEnd = end
            ?.DescendantsAndSelf()
            .Any(part => part is IMemberReferenceOperation { Instance: not null });
        return known == Extent.Whole && skipsBytes && isStoredEnd == false ? Extent.Piece : known;
    }
}
