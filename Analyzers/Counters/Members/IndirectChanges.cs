using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Counters.Members;

/// <summary>
/// Finds the changes of a measured collection that the paths do not see: through a view that a call returns, as in
/// <c>_set.GetViewBetween(low, high).Clear()</c>, through an array of collections, or by a property such as <c>Count</c>.
/// </summary>
internal static class IndirectChanges
{
    public static IEnumerable<Site> Of(ISymbol collection, LoweringContext context) =>
        from member in context.Index.Mentioning(collection, onlyOwnType: true)
        from step in MemberOperations.Of(member, context)
        where IndirectTargetsOf(step).Any(target => SymbolFacts.Same(MemberOperations.MemberOf(target), collection))
        select SourceSite.Of(step.Syntax);

    private static IEnumerable<IOperation?> IndirectTargetsOf(IOperation step) =>
        step switch
        {
            IInvocationOperation call when call.TargetMethod.KnownOperation()?.MayChange == true => Behind(
                call.Instance ?? call.Arguments.FirstOrDefault()?.Value
            ),
            IAssignmentOperation { Target: IPropertyReferenceOperation { Property.SetMethod: { } setter } target }
                when setter.KnownOperation() is { MayChange: true } operation => operation.Inserts
                ? Behind(target.Instance)
                : [target.Instance],
            _ => [],
        };

    /// <summary>The collections that a view or an array stands for, also if a local has it.</summary>
    private static IEnumerable<IOperation?> Behind(IOperation? receiver) =>
        Graphs
            .Closure([receiver], value => value switch
                {
                    ILocalReferenceOperation local => MemberOperations.ValuesOf(local),
                    IConversionOperation conversion => [conversion.Operand],
                    _ => [],
                })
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
