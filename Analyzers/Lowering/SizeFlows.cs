using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Lowering;

/// <summary>Finds the byte counts that a class reports and releases. It follows assignments and ignores their order.</summary>
internal sealed class SizeFlows(LoweringContext context, INamedTypeSymbol type)
{
    private readonly Dictionary<ISymbol, List<IOperation>> _assigned = new(SymbolEqualityComparer.Default);
    private readonly List<(IOperation Amount, bool IsRelease)> _amounts = [];
    private List<(IrType Measured, SizeUses Uses)>? _uses;

    public SizeUses Of(IrType copy) =>
        (_uses ??= Find())
            .Where(use => copy.IsSubtypeOf(use.Measured))
            .Aggregate(SizeUses.None, (all, use) => all | use.Uses);

    private List<(IrType, SizeUses)> Find()
    {
        var (names, found) = (context.NamesAround(type), new List<(IrType, SizeUses)>());
        foreach (var member in context.Contracts.AmountNames.SelectMany(names.Mentioning).Distinct())
        {
            var model = context.ModelOf(member.SyntaxTree);
            foreach (
                var body in member
                    .DescendantNodes(node => node is not (BlockSyntax or ArrowExpressionClauseSyntax))
                    .Where(node => node is BlockSyntax or ArrowExpressionClauseSyntax)
            )
            {
                foreach (var operation in model.GetOperation(body, context.Cancellation).DescendantsAndSelf())
                    Read(operation);
            }
        }
        foreach (var (amount, isRelease) in _amounts)
            Follow(amount, isRelease, isStored: false, [], found);
        return found;
    }

    private void Read(IOperation operation)
    {
        switch (operation)
        {
            case IVariableDeclaratorOperation { Initializer.Value: var value } variable:
                Assign(variable.Symbol, value);
                break;
            case IAssignmentOperation assignment when IsCounter(assignment.Target):
                _amounts.Add(
                    (
                        assignment.Value,
                        assignment is ICompoundAssignmentOperation { OperatorKind: BinaryOperatorKind.Subtract }
                    )
                );
                break;
            case IAssignmentOperation assignment
            and not ICompoundAssignmentOperation { OperatorKind: BinaryOperatorKind.Subtract }:
                Assign(VariableOf(assignment.Target), assignment.Value);
                break;
            case IReturnOperation { ReturnedValue: { } value }:
                Assign(
                    operation.SemanticModel!.GetEnclosingSymbol(operation.Syntax.SpanStart, context.Cancellation),
                    value
                );
                break;
            case IArgumentOperation { Parent: IInvocationOperation call, Parameter: { } parameter, Value: var value }
                when NumericTypes.IsNumeric(value.Type):
                var contract = context.Contracts.For(call.TargetMethod).Parameter(parameter.Ordinal);
                if (
                    contract.Reports is not null
                    || contract.Releases
                    || (call.Arguments[0] is { Parameter.RefKind: RefKind.Ref } first && IsCounter(first.Value))
                )
                    _amounts.Add((value, contract.Releases));
                else if (parameter.RefKind == RefKind.Out && call.Instance is { } collection)
                    Assign(VariableOf(value), collection);
                else
                    Assign(call.TargetMethod.IsLibrary() ? VariableOf(call.Instance) : parameter, value);
                break;
        }
    }

    private void Follow(
        IOperation value,
        bool isRelease,
        bool isStored,
        HashSet<(IOperation, bool, bool)> seen,
        List<(IrType, SizeUses)> found
    )
    {
        if (!seen.Add((value, isRelease, isStored)))
            return;
        var symbol = (value as IInvocationOperation)?.TargetMethod ?? VariableOf(value);
        if (IsSize(symbol) && value.ChildOperations.FirstOrDefault() is { } operand)
        {
            var measured = ((operand as IArgumentOperation)?.Value ?? operand).WithoutConversions();
            var isFromCaller =
                measured is IParameterReferenceOperation { Parameter.ContainingSymbol: var method }
                && !method.IsPrivateCode()
                && context.Contracts.For(method) == MemberContract.None;
            if (context.TypeOf(measured.Type) is { } copy)
                found.Add(
                    (
                        copy,
                        !isRelease
                            ? SizeUses.Reports
                            : SizeUses.Releases
                                | (isStored ? SizeUses.None : SizeUses.ReleasesCurrent)
                                | (isFromCaller ? SizeUses.ReleasesForCallers : SizeUses.None)
                    )
                );
            return;
        }
        foreach (
            var source in symbol is not null && _assigned.TryGetValue(symbol.OriginalDefinition, out var sources)
                ? sources
                : []
        )
            Follow(source, isRelease, isStored || symbol is IFieldSymbol or IPropertySymbol, seen, found);
        switch (value)
        {
            case IUnaryOperation { OperatorKind: UnaryOperatorKind.Minus } negated:
                Follow(negated.Operand, !isRelease, isStored, seen, found);
                break;
            case IBinaryOperation { OperatorKind: BinaryOperatorKind.Subtract } difference:
                // A difference between two sizes corrects a report, and releases no copy.
                Follow(difference.RightOperand, IsCounter(difference.LeftOperand), isStored, seen, found);
                break;
            case { Type.SpecialType: SpecialType.System_Boolean }:
                break;
            default:
                foreach (var child in value.ChildOperations)
                    Follow(child, isRelease, isStored, seen, found);
                break;
        }
    }

    private void Assign(ISymbol? variable, IOperation value)
    {
        if (variable?.OriginalDefinition is { } key)
            (_assigned.TryGetValue(key, out var values) ? values : _assigned[key] = []).Add(value);
    }

    /// <summary>The length of an array is the size of copied payload.</summary>
    private bool IsSize(ISymbol? member) =>
        member is { Name: "Length" or "LongLength", ContainingType.SpecialType: SpecialType.System_Array }
        || (member is not IParameterSymbol && context.Contracts.For(member).Bytes is not null);

    private bool IsCounter(IOperation value) =>
        context.Contracts.For((value as IMemberReferenceOperation)?.Member).Counts;

    /// <summary>An element stands for its collection.</summary>
    private static ISymbol? VariableOf(IOperation? value) =>
        value switch
        {
            ILocalReferenceOperation local => local.Local,
            IParameterReferenceOperation parameter => parameter.Parameter,
            IDeclarationExpressionOperation declaration => VariableOf(declaration.Expression),
            IArrayElementReferenceOperation element => VariableOf(element.ArrayReference),
            IPropertyReferenceOperation { Property.IsIndexer: true } element => VariableOf(element.Instance),
            _ => (value as IMemberReferenceOperation)?.Member,
        };
}
