using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Counters.Members;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Counters.Entries;

/// <summary>Finds where counted copies may leave with the element around them, such as the send window of a peer that is removed.</summary>
/// <remarks>The paths know the collection inside an element only where the code looks into that element.</remarks>
internal static class DroppedOwners
{
    /// <summary>The collections whose elements have a collection with <c>[OwnsMemory]</c>, each with that one.</summary>
    public static IEnumerable<(Field Collection, ISymbol Content)> CollectionsOf(
        INamedTypeSymbol type,
        LoweringContext context
    ) =>
        from field in context.Contracts.HasReports ? type.GetMembers().OfType<IFieldSymbol>() : []
        let element = (field.Type as INamedTypeSymbol)?.TypeArguments.LastOrDefault()
        where
            element is INamedTypeSymbol && context.Project.HasSource(element) && CountingTypes.IsCollection(field.Type)
        from content in element.GetMembers()
        where context.Contracts.For(content).Owns is not null && CountingTypes.IsCollection(content.HeldType())
        select (context.Fields.Of(field), content);

    public static IEnumerable<Verdict> Check(INamedTypeSymbol type, LoweringContext context) =>
        from found in CollectionsOf(type, context)
        where context.Fields.Of(found.Content).Owned is { IsRented: false }
        let collection = (ISymbol)found.Collection.Member!
        from member in context.Index.Mentioning(collection, onlyOwnType: true)
        where !WithHelpers(member, context).Any(step => UsesElement(step, found.Content.ContainingType))
        from call in MemberOperations.Of(member, context).OfType<IInvocationOperation>()
        where
            MemberOperations.OperationOf(call)?.Effect == CollectionEffect.Remove
            && SymbolFacts.Same(MemberOperations.MemberOf(call.Instance), collection)
        let site = SourceSite.Of(call.Syntax)
        let reason = Remedy.OwnField.For(
            $"an element is dropped here, and may have counted copies in '{context.Fields.Of(found.Content).Name}'"
        )
        select Verdict.Undecided(null, new(site, reason), site) with
        {
            Variable = found.Collection.Name,
        };

    private static IEnumerable<IOperation> WithHelpers(IMethodSymbol member, LoweringContext context) =>
        Graphs
            .Closure([member], caller =>
                MemberOperations
                    .Of(caller, context)
                    .Select(MemberOperations.MemberOf)
                    .OfType<IMethodSymbol>()
                    .Where(callee => SymbolFacts.Same(callee.ContainingType, member.ContainingType))
            )
            .SelectMany(method => MemberOperations.Of(method, context));

    /// <summary>Code that has the element may release its content, or transfer it.</summary>
    private static bool UsesElement(IOperation step, INamedTypeSymbol element) =>
        step is not (IDiscardOperation or { Parent: IExpressionStatementOperation })
        && SymbolFacts.Same(step.Type, element);
}
