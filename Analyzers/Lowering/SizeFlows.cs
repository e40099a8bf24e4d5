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
    private List<SizeUse>? _uses;

    public SizeUses Of(IrType copy) =>
        (_uses ??= Find())
            .Where(use => copy.IsSubtypeOf(use.Measured))
            .Aggregate(SizeUses.None, (all, use) => all | use.Uses);

    private List<SizeUse> Find()
    {
        var names = context.NamesAround(type);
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
        var found = _amounts.SelectMany(one => Follow(new(one.Amount, one.IsRelease, IsStored: false), [])).ToList();

        // Code that subtracts a copy and then adds it again only corrects its size.
        return
        [
            .. found.Where(
                (use, at) =>
                    use.Uses == SizeUses.Reports
                    || !(
                        use.Variable is ILocalSymbol or IParameterSymbol
                        && found
                            .Skip(at)
                            .Any(later =>
                                later.Uses == SizeUses.Reports && SymbolFacts.Same(later.Variable, use.Variable)
                            )
                    )
            ),
        ];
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

    private IEnumerable<SizeUse> Follow(Flow flow, HashSet<Flow> seen)
    {
        if (!seen.Add(flow))
            return [];
        var symbol = (flow.Value as IInvocationOperation)?.TargetMethod ?? VariableOf(flow.Value);
        if (IsSize(symbol) && flow.Value.ChildOperations.FirstOrDefault() is { } operand)
            return
                ((operand as IArgumentOperation)?.Value ?? operand).WithoutConversions() is { Type: { } copy } measured
                ? [new(context.TypeOf(copy), VariableOf(measured), UsesOf(flow, measured))]
                : [];
        var sources =
            symbol is not null && _assigned.TryGetValue(symbol.OriginalDefinition, out var values) ? values : [];
        return sources
            .Select(source =>
                flow with
                {
                    Value = source,
                    IsStored = flow.IsStored || symbol is IFieldSymbol or IPropertySymbol,
                }
            )
            .Concat(OperandsOf(flow))
            .SelectMany(next => Follow(next, seen));
    }

    private IEnumerable<Flow> OperandsOf(Flow flow) =>
        flow.Value switch
        {
            IUnaryOperation { OperatorKind: UnaryOperatorKind.Minus } negated =>
            [
                flow with
                {
                    Value = negated.Operand,
                    IsRelease = !flow.IsRelease,
                },
            ],
            // A difference between two sizes corrects a report, and releases no copy.
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Subtract } difference =>
            [
                flow with
                {
                    Value = difference.RightOperand,
                    IsRelease = IsCounter(difference.LeftOperand),
                },
            ],
            IBinaryOperation { OperatorKind: not BinaryOperatorKind.Add } => [],
            var other => other.ChildOperations.Select(child => flow with { Value = child }),
        };

    private SizeUses UsesOf(Flow flow, IOperation measured)
    {
        if (!flow.IsRelease)
            return SizeUses.Reports;
        if (flow.IsStored)
            return SizeUses.Releases | SizeUses.ReleasesStored;
        var isFromCaller =
            measured is IParameterReferenceOperation { Parameter.ContainingSymbol: var method }
            && !method.IsPrivateCode()
            && context.Contracts.For(method) == MemberContract.None;
        return SizeUses.Releases
            | SizeUses.ReleasesCurrent
            | (isFromCaller ? SizeUses.ReleasesForCallers : SizeUses.None);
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

    /// <summary>A value that goes into a report or release, perhaps by way of a field.</summary>
    private sealed record Flow(IOperation Value, bool IsRelease, bool IsStored);

    private sealed record SizeUse(IrType Measured, ISymbol? Variable, SizeUses Uses);
}
