using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>What a method does with a numeric parameter: it adds it to a field, subtracts it from one, or passes it on.</summary>
/// <param name="Target">The field or property, or the parameter of the callee.</param>
/// <param name="IsSubtracted">It arrives there negated.</param>
internal sealed record NumberChange(ISymbol Target, bool IsSubtracted)
{
    public static IEnumerable<IParameterSymbol> NumbersOf(IMethodSymbol method) =>
        method.Parameters.Where(parameter =>
            NumericTypes.IsNumeric(parameter.Type) && parameter.RefKind == RefKind.None
        );

    /// <param name="parameter">The number.</param>
    /// <param name="body">All operations of its method.</param>
    public static IEnumerable<NumberChange> In(IParameterSymbol parameter, IEnumerable<IOperation> body) =>
        body.OfType<IParameterReferenceOperation>()
            .Where(use => SymbolFacts.Same(use.Parameter, parameter))
            .SelectMany(use => Around(use, isSubtracted: false, summand: null));

    /// <summary>The changes to fields that a method makes itself, and through those that it passes the number to.</summary>
    public static IEnumerable<NumberChange> OfFields(
        IParameterSymbol parameter,
        Func<IMethodSymbol, IEnumerable<IOperation>> bodyOf
    ) =>
        Graphs
            .Closure([new NumberChange(parameter.OriginalDefinition, IsSubtracted: false)], change =>
                change.Target
                    is IParameterSymbol
                    {
                        ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Ordinary } callee
                    } passed
                    ? In(passed, bodyOf(callee))
                        .Select(inner => inner with { IsSubtracted = inner.IsSubtracted != change.IsSubtracted })
                    : []
            )
            .Where(change => change.Target.ContainingSymbol is not IMethodSymbol { MethodKind: MethodKind.Ordinary });

    /// <param name="amount">The parameter, or an expression around it.</param>
    /// <param name="isSubtracted">Its sign there.</param>
    /// <param name="summand">What it is added to, as <c>_used</c> in <c>_used = Math.Max(0, _used - bytes)</c>.</param>
    private static IEnumerable<NumberChange> Around(IOperation amount, bool isSubtracted, IOperation? summand) =>
        amount.Parent switch
        {
            IConversionOperation converted => Around(converted, isSubtracted, summand),
            IUnaryOperation { OperatorKind: UnaryOperatorKind.Minus } negated => Around(
                negated,
                !isSubtracted,
                summand
            ),
            IBinaryOperation sum when summand is null && sum.RightOperand == amount && IsSum(sum.OperatorKind) =>
                Around(sum, isSubtracted != (sum.OperatorKind == BinaryOperatorKind.Subtract), sum.LeftOperand),
            ICompoundAssignmentOperation update when update.Value == amount && IsSum(update.OperatorKind) => To(
                update.Target,
                isSubtracted != (update.OperatorKind == BinaryOperatorKind.Subtract)
            ),
            ISimpleAssignmentOperation { Target: var target } when IsOldValue(summand, target) => To(
                target,
                isSubtracted
            ),
            IVariableInitializerOperation { Parent: IVariableDeclaratorOperation local } when summand is not null =>
                ReadsOf(local).SelectMany(read => Around(read, isSubtracted, summand)),
            IArgumentOperation { Parent: IInvocationOperation call, Parameter: { } parameter } => (
                call.TargetMethod.ContainingType.Name,
                call.TargetMethod.Name
            ) switch
            {
                (nameof(Interlocked), nameof(Interlocked.Add)) => To(call.Arguments[0].Value, isSubtracted),
                (nameof(Interlocked), nameof(Interlocked.CompareExchange)) when summand is not null => To(
                    call.Arguments[0].Value,
                    isSubtracted
                ),
                (nameof(Math), _) when summand is not null => Around(call, isSubtracted, summand),
                _ => summand is null ? [new(parameter.OriginalDefinition, isSubtracted)] : [],
            },
            _ => [],
        };

    private static bool IsSum(BinaryOperatorKind kind) => kind is BinaryOperatorKind.Add or BinaryOperatorKind.Subtract;

    private static bool IsOldValue(IOperation? summand, IOperation target) =>
        summand is not null && SymbolFacts.Same(MemberOperations.MemberOf(summand), MemberOperations.MemberOf(target));

    private static IEnumerable<IOperation> ReadsOf(IVariableDeclaratorOperation local) =>
        local
            .Parent!.Parent!.Parent.Descendants()
            .OfType<ILocalReferenceOperation>()
            .Where(read => SymbolFacts.Same(read.Local, local.Symbol) && !local.Syntax.Contains(read.Syntax));

    private static IEnumerable<NumberChange> To(IOperation target, bool isSubtracted) =>
        MemberOperations.MemberOf(target) is { } field ? [new(field, isSubtracted)] : [];
}
