using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>The amounts that a class adds and subtracts, and the assignments in the members that do so.</summary>
internal sealed class ClassAmounts
{
    private readonly LoweringContext _context;
    private readonly INamedTypeSymbol _type;
    private readonly Dictionary<ISymbol, List<IOperation>> _assigned = new(SymbolEqualityComparer.Default);

    public ClassAmounts(LoweringContext context, INamedTypeSymbol type)
    {
        (_context, _type) = (context, type);
        ReadMembers();
    }

    public List<(IOperation Amount, bool IsRelease)> All { get; } = [];

    /// <summary>The types of the copies that go to an owner which subtracts their size.</summary>
    public List<IrType> Transferred { get; } = [];

    /// <summary>The amounts, with those that are subtracted under <c>true</c>. A negated amount has the other sign.</summary>
    private ILookup<bool, IOperation> BySign =>
        field ??= All.Select(one =>
                one.Amount.WithoutConversions() is IUnaryOperation { OperatorKind: UnaryOperatorKind.Minus } negated
                    ? (negated.Operand, !one.IsRelease)
                    : one
            )
            .ToLookup(one => one.Item2, one => one.Item1);

    /// <summary>The subtractions that share no variable with an addition.</summary>
    public List<IOperation> UnpairedSubtractions =>
        field ??= [.. BySign[true].Where(subtracted => !BySign[false].Any(added => SharesVariable(added, subtracted)))];

    /// <inheritdoc cref="ISizeFlows.IsPaired"/>
    public bool IsPaired(Site addition) =>
        BySign[false]
            .Any(added =>
                addition.Contains(SourceSite.Of(added.Syntax))
                && BySign[true].Any(subtracted => SharesVariable(added, subtracted))
            );

    public List<IOperation> AssignedTo(ISymbol? variable) =>
        variable is not null && _assigned.TryGetValue(variable.OriginalDefinition, out var values) ? values : [];

    public bool IsCounter(IOperation value) => _context.IsCounter((value as IMemberReferenceOperation)?.Member);

    /// <summary>An element stands for its collection.</summary>
    public static ISymbol? VariableOf(IOperation? value) =>
        value switch
        {
            IDeclarationExpressionOperation declaration => VariableOf(declaration.Expression),
            IArrayElementReferenceOperation element => VariableOf(element.ArrayReference),
            IPropertyReferenceOperation { Property.IsIndexer: true } element => VariableOf(element.Instance),
            _ => value.Referenced(),
        };

    private void ReadMembers()
    {
        var names = _context.NamesAround(_type);
        var helpers = _context
            .Inferred.Members.Where(method => Counts(method, OpCode.Release))
            .Select(method => method.Name);
        foreach (
            var member in _context
                .Contracts.AmountNames.Union(_context.Refunds.Names)
                .Union(helpers)
                .SelectMany(names.Mentioning)
                .Distinct()
        )
        {
            var model = _context.ModelOf(member.SyntaxTree);
            foreach (
                var body in member
                    .DescendantNodes(node => node is not (BlockSyntax or ArrowExpressionClauseSyntax))
                    .Where(node => node is BlockSyntax or ArrowExpressionClauseSyntax)
            )
            {
                foreach (var operation in model.GetOperation(body, _context.Cancellation).DescendantsAndSelf())
                    Read(operation);
            }
        }
    }

    private bool SharesVariable(IOperation added, IOperation subtracted) =>
        added.Syntax.SyntaxTree == subtracted.Syntax.SyntaxTree
        && VariablesIn(added).Intersect(VariablesIn(subtracted), SymbolEqualityComparer.Default).Any();

    /// <summary>The locals and parameters in an amount, also by way of other numbers.</summary>
    private IEnumerable<ISymbol> VariablesIn(IOperation amount) =>
        ValuesOf(amount, local => NumericTypes.IsNumeric(local.Type))
            .Select(value => value.Referenced())
            .OfType<ISymbol>()
            .Where(IsVariableOfCall);

