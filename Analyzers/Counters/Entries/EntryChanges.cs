using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Counters.Members;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Counters.Entries;

/// <summary>A change to a part of a borrowed entry.</summary>
/// <param name="Code">The change, or the call that leads to it.</param>
/// <param name="Part">The field or property that is assigned, or whose collection changes.</param>
/// <param name="OnlyGrows">It takes nothing out of the entry.</param>
/// <param name="AddsCachedBytes">It surely changes a borrowed entry, and stores a buffer of such an entry.</param>
internal sealed record EntryChange(SyntaxNode Code, ISymbol Part, bool OnlyGrows, bool AddsCachedBytes);

/// <summary>Finds where a member changes the entries that it borrows. It follows locals and the calls that get an entry, without paths.</summary>
/// <param name="isLender">Whether a member lends the entries.</param>
/// <param name="context">Binds the code.</param>
internal sealed class EntryChanges(Func<ISymbol?, bool> isLender, LoweringContext context)
{
    /// <summary>The call by which the search has entered each method that it is in.</summary>
    private readonly Dictionary<ISymbol, IInvocationOperation> _calls = new(SymbolEqualityComparer.Default);

    private readonly HashSet<SyntaxNode> _entered = [];

    public List<EntryChange> In(IMethodSymbol member) =>
        [.. MemberOperations.Of(member, context).SelectMany(ChangesBy)];

    private List<EntryChange> ChangesBy(IOperation step) =>
        step switch
        {
            IDeconstructionAssignmentOperation store =>
            [
                .. store
                    .Target.ChildOperations.Where(IsInObject)
                    .SelectMany(target => Change(step, target, added: null)),
            ],
            IAssignmentOperation store when IsInObject(store.Target) => Change(
                step,
                store.Target,
                added: store is ICoalesceAssignmentOperation ? [store.Value] : null
            ),
            IIncrementOrDecrementOperation store when IsInObject(store.Target) => Change(
                step,
                store.Target,
                added: null
            ),
            IInvocationOperation { Instance: { } list } call when OnlyAdds(call) => Change(
                step,
                list,
                added: call.Arguments
            ),
            IInvocationOperation { Instance: { } list } call when MayResize(call) => Change(step, list, added: null),
            IInvocationOperation call
                when !isLender(call.TargetMethod) && context.Project.HasSource(call.TargetMethod) => InCallee(call),
            _ => [],
        };

    /// <summary>A struct is a copy of the entry, and a number in a buffer has the size of the one that it replaces.</summary>
    private static bool IsInObject(IOperation target) =>
        target switch
        {
            IArrayElementReferenceOperation or IPropertyReferenceOperation { Property.IsIndexer: true } => target
                .Type
                ?.IsUnmanagedType == false,
            _ => MemberOperations.MemberOf(target)?.ContainingType.IsReferenceType == true,
        };

    private static bool OnlyAdds(IInvocationOperation call) =>
        MemberOperations.OperationOf(call)?.Effect is CollectionEffect.Insert or CollectionEffect.GetOrInsert
        && CountingTypes.IsCollection(call.TargetMethod.ContainingType);

    private static bool MayResize(IInvocationOperation call) =>
        MemberOperations.OperationOf(call)
            is { Effect: CollectionEffect.Remove }
                or { MayChange: true, IsPresumed: false }
        || MemberOperations.HasTag(call, ModelTag.Writes)
        || MemberOperations.HasTag(call, ModelTag.Resizes);

    private List<EntryChange> InCallee(IInvocationOperation call)
    {
        var method = call.TargetMethod.Definition();
        var getsEntry = call.ChildOperations.Any(given => Origins(given).Exists(IsLoan));
        if (!getsEntry || _calls.ContainsKey(method) || !_entered.Add(call.Syntax))
            return [];
        _calls[method] = call;
        var changes = In(method);
        _calls.Remove(method);
        return changes.ConvertAll(change =>
            change with
            {
                Code = call.Syntax,
                AddsCachedBytes = change.AddsCachedBytes && !call.IsVirtual,
            }
        );
    }

