using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>Finds the byte counts that a class reports and releases. It follows assignments and ignores their order.</summary>
internal sealed class SizeFlows(LoweringContext context, INamedTypeSymbol type)
{
    private readonly Dictionary<ISymbol, List<IOperation>> _assigned = new(SymbolEqualityComparer.Default);
    private readonly List<(IOperation Amount, bool IsRelease)> _amounts = [];
    private readonly List<SizeUse> _transfers = [];
    private List<SizeUse>? _uses;
    private bool? _usesPool;

    public SizeUses Of(IrType copy) =>
        (_uses ??= Find())
            .Where(use => use.Measured is { } measured ? MayBe(copy, measured) : copy.Has(TypeTraits.ByteHolder))
            .Aggregate(SizeUses.None, (all, use) => all | use.Uses);

    /// <summary>Whether the class rents, returns or disposes a buffer, also through the members that it calls.</summary>
    public bool UsesPool() =>
        _usesPool ??= context
            .Inferred.Members.Where(member => SymbolFacts.Same(member.OutermostType(), type))
            .SelectMany(member => context.Callees.TryLower(member)?.Functions ?? [])
            .Any(function => CallTree.Contains(function, IsPoolUse, callee => callee.Has(CalleeTraits.HandlesCopies)));

    private static bool IsPoolUse(Instruction instruction) =>
        instruction switch
        {
            { Op: OpCode.Release or OpCode.Dispose, Data: Accounting { Type: { } released } } => released.Has(
                TypeTraits.ByteHolder
            ),
            { Data: Acquisition { Layout: CopyLayout { NeedsRelease: true, MayBePlain: false } rented } } =>
                rented.Type!.Has(TypeTraits.ByteHolder),
            _ => false,
        };

    /// <summary>A span or memory may be a view of the copy.</summary>
    private static bool MayBe(IrType copy, IrType measured) =>
        copy.IsSubtypeOf(measured)
        || (copy.Has(TypeTraits.ByteHolder) && copy.Has(TypeTraits.ByteBuffer) && measured.Has(TypeTraits.View));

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
            .. _transfers,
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
            // Whoever takes over only the release of a copy that has no release of its own will subtract its size.
            case IArgumentOperation { Parent: IInvocationOperation taker, Parameter: { } owning, Value.Type: { } given }
                when context.Contracts.For(taker.TargetMethod).Parameter(owning.Ordinal).Owns?.Portion
                    == MemoryPortion.None
                    && context.Contracts.IsReportable(given)
                    && !context.Contracts.HasReleaseHalf(given)
                    && !context.TypeOf(given).Has(TypeTraits.Disposable):
                _transfers.Add(new(context.TypeOf(given), null, SizeUses.Releases));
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
        if (flow.IsRelease && IsNumberFromCaller(symbol))
            return [new(null, null, SizeUses.ReleasesAnyNumber), .. FollowSources(flow, symbol, seen)];
        if (PlainValueMeasuredBy(flow.Value) is { } plain)
            return [new(context.TypeOf(plain.Type), VariableOf(plain), UsesOf(flow, plain))];
        return FollowSources(flow, symbol, seen)
            .Where(use => !IsScaled(flow.Value) || use.Measured?.Has(TypeTraits.ByteHolder) == true);
    }

    private IEnumerable<SizeUse> FollowSources(Flow flow, ISymbol? symbol, HashSet<Flow> seen)
    {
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

            var other => other.ChildOperations.Select(child => flow with { Value = child }),
        };

    private SizeUses UsesOf(Flow flow, IOperation measured)
    {
        if (!flow.IsRelease)
            return SizeUses.Reports;
        if (flow.IsStored)
            return SizeUses.Releases | SizeUses.ReleasesStored;
        var isFromCaller =
            measured is IParameterReferenceOperation { Parameter: var parameter } && IsFromAnyCaller(parameter);
        return SizeUses.Releases
            | SizeUses.ReleasesCurrent
            | (isFromCaller ? SizeUses.ReleasesForCallers : SizeUses.None);
    }

    private void Assign(ISymbol? variable, IOperation value)
    {
        if (variable?.OriginalDefinition is { } key)
            (_assigned.TryGetValue(key, out var values) ? values : _assigned[key] = []).Add(value);
    }

    private bool IsSize(ISymbol? member) =>
        member is not IParameterSymbol && context.Contracts.For(member).Bytes is not null;

    /// <summary>A multiple of a byte count is no byte count. A multiple of a length may be the size of a plain copy.</summary>
    private static bool IsScaled(IOperation value) =>
        value is IBinaryOperation { OperatorKind: not (BinaryOperatorKind.Add or BinaryOperatorKind.Subtract) };

    /// <summary>The array, string or stream in an expression such as <c>copy.Length</c> or <c>SizeOf(copy)</c>.</summary>
    private static IOperation? PlainValueMeasuredBy(IOperation number)
    {
        var measured = number switch
        {
            IPropertyReferenceOperation { Arguments: [] } property => property.Instance,
            IInvocationOperation { Arguments: [var only] } => only.Value.WithoutConversions(),
            _ => null,
        };
        return NumericTypes.IsNumeric(number.Type) && ByteHolders.IsOne(measured?.Type) ? measured : null;
    }

    private bool IsNumberFromCaller(ISymbol? variable) =>
        variable is IParameterSymbol parameter && NumericTypes.IsNumeric(parameter.Type) && IsFromAnyCaller(parameter);

    /// <summary>An annotated member is judged by its attributes, and a private one where it is called.</summary>
    private bool IsFromAnyCaller(IParameterSymbol parameter) =>
        !parameter.ContainingSymbol.IsPrivateCode()
        && context.Contracts.For(parameter.ContainingSymbol) == MemberContract.None;

    private bool IsCounter(IOperation value) => context.IsCounter((value as IMemberReferenceOperation)?.Member);

    /// <summary>An element stands for its collection.</summary>
    private static ISymbol? VariableOf(IOperation? value) =>
        value switch
        {
            IDeclarationExpressionOperation declaration => VariableOf(declaration.Expression),
            IArrayElementReferenceOperation element => VariableOf(element.ArrayReference),
            IPropertyReferenceOperation { Property.IsIndexer: true } element => VariableOf(element.Instance),
            _ => value.Referenced(),
        };

    /// <summary>A value that goes into a report or release, perhaps by way of a field.</summary>
    private sealed record Flow(IOperation Value, bool IsRelease, bool IsStored);

    /// <summary>What is done with the size of a type. The type is null for a number that may be the length of any plain copy.</summary>
    private sealed record SizeUse(IrType? Measured, ISymbol? Variable, SizeUses Uses);
}
