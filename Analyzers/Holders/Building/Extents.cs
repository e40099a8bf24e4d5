using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Reads from a start and a length how much of a buffer they select.</summary>
internal static class Extents
{
    /// <summary>The largest constant length of a minor piece. It covers numbers, identifiers and digests.</summary>
    private const int MaxSmallLength = 64;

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
            };

    public static Extent OfCall(IMethodSymbol method, IReadOnlyList<IArgumentOperation> arguments)
    {
        if (arguments.FirstOrDefault(argument => argument.Value is IRangeOperation) is { } range)
            return OfRange(range.Value);
        var start = arguments.FirstOrDefault(argument =>
            argument.Parameter?.Name is "start" or "startIndex" or "index" or "offset" or "sourceIndex" or "srcOffset"
        );
        return Of(start?.Value, arguments.FirstOrDefault(IsLength)?.Value, hasPosition: method.HasTag("advances"));
    }

    public static Extent OfRange(IOperation operation) =>
        operation switch
        {
            IRangeOperation { LeftOperand: IUnaryOperation { OperatorKind: UnaryOperatorKind.Hat } tail } => Of(
                null,
                tail.Operand
            ),
            IRangeOperation { RightOperand: not IUnaryOperation } range => Of(range.LeftOperand, range.RightOperand),
            _ => Extent.Whole,
        };

    public static Allocation OfBuffer(IOperation? length) =>
        IsSmall(length) ? Allocation.Small
        : length?.ConstantValue.HasValue == true ? Allocation.Fixed
        : Allocation.New;

    private static Extent Of(IOperation? start, IOperation? length, bool hasPosition = false)
    {
        if (IsSmall(length))
            return Extent.Small;
        var skipsBytes = hasPosition || ExpressionBuilder.WithoutConversions(start) is { ConstantValue.Value: not 0 };

        // Slice(entry.Offset, entry.Length) selects all that the entry has.
        var isStoredLength = length
            ?.DescendantsAndSelf()
            .Any(part => part is IMemberReferenceOperation { Instance: not null });
        return skipsBytes && isStoredLength == false ? Extent.Piece : Extent.Whole;
    }

    private static bool IsSmall(IOperation? length) =>
        ExpressionBuilder.WithoutConversions(length) switch
        {
            { ConstantValue.Value: int constant } => constant is >= 0 and <= MaxSmallLength,
            IInvocationOperation { TargetMethod.Name: nameof(Math.Min) } least => least.TargetMethod.IsLibrary()
                && least.Arguments.Any(bound => IsSmall(bound.Value)),
            _ => false,
        };
}
