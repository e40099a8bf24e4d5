using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Flows;
using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Lowering;

/// <summary>Answers the questions of a flow search from the attributes and the inferred contracts.</summary>
/// <param name="context">Lowers the code.</param>
/// <param name="inferred">While inference runs, this is more than the context knows.</param>
internal class FlowFacts(LoweringContext context, InferredContracts inferred) : IFlowFacts
{
    private readonly Dictionary<ISymbol, List<ISymbol>> _holding = new(SymbolEqualityComparer.Default);

    public bool HasReports => context.Contracts.HasReports;

    public bool HasLenders => context.Contracts.HasLenders;

    public bool MayHoldCopies(Field field) =>
        field.Owned is not null || (field.Member is ISymbol member && inferred.HoldingFields.Contains(member));

    /// <summary>The numbers of an owner are checked with its content.</summary>
    public bool MayMeasureObject(Instruction read) =>
        context.Contracts.HasTraces
        && MemberThatGivesAmount(read) is { } member
        && !IsOwner(context.TypeOf(member.ContainingType));

    public bool IsOwned(Field field) =>
        field.Owned is not null || (field.Member is ISymbol member && inferred.OwnedFields.ContainsKey(member));

    public bool IsOwner(IrType type) =>
        HoldingFieldsOf(((SourceType)type).Symbol)
            .Exists(field => IsOwned(context.Fields.Of(field)) && !inferred.ObjectFields.Contains(field));

    public bool FillsItself(IrType type) =>
        ((SourceType)type).Symbol.SelfAndBases().Any(part => inferred.FillingTypes.Contains(part.OriginalDefinition));

    public bool HandlesCopies(Callee callee) =>
        callee is not MethodCallee { Method: var method } || inferred.Members.Contains(method.Definition());

    public bool MayGive(Callee callee, FlowStart start) =>
        callee is not MethodCallee { Method: var method }
            ? callee.Body!.Kind != FunctionKind.Synthetic
            : MembersThatGive(start).Contains(method.Definition());

    public bool IsEvent(Instruction instruction) => false;

    /// <summary>A member of an object that holds copies is not even bound unless it names one of those fields, or the object itself.</summary>
    public virtual bool MayUse(Callee callee, int argument)
    {
        if (callee is MethodCallee reader && CanOnlyReadSpan(reader, argument))
            return false;
        if (callee is not MethodCallee { Method: { IsStatic: false } method } source || argument > 0)
            return true;

        var isCopy = context.Shapes.Of(method.ContainingType).HasCopies || ExtensionBlocks.Receiver(method) is not null;
        var fields = HoldingFieldsOf(method.ContainingType);
        // The names of one type do not show what its base class does.
        var areAllItsOwn =
            fields.Count > 0
            && fields.TrueForAll(field => SymbolFacts.Same(field.ContainingType, method.ContainingType));
        return isCopy
            || !areAllItsOwn
            || source.MayUseItsObject
            || fields.Exists(field => source.MayAccess(context.Fields.Of(field)));
    }

    /// <summary>
    /// Where no bytes are lent or counted, a span matters only if it outlives the call. The compiler allows that only through a
    /// <c>ref struct</c> or a reference that the callee can write or return.
    /// </summary>
    private bool CanOnlyReadSpan(MethodCallee callee, int argument)
    {
        if (HasLenders || HasReports || callee.TypeOfArgument(argument) is not { Element: { } element } given)
            return false;
        var method = callee.Method;
        var outputs = method
            .Parameters.Where(parameter => parameter.RefKind != RefKind.None)
            .Select(parameter => parameter.Type)
            .Concat([method.ReturnType, method.ContainingType]);
        var hasWayOut =
            method.RefKind != RefKind.None
            || outputs.Any(type => type is { IsRefLikeType: true } or IPointerTypeSymbol);
        return given.Has(TypeTraits.Span) && element.Has(TypeTraits.PlainData) && !hasWayOut;
    }

    private static ISymbol? MemberThatGivesAmount(Instruction read) =>
        read.Data switch
        {
            Field { IsCounter: false, Member: ISymbol field } => field,
            MethodCallee { IsLibrary: false } callee when read.Type?.Has(TypeTraits.Number) == true => callee.Method,
            _ => null,
        };

    private HashSet<IMethodSymbol> MembersThatGive(FlowStart start) =>
        start is FlowStart.Content ? inferred.Getters
        : start == FlowStart.NewBorrows ? inferred.Lenders
        : inferred.Producers;

    private List<ISymbol> HoldingFieldsOf(ITypeSymbol type) =>
        _holding.TryGetValue(type = type.OriginalDefinition, out var known)
            ? known
            : _holding[type] = [
                .. type.SelfAndBases()
                    .Where(part => !IsSystem(part))
                    .SelectMany(part => part.GetMembers().OfType<IFieldSymbol>())
                    .Where(field => !field.IsStatic)
                    .Select(field => field.StorageDefinition())
                    .Where(field => inferred.HoldingFields.Contains(field) || context.OwnershipOf(field) is not null),
            ];
}
