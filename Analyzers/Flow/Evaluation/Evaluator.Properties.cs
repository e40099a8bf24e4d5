using System.Collections.Immutable;
using System.Linq;
using System.Threading.Tasks;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Properties and indexers: by contract, by the body of an accessor, or as a place of their own.</summary>
internal sealed partial class Evaluator
{
    private Value ReadProperty(IPropertyReferenceOperation operation)
    {
        var property = operation.Property;
        var values = EvaluateEach(new[] { operation.Instance }.Concat(operation.Arguments.Select(a => a.Value))!);
        var instance = operation.Instance is null ? null : values[0];
        var arguments = operation.Arguments.Select((a, i) => (Argument: a, Value: values[i + 1])).ToArray();
        var contract = Contracts.For(property);
        if (property.GetMethod is { } marked && (ActsBy(Contracts.For(marked)) || contract.Parameters.Any(parameter => parameter.Owns is not null || parameter.Shares)))
            return CallByContract(marked, operation, instance, [.. arguments.Select(a => new Passed(a.Argument.Parameter?.Ordinal ?? 0, a.Value, a.Argument))], property.Type);
        if (contract.Tracks is { } tracks)
        {
            foreach (var (argument, _) in arguments)
                WriteBack(argument);
            return Acquire(property.Type, tracks, operation, property, place: SequenceOf(operation));
        }

        if (instance is ConstantValue { IsNull: true } && operation.Instance is IParameterReferenceOperation { Type.IsReferenceType: true })
        {
            // A run that meets a null reference is no path.
            S.IsDead = true;
            return Value.Null;
        }

        NoteThere(operation.Instance, instance);
        if (ReadChanging(instance, property, operation) is { } current)
            return current;
        if (ReadKnownProperty(operation, instance) is { } known)
            return known;
        if (contract.SharesReceiver && instance is not null)
            return instance;
        Use(instance, operation);
        if (instance is not null && TupleElement(instance, property) is { } element && !(contract.Bytes is not null && element is UnknownValue && CopiesIn(instance).Count > 0))
            return element;
        if (IsUnwrapped(instance, operation.Instance, property.Type))
            return instance!;
        if (ReadThrough(property, instance, operation, arguments.Select(a => a.Value).ToImmutableArray()) is { } got)
            return property.ReturnsByRef ? Dereferenced(got, operation) : got;
        if (property.IsIndexer || arguments.Length > 0)
            return ReadElement(instance ?? Value.Null, arguments.Select(a => a.Value).ToArray(), operation);
        return ReadMember(instance, OwnPropertyOf(instance, property), property.Type, operation);
    }

    /// <summary>A wrapper stands for the copy that it was made of: what it gives out of the copy's type is that copy.</summary>
    private bool IsUnwrapped(Value? instance, IOperation? wrapper, ITypeSymbol given) =>
        wrapper?.Type is { } type && S.Object<CopyObject>(instance) is { Whole: 0, Site.Type: var copied } && SymbolEqualityComparer.Default.Equals(given, copied) &&
        !copied.SelfAndBases().Contains(type, SymbolEqualityComparer.Default) && !type.SelfAndBases().Contains(copied, SymbolEqualityComparer.Default);

    /// <summary>Through the getter where its code is followed; null where the property is a place of its own.</summary>
    private Value? ReadThrough(IPropertySymbol property, Value? instance, IPropertyReferenceOperation operation, ImmutableArray<Value> arguments) =>
        IsReadThrough(property, instance)
            ? Inline(OwnPropertyOf(instance, property).GetMethod!, operation, instance, arguments, operation.Arguments) ?? Unknown(operation)
            : null;

    private bool IsReadThrough(IPropertySymbol property, Value? instance)
    {
        // What a record or a holder computes of its own parts, which are known here, is no secret.
        var isOfParts = (instance is TermValue { Kind: TermKind.Tuple } || S.Object<InstanceObject>(instance) is { IsHolder: true }) && property is { IsVirtual: false, IsOverride: false };
        return OwnPropertyOf(instance, property).GetMethod is { } getter && (isOfParts || IsFollowed(getter, instance)) && HasBody(getter);
    }

    /// <summary>Of a property that is overridden the one that the object has.</summary>
    private IPropertySymbol OwnPropertyOf(Value? instance, IPropertySymbol property) =>
        property.GetMethod is { } declared && OwnOf(instance, declared) is { AssociatedSymbol: IPropertySymbol own } ? own : property;

    /// <summary>The elements of a loop are made where it names what they come from.</summary>
    private static SyntaxNode? SequenceOf(IOperation current) =>
        current is { IsImplicit: true, Syntax.Parent: CommonForEachStatementSyntax loop } && current.Syntax != loop.Expression ? loop.Expression : null;

