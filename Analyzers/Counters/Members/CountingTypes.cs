using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Counters.Members;

/// <summary>Finds the counters of a type, and the collections that they may measure.</summary>
internal static class CountingTypes
{
    /// <summary>The fields and properties with <c>[CountsMemory]</c>, also inherited ones, and the fields that have a trace or a helper.</summary>
    public static IEnumerable<ISymbol> CountersOf(INamedTypeSymbol type, LoweringContext context)
    {
        if (!context.Contracts.HasReports)
            return [];
        var helpers = type.GetMembers()
            .Where(member => member is IFieldSymbol && CounterHelper.In(member, context) is not null);
        if (!context.Contracts.AmountNames.Any(name => context.NamesAround(type).Mentioning(name).Any()))
            return helpers;
        var members = type.MembersWithInherited().ToList();
        return members
            .Where(member =>
                member is IPropertySymbol or IFieldSymbol { AssociatedSymbol: null }
                && context.Contracts.For(member).Counts
            )
            .Concat(members.OfType<IFieldSymbol>().Where(field => context.TypeOf(field.Type).Has(TypeTraits.Trace)))
            .Union(helpers, SymbolEqualityComparer.Default);
    }

    /// <summary>The numbers of a type that a gauge returns, and that have no attribute.</summary>
    public static IEnumerable<ISymbol> GaugedNumbersOf(INamedTypeSymbol type, LoweringContext context) =>
        type.GetMembers()
            .Where(member => context.Project.GaugedCounters.Contains(member) && !context.Contracts.For(member).Counts);

    /// <summary>The collection that each field stands for. A lookup or the writer of a channel stands for the field that it comes from.</summary>
    public static Dictionary<Field, Field> CollectionsOf(INamedTypeSymbol type, LoweringContext context)
    {
        var fields = type.GetMembers().OfType<IFieldSymbol>().Where(field => !PlainTypes.IsScalar(field.Type)).ToList();
        var own = fields.FindAll(field => IsCollection(field.Type));
        return (
            from field in fields
            let source = own.Find(other => IsViewOf(field, other, context)) ?? (own.Contains(field) ? field : null)
            where source is not null
            select (Field: context.Fields.Of(field), Source: context.Fields.Of(source))
        ).ToDictionary(pair => pair.Field, pair => pair.Source);
    }

    /// <summary>The fields that could hold one element for a while.</summary>
    public static List<Field> SlotsOf(INamedTypeSymbol type, LoweringContext context) =>
        [
            .. from field in type.GetMembers().OfType<IFieldSymbol>()
            where !PlainTypes.IsScalar(field.Type) && !IsCollection(field.Type)
            let slot = context.Fields.Of(field)
            where slot is { Kind: FieldKind.Mutable, IsDictionary: false }
            select slot,
        ];

    /// <summary>The collections in the elements of the type's collections, and in the objects that the type creates for itself.</summary>
    public static IEnumerable<CountedNesting> NestingsOf(INamedTypeSymbol type, LoweringContext context) =>
        from field in type.GetMembers().OfType<IFieldSymbol>()
        let outer = context.Fields.Of(field)
        let element = IsCollection(field.Type) ? outer.ValueType as SourceType : null
        where element is not null || (!IsCollection(field.Type) && IsCreatedHere(field, context))
        let holder = element?.Symbol ?? field.Type
        let parts = context.Project.HasSource(holder) ? holder.GetMembers().OfType<IFieldSymbol>() : []
        from part in parts.Select(Field? (part) => context.Fields.Of(part)).DefaultIfEmpty()
        let list = part?.Type as SourceType ?? element
        where list is not null && IsCollection(list.Symbol) && !list.Has(TypeTraits.ByteBuffer)
        let words = $"a collection in {outer.Words}"
        select new CountedNesting(
            outer,
            element,
            part,
            new($"{outer}/{part}", list) { Words = words, Member = outer.Member }
        );

    /// <summary>Whether a type expects concurrent calls for a collection, and has nothing that keeps two from loading one key.</summary>
    public static bool IsShared(INamedTypeSymbol type, Field collection, LoweringContext context)
    {
        var users = context.NamesAround(type).Mentioning(MemberNames.LastPart(collection.Name));
        var code = users.SelectMany(user => user.DescendantNodes()).ToList();
        var isConcurrent = collection.Type is SourceType { Symbol.ContainingNamespace.Name: "Concurrent" };
        return (isConcurrent || code.Exists(node => node is LockStatementSyntax))
            && !code.OfType<AwaitExpressionSyntax>().Any(MayTakeLock)
            && !type.GetMembers().OfType<IFieldSymbol>().Any(field => MayOrderCalls(field.Type));

        static bool MayTakeLock(SyntaxNode wait) =>
            wait.FirstAncestorOrSelf<StatementSyntax>()?.GetFirstToken().ValueText == "using";

        // A semaphore, or a table of the loads that are running.
        static bool MayOrderCalls(ITypeSymbol held) =>
            held.Name is "SemaphoreSlim" or "Task" or "TaskCompletionSource" or "Lazy" or "HashSet"
            || (held is IArrayTypeSymbol array && MayOrderCalls(array.ElementType))
            || (held is INamedTypeSymbol { DelegateInvokeMethod: null } map && map.TypeArguments.Any(MayOrderCalls));
    }

    /// <summary>Whether a call gives UTF-8, JSON or compressed bytes. Their length does not follow from that of its input.</summary>
    public static bool Recodes(UnknownCall call)
    {
        var code = call.Callee is { IsFollowable: true, Body: { } body } ? CallTree.Reachable(body) : [];
        var used = code.Select(step => step.Data.Value).Prepend(call.Callee).Prepend(call.Receiver?.Field);
        return used.Any(member =>
            member switch
            {
                MethodCallee { IsLibrary: true, Property: null, Method: var method } => method.ContainingNamespace.Name
                    is "Json"
                        or "Compression",
                _ => ((member as Callee)?.Property ?? member as Field)?.Name == "Encoding.UTF8",
            }
        );
    }

    public static bool IsCreatedHere(IFieldSymbol field, LoweringContext context) =>
        context.Project.HasSource(field.Type)
        && field
            .DeclaringSyntaxReferences.SelectMany(declaration => declaration.GetSyntax().DescendantNodes())
            .Concat(context.Fields.AssignedValues(field))
            .Any(value => value is BaseObjectCreationExpressionSyntax);

    public static bool IsCollection(ITypeSymbol type) =>
        FrameworkTypes.IsSystem(type)
            ? type.IsReferenceType && ModelTable.Shipped.HasTag(ModelTag.Counts, type.Name, "*")
            : OwnQueues.IsQueue(type);

    /// <summary>Whether code that has a collection under this type can insert or remove elements.</summary>
    public static bool MayChangeElements(ITypeSymbol type) =>
        (IsCollection(type) && type.TypeKind != TypeKind.Interface)
        || type.SelfAndBases().Any(part => part.MetadataName == "ICollection`1");

    private static bool IsViewOf(IFieldSymbol view, IFieldSymbol collection, LoweringContext context) =>
        ModelTable.Shipped.HasTag(ModelTag.Views, view.Type.Name, "*")
        && context
            .Fields.AssignedValues(view)
            .Any(value =>
                value.GetFirstToken().ValueText == context.Fields.Of(collection).Name
                && value is not IdentifierNameSyntax
            );
}
