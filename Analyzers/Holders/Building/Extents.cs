using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Common.Syntax;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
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
            // data[(data.Length - 4)..], data[at..(at + 4)]
            IRangeOperation { RightOperand: null } tail
                when IsSmallStep(tail.LeftOperand, BinaryOperatorKind.Subtract) => Extent.Small,
            IRangeOperation { LeftOperand: { } start } range
                when IsSmallStep(range.RightOperand, BinaryOperatorKind.Add, start) => Extent.Small,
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

    /// <summary>Whether a bound is a few elements away from the other one, or from a length if there is no other.</summary>
    private static bool IsSmallStep(IOperation? bound, BinaryOperatorKind direction, IOperation? other = null) =>
        ValueOf(bound) is IBinaryOperation step
        && step.OperatorKind == direction
        && IsSmall(step.RightOperand)
        && (
            other is null
                ? ValueOf(step.LeftOperand) is IPropertyReferenceOperation { Property.Name: "Length" }
                : AreSame(other, step.LeftOperand)
        );

    private static bool IsSmall(IOperation? length) =>
        ValueOf(length) switch
        {
            { ConstantValue.Value: int constant } => constant is >= 0 and <= Constants.MaxSmallLength,
            IInvocationOperation { TargetMethod.Name: "Min" } least => least.TargetMethod.IsLibrary()
                && least.Arguments.Any(bound => IsSmall(bound.Value)),
            IInvocationOperation { TargetMethod.Name: "Clamp", Arguments: [_, _, var most] } clamp =>
                clamp.TargetMethod.IsLibrary() && IsSmall(most.Value),
            IConditionalOperation choice => (IsSmall(choice.WhenTrue) && IsSmall(choice.WhenFalse))
                || IsSmallMinimum(choice),
            _ => false,
        };

    /// <summary><c>length > 16 ? 16 : length</c>: each arm is the operand that the test has shown to be the lesser one.</summary>
    private static bool IsSmallMinimum(IConditionalOperation choice)
    {
        var (lesser, greater) = choice.Condition switch
        {
            IBinaryOperation { OperatorKind: BinaryOperatorKind.LessThan or BinaryOperatorKind.LessThanOrEqual } test =>
                (test.LeftOperand, test.RightOperand),
            IBinaryOperation
            {
                OperatorKind: BinaryOperatorKind.GreaterThan or BinaryOperatorKind.GreaterThanOrEqual
            } test => (test.RightOperand, test.LeftOperand),
            _ => (null, null),
        };
        return AreSame(lesser, choice.WhenTrue)
            && AreSame(greater, choice.WhenFalse)
            && (IsSmall(lesser) || IsSmall(greater));
    }

    private static bool AreSame(IOperation? one, IOperation? other) =>
        SyntaxFactory.AreEquivalent(one?.Syntax, other?.Syntax);

    /// <summary>A local that is set once stands for its value.</summary>
    private static IOperation? ValueOf(IOperation? number) =>
        number switch
        {
            IConversionOperation conversion => ValueOf(conversion.Operand),
            ILocalReferenceOperation { Syntax: IdentifierNameSyntax name } when Locals.ValueOf(name) is { } value =>
                ValueOf(number.SemanticModel!.GetOperation(value)),
            _ => number,
        };
}