    /// <param name="step">The change.</param>
    /// <param name="target">What it changes.</param>
    /// <param name="added">What it stores. Null if it may take something out.</param>
    private List<EntryChange> Change(IOperation step, IOperation target, IEnumerable<IOperation>? added)
    {
        var part = Graphs
            .Closure([target], SourcesOf)
            .Select(MemberOperations.MemberOf)
            .FirstOrDefault(member => member?.IsLibrary() == false);
        if (part is null || !Origins(target).Exists(IsLoan))
            return [];
        var addsCachedBytes = IsSurelyLent(target) && Graphs.Closure(added ?? [], PartsOf).Exists(IsCachedBuffer);
        return [new(step.Syntax, part, OnlyGrows: added is not null, addsCachedBytes)];

        bool IsCachedBuffer(IOperation value) =>
            BufferTypes.HasSizeAsLength(value.Type)
            && value.Type!.SpecialType != SpecialType.System_String
            && IsSurelyLent(value);
    }

    private bool IsLoan(IOperation value) => isLender(MemberOperations.MemberOf(value));

    /// <summary>A call or a getter on the way may give a copy.</summary>
    private bool IsSurelyLent(IOperation value) =>
        Origins(value) is [_, ..] origins
        && origins.TrueForAll(IsLoan)
        && Graphs.Closure([value], SourcesOf).TrueForAll(step => IsLoan(step) || !MayCopy(step));

    private static bool MayCopy(IOperation step) =>
        step switch
        {
            IInvocationOperation call => call.TargetMethod.Name != nameof(Task.ConfigureAwait),
            IPropertyReferenceOperation { Property: var property } => !property.IsLibrary() && !property.IsAutomatic(),
            _ => false,
        };

    private List<IOperation> Origins(IOperation value) =>
        Graphs.Closure([value], SourcesOf).FindAll(step => !SourcesOf(step).Any());

    /// <summary>The values that this one is, or is read from.</summary>
    private IEnumerable<IOperation> SourcesOf(IOperation value) =>
        value switch
        {
            _ when IsLoan(value) => [],
            ILocalReferenceOperation local => MemberOperations.ValuesOf(local),
            IParameterReferenceOperation use when _calls.TryGetValue(use.Parameter.ContainingSymbol, out var call) =>
                call.Arguments.Where(argument => argument.Parameter?.Ordinal == use.Parameter.Ordinal),
            IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance } =>
                ReceiversAround(value),
            IParameterReferenceOperation when MemberOperations.MemberOf(value) is not null => ReceiversAround(value),
            IConditionalAccessInstanceOperation use => [MemberOperations.ReceiverOf(use)],
            IConditionalAccessOperation access => [access.WhenNotNull],
            IMemberReferenceOperation { Instance: { } holder } => [holder],
            IInvocationOperation { Instance: { } holder } call when call.TargetMethod.IsLibrary() => [holder],
            IConditionalOperation => value.ChildOperations.Skip(1),
            ICoalesceOperation => value.ChildOperations,
            IConversionOperation { OperatorMethod: { } own } when !own.IsLibrary() => [],
            IArgumentOperation
            or IConversionOperation
            or IAwaitOperation
            or IArrayElementReferenceOperation
            or ICoalesceAssignmentOperation => [value.ChildOperations.First()],
            _ => [],
        };

    private IEnumerable<IOperation> ReceiversAround(IOperation use) =>
        _calls
            .Where(entered => context.Callees.DeclarationOf((IMethodSymbol)entered.Key)?.Contains(use.Syntax) == true)
            .Select(entered => entered.Value.Instance)
            .OfType<IOperation>();

    /// <summary>The values that a new object is made of.</summary>
    private IEnumerable<IOperation> PartsOf(IOperation value) =>
        value switch
        {
            ILocalReferenceOperation or IParameterReferenceOperation or IArgumentOperation or IConversionOperation =>
                SourcesOf(value),
            IObjectCreationOperation
            or IObjectOrCollectionInitializerOperation
            or ITupleOperation
            or ICollectionExpressionOperation => value.ChildOperations,
            ISimpleAssignmentOperation store => [store.Value],
            _ => [],
        };
}