    /// <summary>The <c>field</c> of a property holds what the property holds.</summary>
    private static ISymbol Storing(IFieldSymbol field) => field.AssociatedSymbol is IPropertySymbol property ? property.PartialDefinitionPart ?? property : field;

    /// <summary>Code of its own, as opposed to <c>get;</c>; the other accessor of the property may have none.</summary>
    private static bool HasBody(IMethodSymbol accessor) =>
        (accessor.PartialImplementationPart ?? accessor).DeclaringSyntaxReferences is { IsEmpty: false } references &&
        references.All(r => r.GetSyntax() is not (AccessorDeclarationSyntax { Body: null, ExpressionBody: null } or ParameterSyntax));

    private bool StoreByContract(IPropertyReferenceOperation indexer, Value value, IOperation at)
    {
        if (Contracts.For(indexer.Property).Owns is not { } owns)
            return ActsBy(Contracts.For(indexer.Property.SetMethod)) && EvaluateEach(indexer.Arguments.Select(argument => argument.Value).Prepend(indexer.Instance!)) is var parts &&
                   SetByContract(indexer.Property, parts[0], value, at, [.. indexer.Arguments.Select((index, i) => new Passed(index.Parameter?.Ordinal ?? 0, parts[i + 1], index))]);
        if (indexer.Property.SetMethod is { } setter && IsOwnSetter(setter) && HasBody(setter))
            return false;
        Evaluate(indexer.Instance);
        Move(value, owns.Portion, at.Syntax.GetLocation());
        return true;
    }

    private void AssignIndexed(IPropertyReferenceOperation indexer, Value value, IOperation at)
    {
        var (instance, keys) = EvaluateSlot(indexer.Instance, indexer.Arguments.Select(a => a.Value), ref value);
        if (indexer.Property.SetMethod is { } setter && (IsInlined(setter) || IsOwnSetter(setter)) && HasBody(setter))
        {
            Inline(setter, indexer, instance, keys.Append(value).ToImmutableArray(), indexer.Arguments);
        }
        else
        {
            if (keys is [var key])
                CountKey(instance, key, indexer, at);
            WriteElement(instance, keys, value, at);
        }
    }

    /// <summary>Calls a setter that is marked, or whose value is; false of any other.</summary>
    private bool SetByContract(IPropertySymbol property, Value? instance, Value value, IOperation at, params Passed[] indexes)
    {
        if (property.SetMethod is not { } setter || !ActsBy(Contracts.For(setter)))
            return false;
        CallByContract(setter, at, instance, [.. indexes, new Passed(setter.Parameters.Length - 1, value, at is IAssignmentOperation { Value: var passed } ? passed : at)], setter.ReturnType);
        return true;
    }

    /// <summary>An accessor does something to its object, or to what it is passed, as a method would.</summary>
    private static bool ActsBy(MemberContract accessor) =>
        accessor.ChangesReceiver || (accessor.Bytes is null && Discharges(accessor));

    private void AssignProperty(IPropertyReferenceOperation operation, Value value, IOperation at)
    {
        var property = operation.Property;
        var instance = operation.Instance is null ? null : Evaluate(operation.Instance);
        if (property.Name == "Value" && WriteNode(instance, value, at))
            return;
        var contract = Contracts.For(property);
        if (property.SetMethod is { } setter && (contract.Owns is null ? IsInlined(setter) : IsOwnSetter(setter) || MayDischargeAgain(setter, instance) || (setter.DeclaredAccessibility == Accessibility.Private && Value.This.Equals(instance))) && HasBody(setter))
        {
            Inline(setter, operation, instance, ImmutableArray.Create(value), ImmutableArray<IArgumentOperation>.Empty);
            return;
        }

        if (contract.Owns is null && SetByContract(property, instance, value, at))
            return;
        if (contract.Owns is null && AnyCallMayFail && MayRefuse(property))
            MayThrow(at);

        ForgetSetBy(property, instance, at);
        if (contract.Owns is { } owns && !IsOwnField(property) && !IsStillStored(instance, property))
        {
            // The setter may discharge what the property held before, or leave that to whoever took it out.
            foreach (var old in CopiesIn(S.Get(Variable.Of(instance, property))))
            {
                if (old.IsOwned || (old.Release & ReleaseStates.Owned) != 0)
                    S.Put(old.LeftToOwner() with { IsImprecise = true });
            }

            Move(value, owns.Portion, at.Syntax.GetLocation(), place: new OwnedPlace(property, owns.Portion));
            if (instance is not null && S.Object<ContainerObject>(value) is { } container)
                S.Put(container with { Owner = new OwnedPlace(property, owns.Portion) });
            S.Set(Variable.Of(instance, property), value);
            return;
        }

        AssignMember(instance, property, property.Type, value, at);
    }

