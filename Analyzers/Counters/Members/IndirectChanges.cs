using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Counters.Members;

/// <summary>
/// Finds the changes of a measured collection that the paths do not see: through a view that a call returns, as in
/// <c>_set.GetViewBetween(low, high).Clear()</c>, through an array of collections, by a property such as <c>Count</c>,
/// or in the members of another class.
/// </summary>
internal static class IndirectChanges
{
    public static IEnumerable<Site> Of(ISymbol collection, LoweringContext context) =>
        from member in context.Index.Mentioning(collection, onlyOwnType: true)
        from step in MemberOperations.Of(member, context)
        where IndirectTargetsOf(step).Any(target => SymbolFacts.Same(MemberOperations.MemberOf(target), collection))
        select SourceSite.Of(step.Syntax);

    /// <summary>Whether another class changes a collection that it reads from a field or a getter.</summary>
    public static bool IsChangedOutside(ISymbol access, LoweringContext context) =>
        !access.IsPrivateCode()
        && context
            .Index.Mentioning(access)
            .Where(user => !SymbolFacts.Same(user.OutermostType(), access.OutermostType()))
            .SelectMany(user => MemberOperations.Of(user, context))
            .SelectMany(ChangedBy)
            .SelectMany(ValuesOf)
            .Any(value => SymbolFacts.Same(MemberOperations.MemberOf(value), access));

    private static IEnumerable<IOperation?> ChangedBy(IOperation step) =>
        step switch
        {
            IInvocationOperation call when call.TargetMethod.KnownOperation()?.MayChange == true =>
            [
                call.Instance ?? call.Arguments.FirstOrDefault()?.Value,
            ],
            IAssignmentOperation { Target: IPropertyReferenceOperation { Property.SetMethod: { } setter } target }
                when setter.KnownOperation()?.MayChange == true => [target.Instance],
            IArgumentOperation { Parameter: { } given } argument
                when !given.ContainingSymbol.IsLibrary() && CountingTypes.MayChangeElements(given.Type) =>
            [
                argument.Value,
            ],
            _ => [],
        };

    /// <summary>A value, and what its local or its conversion stands for.</summary>
    private static List<IOperation?> ValuesOf(IOperation? receiver) => Graphs.Closure([receiver], value => value switch
            {
                ILocalReferenceOperation local => MemberOperations.ValuesOf(local),
                IConversionOperation conversion => [conversion.Operand],
                _ => [],
            });

    private static IEnumerable<IOperation?> IndirectTargetsOf(IOperation step) =>
        step is IAssignmentOperation { Target: IPropertyReferenceOperation { Property.SetMethod: { } setter } }
        && setter.KnownOperation()?.Inserts == false
            ? ChangedBy(step)
            : ChangedBy(step).SelectMany(Behind);

    /// <summary>The collections that a view or an array stands for, also if a local has it.</summary>
    private static IEnumerable<IOperation?> Behind(IOperation? receiver) =>
        ValuesOf(receiver)
            .SelectMany<IOperation?, IOperation?>(value =>
                value switch
                {
                    IInvocationOperation { Instance: { } viewed } view
                        when view.TargetMethod.KnownOperation()?.Effect == CollectionEffect.Expose => [viewed],
                    IArrayCreationOperation { Initializer: { } array } => array.ElementValues,
                    ICollectionExpressionOperation array => array.Elements,
                    _ => [],
                }
            );
}