    public static bool IsVariableOfCall(ISymbol variable) =>
        variable is ILocalSymbol
        || (variable is IParameterSymbol parameter && CapturedParameters.FieldOf(parameter) is null);

    /// <summary>The parts of an expression, and of what is assigned to some of its locals.</summary>
    public List<IOperation> ValuesOf(IOperation expression, Func<ILocalSymbol, bool> isFollowed) =>
        Graphs.Closure([expression], value =>
            value is ILocalReferenceOperation { Local: var local }
            && isFollowed(local)
            && _assigned.TryGetValue(local, out var sources)
                ? sources
                : value.ChildOperations
        );

    /// <summary>
    /// Whether a helper adds or subtracts for the member that calls it. A method of another, static class has no state of its own. The
    /// subtractions of a private one are read where they stand, but its addition can only be paired at its call.
    /// </summary>
    private bool Counts(IMethodSymbol method, OpCode update) =>
        (
            SymbolFacts.Same(method.OutermostType(), _type)
                ? update == OpCode.Report && method.IsPrivateCode()
                : method.OutermostType() is { IsStatic: true }
        )
        && _context.Contracts.HasTraces
        && _context.Contracts.For(method) == MemberContract.None
        && _context
            .Callees.TryLower(method)
            ?.Body.Code.Any(step => step.Op == update && step.Data is Accounting { Form: ArgumentForm.Number }) == true;

    private void Read(IOperation operation)
    {
        switch (operation)
        {
            case IVariableDeclaratorOperation { Initializer.Value: var value } variable:
                Assign(variable.Symbol, value);
                break;
            case IAssignmentOperation assignment when IsCounter(assignment.Target):
                All.Add(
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
            case IInvocationOperation call
                when Counts(call.TargetMethod, OpCode.Release) || Counts(call.TargetMethod, OpCode.Report):
                All.Add((call, Counts(call.TargetMethod, OpCode.Release)));
                break;
            case IReturnOperation { ReturnedValue: { } value }:
                Assign(
                    operation.SemanticModel!.GetEnclosingSymbol(operation.Syntax.SpanStart, _context.Cancellation),
                    value
                );
                break;
            // Whoever takes over only the release of a copy that has no release of its own will subtract its size.
            case IArgumentOperation { Parent: IInvocationOperation taker, Parameter: { } owning, Value.Type: { } given }
                when _context.Contracts.For(taker.TargetMethod).Parameter(owning.Ordinal).Owns?.Portion
                    == MemoryPortion.None
                    && _context.Contracts.IsReportable(given)
                    && !_context.Contracts.HasReleaseHalf(given)
                    && !_context.TypeOf(given).Has(TypeTraits.Disposable):
                Transferred.Add(_context.TypeOf(given));
                break;
            case IArgumentOperation { Parent: IInvocationOperation call, Parameter: { } parameter, Value: var value }
                when NumericTypes.IsNumeric(value.Type):
                var contract = _context.Contracts.For(call.TargetMethod).Parameter(parameter.Ordinal);
                var isRelease = contract.Releases || _context.Refunds.IsSubtracted(parameter);
                if (
                    contract.Reports is not null
                    || isRelease
                    || (call.Arguments[0] is { Parameter.RefKind: RefKind.Ref } first && IsCounter(first.Value))
                )
                    All.Add((value, isRelease));
                else if (parameter.RefKind == RefKind.Out && call.Instance is { } collection)
                    Assign(VariableOf(value), collection);
                else
                    Assign(call.TargetMethod.IsLibrary() ? VariableOf(call.Instance) : parameter, value);
                break;
        }
    }

    private void Assign(ISymbol? variable, IOperation value)
    {
        if (variable?.OriginalDefinition is { } key)
            (_assigned.TryGetValue(key, out var values) ? values : _assigned[key] = []).Add(value);
    }
}