    /// <summary>A setter is a call like any other where it does more than store: that of a stream, or one whose source throws.</summary>
    private bool MayRefuse(IPropertySymbol property) =>
        property.ContainingType.SelfAndBases().Any(type => type is { Name: "Stream", ContainingNamespace.Name: "IO" }) ||
        (property.SetMethod is { } setter && HasBody(setter) && Context.Graphs.Of(setter, Context.CancellationToken) is { Throws: true });

    /// <summary>To its own type, to those that derive from it, and to all who know a private type, an auto-property is a field: everybody there knows that its setter does nothing else.</summary>
    private bool IsOwnField(IPropertySymbol property) =>
        IsOnlyStored(property) && (IsPrivate(property.ContainingType) || new[] { Frame.Root, Frame }.Any(code => code.Owner.ContainingType is { } type && IsOwn(property, type)));

    /// <summary>Where an owner is disposed through its own setter, what that discharges counts.</summary>
    private bool IsOwnSetter(IMethodSymbol setter) =>
        Frame.Root.OwnerType is { } owner && !setter.IsAbstract && !setter.IsVirtual && IsOwn(setter, owner);

    /// <summary>The object has discharged what its property holds, and now comes to its own setter, which may do so once more: <c>Current?.Dispose(); Current = null;</c></summary>
    private bool MayDischargeAgain(IMethodSymbol setter, Value? instance) =>
        Value.This.Equals(instance) && setter is { IsAbstract: false, IsVirtual: false } && Frame.Root.Owner.ContainingType is { } owner && IsOwn(setter, owner) &&
        S.Copies.Any(copy => copy is { Site: { Kind: SiteKind.OwnedField, Symbol: { } field } } && (copy.HasReport && copy.Site.Portion != MemoryPortion.None || (copy.Release & ReleaseStates.Released) != 0) &&
                             (SymbolEqualityComparer.Default.Equals(field, setter.AssociatedSymbol) || CalledMembers.NamesIn([setter], owner, Context.CancellationToken).Contains(field.Name)));

    /// <summary>Whether the copy itself was reported, not a number; null where that is not known.</summary>
    private static bool? IsReported(CopyObject copy) => (copy.Dangling, copy.NonDangling) switch
    {
        (PortionStates.Reported, PortionStates.Reported) => true,
        (PortionStates.Pending or PortionStates.ReportedAsNumber, PortionStates.Pending or PortionStates.ReportedAsNumber) => false,
        _ => null,
    };

