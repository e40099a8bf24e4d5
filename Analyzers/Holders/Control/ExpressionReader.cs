using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Control;

/// <summary>Reads the expressions of one member by their symbols, and through the locals that only name a value.</summary>
/// <param name="definitions">The variables of the member.</param>
/// <param name="bind">The operation that some of its code is.</param>
internal sealed class ExpressionReader(Definitions definitions, Func<SyntaxNode, IOperation?> bind)
{
    /// <summary>Locals that each use the one before twice would double the work at each step.</summary>
    private const int MaxDepth = 12;

    public Definitions Definitions => definitions;

    public static ISymbol? SymbolOf(IOperation? operation) =>
        Definitions.VariableOf(operation)
        ?? (operation as IMemberReferenceOperation)?.Member
        ?? (operation as IInvocationOperation)?.TargetMethod;

    public IOperation? OperationOf(SyntaxNode code) => bind(code);

    /// <summary>An operation without its conversions. A temporary of the control flow graph becomes the expression that it has.</summary>
    public IOperation Bare(IOperation operation) =>
        operation switch
        {
            IConversionOperation conversion => Bare(conversion.Operand),
            IFlowCaptureReferenceOperation when bind(operation.Syntax) is { } written => Bare(written),
            _ => operation,
        };

    /// <summary>The same, and a local becomes the expression that it names.</summary>
    public IOperation Resolve(IOperation operation) =>
        definitions.ValueOf(Bare(operation)) is { } value ? Resolve(value) : Bare(operation);

    /// <summary>Whether two expressions apply the same operators and members to the same variables.</summary>
    public bool AreAlike(IOperation one, IOperation other, int depth = 0)
    {
        (one, other) = (Resolve(one), Resolve(other));
        if (one == other)
            return true;
        if (one.ConstantValue.HasValue && other.ConstantValue.HasValue)
            return Equals(one.ConstantValue.Value, other.ConstantValue.Value);

        return depth < MaxDepth
            && Equals(OperatorOf(one), OperatorOf(other))
            && SymbolEqualityComparer.Default.Equals(SymbolOf(one), SymbolOf(other))
            && one.ChildOperations.Count == other.ChildOperations.Count
            && one.ChildOperations.Zip(other.ChildOperations, (left, right) => AreAlike(left, right, depth + 1))
                .All(alike => alike);
    }

    /// <summary>The operations that a value is computed from, through all definitions of its variables.</summary>
    /// <param name="value">The value.</param>
    /// <param name="isOpaque">Whether an operation stands for its own inputs.</param>
    public List<IOperation> InputsOf(IOperation value, Func<IOperation, bool>? isOpaque = null) =>
        Graphs.Closure([Bare(value)], input => isOpaque?.Invoke(input) == true ? []
            : Definitions.VariableOf(input) is { } variable
                ? definitions.Of(variable).Select(SourceOf).OfType<IOperation>().Select(Bare)
            : input.ChildOperations.Select(Bare));

    /// <inheritdoc cref="InputsOf(IOperation, Func{IOperation, bool})"/>
    public List<IOperation> InputsOf(SyntaxNode value, Func<IOperation, bool>? isOpaque = null) =>
        bind(value) is { } bound ? InputsOf(bound, isOpaque) : [];

    /// <summary>The value of a condition, if some of its parts are known. Null if they do not decide it.</summary>
    public bool? Evaluate(IOperation condition, Func<IOperation, bool?> known, int depth = 0)
    {
        var test = Resolve(condition);
        return known(test)
            ?? test switch
            {
                { ConstantValue.Value: bool constant } => constant,
                _ when depth > MaxDepth => null,
                IUnaryOperation { OperatorKind: UnaryOperatorKind.Not } not => !Part(not.Operand),
                IIsPatternOperation { Pattern: IConstantPatternOperation pattern } match => !(
                    Part(match.Value) ^ Part(pattern.Value)
                ),
                IBinaryOperation { LeftOperand: var left, RightOperand: var right } binary => binary.OperatorKind switch
                {
                    BinaryOperatorKind.ConditionalAnd => Part(left) & Part(right),
                    BinaryOperatorKind.ConditionalOr => Part(left) | Part(right),
                    BinaryOperatorKind.Equals => !(Part(left) ^ Part(right)),
                    BinaryOperatorKind.NotEquals => Part(left) ^ Part(right),
                    _ => null,
                },
                _ => null,
            };

        bool? Part(IOperation part) => Evaluate(part, known, depth + 1);
    }

    private static object OperatorOf(IOperation operation) =>
        operation switch
        {
            IBinaryOperation binary => binary.OperatorKind,
            IUnaryOperation unary => unary.OperatorKind,
            IRelationalPatternOperation relation => relation.OperatorKind,
            IBinaryPatternOperation either => either.OperatorKind,
            IPatternOperation pattern => (pattern.Kind, pattern.NarrowedType),
            IIsTypeOperation test => test.TypeOperand,
            _ => operation.Kind,
        };

    /// <summary>A variable of a loop or of a pattern is a part of the value that is enumerated or matched.</summary>
    private static IOperation? SourceOf(Definition definition)
    {
        var isWrittenWhole =
            definition
            is { Value: not null }
                or { IsBlank: true }
                or { Writer: null or IAssignmentOperation or IInvocationOperation };
        if (isWrittenWhole)
            return definition.Value ?? definition.Writer;
        var whole = definition.Writer;
        while (whole is not null && !TakesValueApart(whole))
            whole = whole.Parent;
        return whole?.ChildOperations.First();
    }

    private static bool TakesValueApart(IOperation operation) =>
        operation is IForEachLoopOperation or IIsPatternOperation or ISwitchOperation or ISwitchExpressionOperation;
}
