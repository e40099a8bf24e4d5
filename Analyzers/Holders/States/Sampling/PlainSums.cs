using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Proves that a total leaves out no element: each function on its way has only operations that are known to add up all.</summary>
internal static class PlainSums
{
    private static readonly string[] s_completeQueries =
    [
        "Sum",
        "Select",
        "SelectMany",
        "Concat",
        "Cast",
        "ToArray",
        "ToList",
    ];

    public static bool IsPlain(Count total, Term term)
    {
        var steps = Graphs.Closure([term.Step], step => new[] { step.Previous, step.CalleeExit }.OfType<Step>());
        var measured = steps
            .SelectMany(step =>
                new[] { step.Node.Variable, step.Edge?.Slot?.Field, (step.Scope as HolderScope)?.Holder.Field }
            )
            .OfType<ISymbol>()
            .ToList();

        // The function that registers a gauge computes nothing itself.
        var computing = steps
            .Select(step => step.Node.Function)
            .Distinct()
            .Where(function => function != total.Function || total.Counter is not IMethodSymbol);
        var operations =
            from function in computing
            let code = function.Delegate?.Syntax
                ?? function.Symbol.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax()
            let body = code is null ? null : function.Code.OperationOf(code)
            where body is not null
            let present = Comparisons.Present(function.Code, value =>
                measured.Exists(one => SymbolFacts.Same(one, ExpressionReader.SymbolOf(value)))
            )
            from operation in Graphs.Closure([body], outer =>
                PartsOf(outer, test => function.Code.Evaluate(test, present))
            )
            where
                operation is not IConditionalOperation choice
                || function.Code.Evaluate(choice.Condition, present) is null
            select operation;
        return operations.All(operation => operation.Syntax == total.Syntax || LeavesNothingOut(operation));
    }

    /// <summary>A value that is null or empty has no bytes, so only the other branch of such a test matters.</summary>
    private static IEnumerable<IOperation> PartsOf(IOperation operation, Func<IOperation, bool?> known) =>
        operation is IConditionalOperation choice && known(choice.Condition) is { } outcome
            ? new[] { outcome ? choice.WhenTrue : choice.WhenFalse }.OfType<IOperation>()
            : operation.ChildOperations;

    private static bool LeavesNothingOut(IOperation operation) =>
        operation switch
        {
            { ConstantValue.HasValue: true } => true,
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Multiply } product => product.ChildOperations.Any(
                factor => factor.ConstantValue.Value is > 0 or > 0L
            ),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Add }
            or ICompoundAssignmentOperation { OperatorKind: BinaryOperatorKind.Add } => true,
            IInvocationOperation { TargetMethod: var method } => !method.IsLibrary()
                || s_completeQueries.Contains(method.Name),
            IPropertyReferenceOperation read => !read.Property.IsIndexer,
            IReturnOperation => operation.Kind == OperationKind.YieldReturn || !IsInLoop(operation),
            IMethodBodyOperation
            or IBlockOperation
            or IExpressionStatementOperation
            or IForEachLoopOperation
            or ILockOperation => true,
            IVariableDeclarationGroupOperation
            or IVariableDeclarationOperation
            or IVariableDeclaratorOperation
            or IVariableInitializerOperation => true,
            IMemberReferenceOperation
            or ILocalReferenceOperation
            or IParameterReferenceOperation
            or IInstanceReferenceOperation => true,
            IConversionOperation or IArgumentOperation or IDelegateCreationOperation or IAnonymousFunctionOperation =>
                true,
            IDeclarationExpressionOperation or ITupleOperation or IDiscardOperation => true,
            IConditionalAccessOperation or IConditionalAccessInstanceOperation => true,
            ICoalesceOperation fallback => fallback.WhenNull.ConstantValue.HasValue,
            _ => false,
        };

    private static bool IsInLoop(IOperation? operation) =>
        operation is not (null or IAnonymousFunctionOperation)
        && (operation is ILoopOperation || IsInLoop(operation.Parent));
}