    /// <summary>Properties whose meaning the BCL, or convention, fixes: sizes, results, views of collections.</summary>
    private Value? ReadKnownProperty(IPropertyReferenceOperation operation, Value? instance)
    {
        if (instance is null || operation.Property.IsIndexer)
            return null;
        var property = operation.Property;
        switch (property.Name)
        {
            case var _ when ReadSize(instance, property, operation) is { } told:
                return told;
            case "Length" when instance is ConstantValue { Content: string text }:
                return new ConstantValue((long)text.Length);
            case "IsEmpty" when Assumptions.IsPlain(instance) && IsSystem(property.ContainingType) && property.ContainingType.GetMembers("Length").OfType<IPropertySymbol>().FirstOrDefault() is { } length:
                return Equality(ReadMember(instance, length, length.Type, operation), Value.Zero);
            case "IsReported" when S.Object<CopyObject>(instance) is { IsBorrowed: false, IsMany: false, IsImprecise: false } asked && IsReported(asked) is { } isReported:
                return Value.Boolean(isReported);
            case "Target" when instance is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol { MethodKind: MethodKind.Ordinary }, Arguments: [ReferenceValue bound] }:
                return bound;
            case "IsDefault" when IsSystem(property.ContainingType) && S.Object<ContainerObject>(instance) is not null && SizeOf(instance) is { } size:
                return And(Equality(size, Value.Zero), AsFound(instance, property));
            case var _ when AskWrapper(instance, operation) is { } hasCopy:
                return hasCopy;
            case "IsDefaultOrEmpty" when SizeOf(instance) is { } size:
                return Equality(size, Value.Zero);
            case "Current" when instance is TermValue { Kind: TermKind.Enumerator, Data: int id }:
                return (S.Object(id) as IterationObject)?.Current is { } current ? AsPair(current, property.Type) : null;
            case var part when instance is TermValue { Kind: TermKind.Node } node:
                return ReadNode(node, part, operation);
            case "First" or "Last" when S.Object<ContainerObject>(instance) is { Acquires: null } list && IsLinkedList(property.ContainingType):
                return EndNode(list, isLast: property.Name == "Last", operation);
            case "IsFaulted" or "IsCanceled" or "IsCompletedSuccessfully" or "Exception" or "Status" when ReadEnd(instance, operation) is { } end:
                return end;
            case var asked when instance is TermValue { Kind: TermKind.Task, Data: TaskStatus status } complete:
                return ReadCompleted(status, complete[0], asked);
            case "IsCompleted" or "IsCompletedSuccessfully" when instance is TermValue { Kind: TermKind.Task } running && ReadHasEnded(operation, running) is { } hasEnded:
                return hasEnded;
            case "IsAlive" when instance is TermValue { Kind: TermKind.Task } thread && ReadHasEnded(operation, thread) is { } isAlive:
                return isAlive;
            case "IsCompleted" when ReadCompletion(operation, instance) is { } isComplete:
                return isComplete;
            case "IsCompletedSuccessfully" or "IsCompleted" when instance is TermValue { Kind: TermKind.Task } pending && S.Object<ContainerObject>(pending[0]) is { IsMany: false } source &&
                                                               source.Owner?.Symbol is IFieldSymbol { Type.MetadataName: "TaskCompletionSource`1" }:
                // The source of the task holds its result, or nothing yet.
                if (source.IsEmpty != true && source.AllItems.Any() && _choices.Either())
                    return Value.True;
                Assumptions.BecomeEmpty(S, pending[0]);
                return Value.False;
            case "IsCompleted" when instance is TermValue { Kind: TermKind.Task } ended && HasEnded(ended):
                return Value.True;
            case "IsFaulted" or "IsCanceled" or "Exception" or "IsCompletedSuccessfully" or "Status" when instance is TermValue { Kind: TermKind.Task, Data: null } begun && IsSystem(property.ContainingType):
                return ReadOutcome(begun, property.Name, operation);
            case "Result" when instance is TermValue { Kind: TermKind.Task } task:
                return ResultOf(task, operation);
            case "Task" when S.Object<ContainerObject>(instance) is not null:
                return S.Get(FailureOf(instance, property.ContainingType)) ?? new TermValue(TermKind.Task, null, instance);
            case "HasValue" when property.ContainingType.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T:
                return Not(IsNull(instance));
            case "Value" when property.ContainingType.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T:
                return FlagOf(instance, property.Type);
            case "IsValueCreated" when S.Object<ContainerObject>(instance) is { } held:
                return held.IsExact ? Value.Boolean(held.Items.Any(i => i is not TermValue { Kind: TermKind.Closure })) : Not(Equality(SizeOf(instance)!, Value.Zero));
            case "Value" when S.Object<ContainerObject>(instance) is { } lazy && (property.ContainingType.MetadataName == "Lazy`1" || (lazy.Items is [var factory] && IsClosure(factory))):
                return ForceLazy(lazy, operation);
            case "Value" when S.Object<ContainerObject>(instance) is not null && IsSystem(property.ContainingType):
                return ElementAt(instance, Value.Zero, operation);
            case "Min" or "Max" when S.Object<ContainerObject>(instance) is { } sorted && IsSystem(property.ContainingType):
                return Extreme(sorted, operation);
            case "Keys" or "Values" when HoldsKeys(instance, property.ContainingType):
                return property.Name == "Keys" ? instance : Unknown(operation);
            case "Keys" when S.Object<ContainerObject>(instance) is not null && IsSystem(property.ContainingType):
                return new TermValue(TermKind.Slice, SliceKind.Keys, instance);
            // Who is handed the reading end of an owned channel takes out what is there.
            case "Reader" when S.Object<ContainerObject>(instance) is { Owner: not null } && Frame is { Caller: null, Method: { } giver } && !IsPrivate(giver) && operation.Syntax.Parent is ArrowExpressionClauseSyntax or ReturnStatementSyntax:
                return new TermValue(TermKind.Slice, SliceKind.Drain, instance);
            case "Values" when S.Object<ContainerObject>(instance) is { Acquires: null } changing && property.ContainingType.Name == "ConcurrentDictionary" && operation.Syntax.Parent is EqualsValueClauseSyntax:
                // It is a snapshot, which tells once it is kept.
                return MakeContainer(operation.Syntax, changing.AllItems, changing.IsExact);
            case "Values" or "Writer" or "Reader" or "Span" or "Memory" or "UnorderedItems" when S.Object<ContainerObject>(instance) is not null && IsSystem(property.ContainingType):
                return instance;
            case "Values" when instance is TermValue && IsSystem(property.ContainingType) && (EntriesIn(instance) is not null || S.Object<CopyObject>(Underlying(instance)) is not null):
                return instance;
            default:
                return ViewOfEntries(instance, property, property.Type, operation);
        }
    }
}
