using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>Lowers the expressions that copy borrowed payload without a call.</summary>
internal static class PayloadExpressions
{
    /// <summary>Lowers text that is put together from parts, of which some may be decoded payload.</summary>
    public static int Format(BodyBuilder code, int[] parts, ITypeSymbol? type)
    {
        var text = code.Emit(OpCode.Apply, parts, "format", code.TypeOf(type));
        if (!code.MayHavePayloadText || type?.SpecialType != SpecialType.System_String)
            return text;
        var source = ContractLowering.Loaned(code, "", type, Loan.Payload) with { IsExpanded = true };
        return code.Emit(OpCode.CopyPayload, [text, .. parts], source);
    }

    /// <summary>A range of an array is a new array, unlike one of a span.</summary>
    public static int Range(BodyBuilder code, int[] operands, IArrayTypeSymbol type)
    {
        var slice = code.Emit(OpCode.Apply, operands, "slice", code.TypeOf(type));
        if (!code.Context.Contracts.HasLenders || !PayloadLowering.IsBytesOrText(type))
            return slice;
        var source = code.Emit(OpCode.Share, operands, type: code.TypeOf(type));
        return code.Emit(OpCode.CopyPayload, [slice, source], ContractLowering.Loaned(code, "", type, Loan.Payload));
    }

    /// <summary>Lowers the copy that an assignment such as <c>target[i] = source[i] ^ mask</c> makes in a loop.</summary>
    public static void LowerByteWise(BodyBuilder code, IAssignmentOperation assignment)
    {
        if (!code.Context.Contracts.HasLenders || IndexedBytes(assignment.Target) is not { } target)
            return;
        var bytes = code.Context.Compilation.CreateArrayTypeSymbol(assignment.Target.Type!);
        foreach (var source in assignment.Value.DescendantsAndSelf().Select(IndexedBytes).OfType<IOperation>())
            code.Do(
                OpCode.WritePayload,
                [code.Value(target), code.Value(source)],
                ContractLowering.Loaned(code, "", bytes, Loan.Payload)
            );
    }

    /// <summary>The bytes that are accessed at a variable index, if they can be evaluated again without an effect.</summary>
    private static IOperation? IndexedBytes(IOperation access)
    {
        var (bytes, index) = access switch
        {
            IArrayElementReferenceOperation { Indices: [var at] } element => (element.ArrayReference, at),
            IPropertyReferenceOperation { Arguments: [var at] } element => (element.Instance, at.Value),
            _ => (null, null),
        };
        var isVariableByte =
            access.Type?.SpecialType == SpecialType.System_Byte && index is { ConstantValue.HasValue: false };
        return isVariableByte && IsOnlyRead(bytes) ? bytes : null;

        static bool IsOnlyRead(IOperation? value) =>
            value is ILocalReferenceOperation or IParameterReferenceOperation
            || (value is IMemberReferenceOperation { ChildOperations.Count: 1 } member && IsOnlyRead(member.Instance));
    }
}
