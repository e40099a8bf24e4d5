using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Lowering;

/// <summary>Lowers a write to a channel that drops an element when it is full.</summary>
/// <remarks>
/// A path seldom sees the creation of a channel, so that is looked up in the source. The new element stands for the one that is
/// dropped, because every element was new once.
/// </remarks>
internal static class DroppingChannels
{
    private const int MaxAssignments = 4;

    /// <summary>Adds the drop to a call if it is such a write.</summary>
    public static int Lower(BodyBuilder code, CallSite call, Func<int> lowerCall)
    {
        var isWrite = call.Method is { Name: "TryWrite" or "WriteAsync", ContainingType.Name: "ChannelWriter" };
        if (!isWrite || !call.Method.IsLibrary() || call.Instance is not { } writer)
            return lowerCall();
        if (DroppingCreation(code.Context, writer) is not { } creation)
            return lowerCall();
        var callback = creation.Arguments is [_, var given] ? CallbackIn(code, given.Value) : _ => { };
        if (callback is null)
            return lowerCall();

        var isFull = MayMakeRoom(writer)
            ? code.Emit(OpCode.Unknown, [], "it is not known whether the channel is full, and drops an element")
            : code.Emit(OpCode.Input, []);
        return code.Choose(isFull, Drop, lowerCall);

        int Drop()
        {
            code.Do(OpCode.Overflow, [call.Operands[1]]);
            callback(call.Operands[1]);
            return call.Method.ReturnType.IsTask() ? code.Box(Field.Result, code.Null()) : code.Const(1);
        }
    }

    /// <summary>What calls the callback for a dropped element. Null unless that is code of the object which writes.</summary>
    private static Action<int>? CallbackIn(BodyBuilder code, IOperation argument)
    {
        var owner = argument.SemanticModel!.GetEnclosingSymbol(argument.Syntax.SpanStart);
        if (code.Member.Method.IsStatic || !SymbolFacts.Same(owner?.ContainingType, code.Member.Method.ContainingType))
            return null;
        var target = (argument.WithoutConversions() as IDelegateCreationOperation)?.Target;
        if (
            target is IMethodReferenceOperation { Instance: null or IInstanceReferenceOperation, Method: var method }
            && !method.IsNested()
        )
            return item => code.Calls.Call(new(method, method.IsStatic ? [item] : [code.This, item]));
        var member = owner as IMethodSymbol ?? owner!.ContainingType.InstanceConstructors[0];
        var lambda = code
            .Context.Callees.Lower(member)
            ?.Nested.Find(nested =>
                nested.Symbol.DeclaringSyntaxReferences.Any(source => source.GetSyntax() == target?.Syntax)
            );
        return lambda is null ? null : item => code.Emit(OpCode.Call, [code.This, .. Captures(), item], lambda.Callee);

        IEnumerable<int> Captures() =>
            Enumerable.Range(0, lambda.CaptureCount).Select(_ => code.Emit(OpCode.Input, [], InputRole.Captured));
    }

    private static IInvocationOperation? DroppingCreation(LoweringContext context, IOperation writer) =>
        CreationOf(context, writer)
            is IInvocationOperation { TargetMethod.Name: "CreateBounded", Arguments: [var first, ..] } creation
        && CreationOf(context, first.Value) is IObjectCreationOperation { Initializer: { } options }
        && options.Initializers.Any(option =>
            // The value zero is 'Wait'.
            option
                is ISimpleAssignmentOperation
                {
                    Target: IPropertyReferenceOperation { Property.Name: "FullMode" },
                    Value.ConstantValue: { HasValue: true, Value: not 0 },
                }
        )
            ? creation
            : null;

    /// <summary>A member that also looks at the reader may write only while there is room.</summary>
    private static bool MayMakeRoom(IOperation write) =>
        write.Parent is { } outer
            ? MayMakeRoom(outer)
            : write.Descendants().Any(operation => operation.Type?.Name == "ChannelReader");

    /// <summary>The expression that a value comes from, through variables that are assigned once. A writer stands for its channel.</summary>
    private static IOperation? CreationOf(LoweringContext context, IOperation? value)
    {
        for (var i = 0; i < MaxAssignments; i++)
        {
            value = value?.WithoutConversions();
            if (value is IPropertyReferenceOperation { Property.ContainingType.Name: "Channel" } writer)
                value = writer.Instance;
            if (
                ((value as IMemberReferenceOperation)?.Member ?? (value as ILocalReferenceOperation)?.Local)
                is not { } variable
            )
                return value;
            value = OnlyValueOf(context, variable);
        }

        return null;
    }

    private static IOperation? OnlyValueOf(LoweringContext context, ISymbol variable)
    {
        if (
            variable.DeclaringSyntaxReferences is not [var declaration]
            || !context.Compilation.ContainsSyntaxTree(declaration.SyntaxTree)
        )
            return null;
        var initial = declaration.GetSyntax(context.Cancellation).ChildNodes().OfType<EqualsValueClauseSyntax>();
        return
            initial.Select(clause => clause.Value).Concat(context.Fields.AssignedValues(variable)).ToList()
                is [var only]
            ? context.ModelOf(only.SyntaxTree).GetOperation(only, context.Cancellation)
            : null;
    }
}
