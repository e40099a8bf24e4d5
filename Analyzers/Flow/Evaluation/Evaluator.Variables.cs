using System;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Reads and writes of locals, fields, properties and elements.</summary>
internal sealed partial class Evaluator
{
    private Value ReadField(IFieldReferenceOperation operation)
    {
        var instance = operation.Instance is null ? null : Evaluate(operation.Instance);
        Use(instance, operation);
        NoteThere(operation.Instance, instance);
        return ReadField(instance, operation);
    }

    private Value ReadField(Value? instance, IFieldReferenceOperation operation)
    {
        if (instance is not null && TupleElement(instance, operation.Field) is { } element)
            return element;
        if (S.Object<CopyObject>(instance) is { Whole: 0 } && S.Get(Variable.Of(instance, operation.Field)) is null && ReadSize(instance, operation.Field, operation) is { } size)
            return size;
        if (AskWrapper(instance, operation) is { } hasCopy)
            return hasCopy;
        if (IsUnwrapped(instance, operation.Instance, operation.Field.Type))
            return instance!;
        if (ViewOfEntries(instance, operation.Field, operation.Field.Type, operation) is { } entries)
            return entries;
        if (IsSlot(instance, operation.Field))
            return ElementAt(instance!, Value.Zero, operation);
        var held = ReadMember(instance, Storing(operation.Field), operation.Field.Type, operation);
        return operation.Field.RefKind == RefKind.None ? held : Dereferenced(held, operation);
    }

    /// <summary>The <c>Value</c> of a <c>StrongBox</c>, <c>ThreadLocal</c> or <c>AsyncLocal</c>: the one element that it has.</summary>
    private bool IsSlot(Value? instance, ISymbol member) =>
        member is { Name: "Value", ContainingType: { } type } && IsSystem(type) && S.Object<ContainerObject>(instance) is not null;

    // A list that is walked node by node would make a new name, and facts of it, each round.
    private const int MaximumPath = 3;

    /// <summary>A member whose value stays until it is written: what was stored in it, or a term that stands for it.</summary>
    private Value ReadMember(Value? instance, ISymbol member, ITypeSymbol type, IOperation at)
    {
        var contract = Contracts.For(member);
        if (contract.Bytes is { } bytes && (instance is not null))
            return BytesOf(instance, bytes, member, at);
        if (IsVolatile(member) && contract.Owns is null && !Context.Shapes.Of(type).HasCopies && !IsAsBefore(instance, member))
            return ReadFilledFlag(instance, member, at) ?? ReadSettling(instance, member, at) ?? Unknown(at);
        if (member is { IsStatic: true, Name: "Empty" } && IsImmutable(member.ContainingType) && IsSystem(member.ContainingType))
            return MakeContainer(at.Syntax, Array.Empty<Value>());
        if (member is { IsStatic: true, Name: "Empty", ContainingType.SpecialType: SpecialType.System_String })
            return Assumptions.EmptyText;
        if (member is { IsStatic: true, Name: "Zero" } && IsNumeric(type) && type.SpecialType == SpecialType.None)
            return Value.Zero;
        if (IsNamedDefault(member, type))
            return DefaultOf(type, at);
        if (type.SpecialType == SpecialType.System_Boolean && FixedFlag(member) is { } isFixed)
            return isFixed;
        var variable = Variable.Of(instance, member);
        if ((S.Get(variable) ?? ReadFilledFlag(instance, member, at) ?? ReadFixedDelegate(instance, member, at) ?? JoinWorker(instance, member, type, at)) is { } stored)
            return stored;
        Value value;
        if (contract.Owns is { } owns)
        {
            value = OwnedContent(instance, member, type, owns, at);
            S.Set(variable, value);
            return value;
        }

        if (IsUnderConstruction(instance, member) && member is IFieldSymbol && !HasInitializer(member) && !Context.Shapes.Of(type).HasCopies && type.SpecialType == SpecialType.System_Boolean)
            return Value.False;
        if (AnyElement.Equals(instance))
            return new TermValue(TermKind.Member, member.OriginalDefinition, instance!);
        if (Context.Shapes.Of(type).HasCopies)
        {
            value = Borrow(type, member, SyntaxOf(member, Context.CancellationToken) ?? at.Syntax, at);
            S.Set(variable, value);
            return value;
        }

        if ((at.Parent is IArgumentOperation || at.Syntax is ExpressionSyntax { Used.Parent: ArgumentSyntax }) && TotalIn(instance, member, at) is { } total)
            return total;

        // What is asked about a count is asked about the array.
        if (CountedIn(member) is { } array)
            ReadMember(instance, array, array.HeldType(), at);
        return AsFound(instance, member) is { IsTooDeep: false, Path: <= MaximumPath } term ? term : Unknown(at);
    }

    private Value BytesOf(Value instance, MemoryPortion portion, ISymbol member, IOperation at)
    {
        if (portion == MemoryPortion.None)
            return Unknown(at);
        switch (instance)
        {
            case ReferenceValue reference when S.Object(reference.Id) is CopyObject { Range: { } range, Whole: not 0 } entry && S.Object(entry.Whole) is CopyObject whole:
                return range.IsWhole ? AmountValue.Of(whole.Id, portion, whole.Version) : AmountValue.Of(whole.Id, portion, whole.Version).AsPart(range);
            case ReferenceValue reference when S.Object(reference.Id) is CopyObject copy:
                return AmountValue.Of(copy.Id, portion, copy.Version);
            case ReferenceValue reference when S.Object(reference.Id) is ContainerObject container:
                return SumOf(container, value => BytesOf(value, portion, member, at));
            case TermValue { Kind: TermKind.Several or TermKind.Tuple } several:
                return several.Arguments.Select(a => BytesOf(a, portion, member, at)).OfType<AmountValue>()
                    .Aggregate(AmountValue.Empty, (sum, amount) => AmountValue.Plus(sum, amount));
            case TermValue { Kind: TermKind.Slice, Data: SliceKind.Whole } view:
                return BytesOf(view[0], portion, member, at);
            case TermValue { Kind: TermKind.Slice } slice:
                return BytesOf(slice[0], portion, member, at) is AmountValue amountOfSlice ? amountOfSlice.AsPart(RangeOf(slice)) : Unknown(at);
            case TermValue { Kind: TermKind.This } when OwnedByThis(at) is { } owned:
                return BytesOf(owned, portion, member, at);
            case ConstantValue { IsNull: true } when !member.IsStatic && member.ContainingType.IsReferenceType:
                // Nothing has no bytes to read: a null reference is no path.
                S.IsDead = true;
                return Value.Null;
            default:
                var term = new TermValue(TermKind.Member, member.OriginalDefinition, instance);
                return term.IsTooDeep ? Unknown(at) : term;
        }
    }

    /// <summary>Members that another thread, or time, changes.</summary>
    private static bool IsVolatile(ISymbol member) =>
        member is IFieldSymbol { IsVolatile: true } ||
        (member is IPropertySymbol { Name: "IsCancellationRequested" or "IsCompleted" or "IsCompletedSuccessfully" or "IsFaulted" or "IsCanceled" }) ||
        (member is IPropertySymbol { IsStatic: true, ContainingNamespace.Name: "System", Name: not ("MinValue" or "MaxValue" or "ProcessorCount" or "NewLine" or "MachineName" or "UserName" or "OSVersion" or "CommandLine" or "Is64BitProcess" or "Is64BitOperatingSystem") });

    private Value EvaluateAssignment(ISimpleAssignmentOperation assignment)
    {
        // The graph does not tell that an initializer takes a reference.
        var alias = !assignment.IsRef && assignment.Value.Syntax.Parent is not RefExpressionSyntax ? null : assignment.Target switch { ILocalReferenceOperation local => Variable.Of(local.Local), IFieldReferenceOperation field => PlaceOf(field), _ => null };
        if (alias is { } name && (assignment.Value is IInvocationOperation call ? EvaluatePlace(call) : AliasOf(assignment.Value, isEvaluated: false)) is { } place)
        {
            S.Set(name, place);
            return Dereferenced(place, assignment);
        }

        // The target's parts are evaluated before the value, as the language does.
        PrepareTarget(assignment.Target);
        var value = Evaluate(assignment.Value);
        if (!assignment.IsRef)
            value = AsStored(value, assignment.Value, assignment);
        if (value.Equals(Value.Zero) && CounterIn(assignment.Target) is { } counter)
            Restart(S.Get(counter));
        Assign(assignment.Target, value, assignment);
        NoteSet(assignment, value);
        NoteCountedAnew(assignment);
        ExchangeContents(assignment);
        return value;
    }

    /// <summary>Where a counter may stand whose place takes no evaluation of its own.</summary>
    private Variable? CounterIn(IOperation target) => target switch
    {
        IFieldReferenceOperation { Instance: not (null or IInstanceReferenceOperation) } => null,
        _ => PlaceOf(target),
    };

    private void PrepareTarget(IOperation target)
    {
        switch (target)
        {
            case IFieldReferenceOperation { Instance: { } instance }:
                Use(Evaluate(instance), target);
                break;
            case IPropertyReferenceOperation { Instance: { } instance }:
                Use(Evaluate(instance), target);
                break;
        }
    }

    /// <summary>What a <c>ref</c> to the operation stands for.</summary>
    private TermValue? AliasOf(IOperation operation, bool isEvaluated = true)
    {
        while (operation is IConversionOperation { OperatorMethod: null } conversion)
            operation = conversion.Operand;
        if (HeldPlace(operation) is { } alias)
            return alias;
        if (operation is IArrayElementReferenceOperation { Indices: [var index] } element && (!isEvaluated || IsPlain(element.ArrayReference) && IsPlain(index)))
            return new TermValue(TermKind.ElementPlace, null, Evaluate(element.ArrayReference), Evaluate(index));
        if (operation is IPropertyReferenceOperation { Property.ReturnsByRef: true } property)
            return !isEvaluated ? PlaceBehind(property) : IsPlain(property.Instance) && property.Arguments.All(argument => IsPlain(argument.Value)) ? PlaceOnceMore(property) : null;
        if (!isEvaluated && operation is IInvocationOperation { TargetMethod.ReturnsByRef: true } call)
            return EvaluatePlace(call) as TermValue is { Kind: TermKind.Place or TermKind.ElementPlace } returned ? returned : null;
        return PlaceOf(operation) is { } place ? new TermValue(TermKind.Place, place) : null;

        // Evaluating it once more changes nothing.
        static bool IsPlain(IOperation? part) => part is IBinaryOperation { OperatorMethod: null } computed ? IsPlain(computed.LeftOperand) && IsPlain(computed.RightOperand) :
            part is null or IPropertyReferenceOperation { Property.Name: "Length", Instance: IFieldReferenceOperation { Instance: IInstanceReferenceOperation } } or IInstanceReferenceOperation or ILocalReferenceOperation or IParameterReferenceOperation or IFlowCaptureReferenceOperation or ILiteralOperation or
                { Stored.Instance: null or IInstanceReferenceOperation };
    }

    /// <summary>A call that returns a <c>ref</c>.</summary>
    private Value EvaluatePlace(IInvocationOperation call) =>
        call.TargetMethod is { Name: "GetValueRefOrAddDefault" or "GetValueRefOrNullRef", ContainingType.Name: "CollectionsMarshal" } ? SlotOf(call) : EvaluateInvocation(call);

    /// <summary>A reference into a dictionary; null stands where the key was absent.</summary>
    private TermValue SlotOf(IInvocationOperation call)
    {
        var held = EvaluateEach(call.Arguments.Where(a => a.Parameter?.RefKind != RefKind.Out).Select(a => a.Value).ToImmutableArray());
        var output = call.Arguments.FirstOrDefault(a => a.Parameter?.RefKind == RefKind.Out)?.Value;
        if (output is not null && S.Object<ContainerObject>(held[0]) is { } filled && KnownAt(filled, held[1]) is not null)
        {
            Assign(output, Value.True, call);
        }
        else if (S.Object<ContainerObject>(held[0]) is { } container && KnownAt(container, held[1]) is null && call.Arguments.FirstOrDefault()?.Value.Type is INamedTypeSymbol { TypeArguments: [_, var type] })
        {
            var exists = container.IsEmpty != true && _choices.Either();
            var value = exists ? SomeItem(container, held[1], call) ?? Borrow(type, null, call.Syntax, call) : Value.Null;
            if (S.Object(container.Id) is ContainerObject now)
            {
                if (exists)
                    now = now with { Items = now.Items.Where(i => !i.Equals(value)).ToImmutableArray(), Keyed = now.Keyed.Where(k => !k.Item.Equals(value)).ToImmutableArray() };
                S.Put(WithKeyed(Changed(now), held[1], value));
            }

            if (output is not null)
                Assign(output, Value.Boolean(exists), call);
        }

        return new TermValue(TermKind.ElementPlace, null, held[0], held[1]);
    }

    /// <summary>The value behind a <c>ref</c>; any other value itself.</summary>
    private Value Dereferenced(Value value, IOperation at) => value switch
    {
        TermValue { Kind: TermKind.Place, Data: Variable { Member: IFieldSymbol field } target } => ReadMember(target.Instance, field, field.Type, at),
        TermValue { Kind: TermKind.Place, Data: Variable target } => S.Get(target) ?? Unknown(at),
        TermValue { Kind: TermKind.ElementPlace } element => ReadElement(element[0], new[] { element[1] }, at),
        _ => value,
    };

    private Variable? PlaceOf(IOperation operation) => operation switch
    {
        ILocalReferenceOperation local => S.Get(Variable.Of(local.Local)) is TermValue { Kind: TermKind.Place, Data: Variable target } ? target : Variable.Of(local.Local),
        IParameterReferenceOperation parameter when FieldFor(parameter) is { } kept => Variable.Of(ThisValue(), kept),
        IParameterReferenceOperation parameter => S.Get(Variable.Of(parameter.Parameter)) is TermValue { Kind: TermKind.Place, Data: Variable target } ? target : Variable.Of(parameter.Parameter),
        IFieldReferenceOperation field => Variable.Of(field.Instance is null ? null : Evaluate(field.Instance), Storing(field.Field)),
        IFlowCaptureReferenceOperation capture when Context.Graphs.CapturedBy(Frame.Graph, capture.Id) is { } captured => PlaceOf(captured),
        IDeclarationExpressionOperation declaration => PlaceOf(declaration.Expression),
        IConversionOperation conversion => PlaceOf(conversion.Operand),
        _ => null,
    };

    /// <summary>Stores a value in whatever the operation denotes.</summary>
    private void Assign(IOperation target, Value value, IOperation at)
    {
        if (S.IsDead)
            return;
        if (target is IMemberReferenceOperation { Instance: { } owner } && RunsCode(owner))
        {
            // Nothing else leads to it while that code runs.
            var before = _held;
            Hold(value);
            AssignTo(target, value, at);
            Drop(before);
            return;
        }

        AssignTo(target, value, at);
    }

    private void AssignTo(IOperation target, Value value, IOperation at)
    {
        switch (target)
        {
            case ILocalReferenceOperation local:
                Name(value, local.Local);
                SetVariable(Variable.Of(local.Local), value, at);
                break;
            case IParameterReferenceOperation parameter when FieldFor(parameter) is { } kept:
                AssignMember(ThisValue(), kept, kept.Type, value, at);
                break;
            case IParameterReferenceOperation parameter:
                Name(value, parameter.Parameter);
                SetVariable(Captured(parameter.Parameter) ?? Variable.Of(parameter.Parameter), value, at);
                break;
            case IDeclarationExpressionOperation declaration:
                Assign(declaration.Expression, value, at);
                break;
            case IFieldReferenceOperation { Field.RefKind: not RefKind.None } reference when PlaceOf(reference) is { } slot && SetPlace(S.Get(slot), value, at):
                break;
            case IFieldReferenceOperation field:
                if (!AssignPart(field.Instance, field.Field, value, at))
                {
                    var instance = field.Instance is null ? null : FirstWritten(field.Instance, ref value) ?? Evaluate(field.Instance);
                    AssignMember(instance, Storing(field.Field), field.Field.Type, value, at);
                }

                break;
            case IPropertyReferenceOperation { Property.ReturnsByRef: true } property when HasBody(property.Property.GetMethod!) && SetBehind(property, value, at):
                break;
            case IInstanceReferenceOperation { Type: INamedTypeSymbol { TypeKind: TypeKind.Struct } type }:
                ReplaceItself(type, value, at);
                break;
            case IPropertyReferenceOperation { Arguments.Length: 0 } property:
                if (!AssignPart(property.Instance, property.Property, value, at))
                    AssignProperty(property, value, at);
                break;
            case IPropertyReferenceOperation indexer:
                if (!StoreByContract(indexer, value, at))
                    AssignIndexed(indexer, value, at);
                break;
            case IArrayElementReferenceOperation slot when FlagBeside(slot) is { } flag:
                SetFlag(flag, value);
                break;
            case IArrayElementReferenceOperation element:
                WriteSlot(element.ArrayReference, element.Indices, value, at);
                break;
            case IImplicitIndexerReferenceOperation element when Contracts.For(element.IndexerSymbol).Owns is { } owns:
                Evaluate(element.Instance);
                Move(value, owns.Portion, at.Syntax.GetLocation());
                break;
            case IImplicitIndexerReferenceOperation element:
                WriteSlot(element.Instance, new[] { element.Argument }, value, at);
                break;
            case IInlineArrayAccessOperation element:
                WriteSlot(element.Instance, new[] { element.Argument }, value, at);
                break;
            case IFlowCaptureReferenceOperation capture when S.Get(Variable.Of(Frame, capture.Id)) is TermValue { Kind: TermKind.Place or TermKind.ElementPlace }:
                SetVariable(Variable.Of(Frame, capture.Id), value, at);
                break;
            case IFlowCaptureReferenceOperation capture when Context.Graphs.CapturedBy(Frame.Graph, capture.Id) is { } captured:
                Assign(captured, value, at);
                break;
            case ITupleOperation tuple when value is TermValue { Kind: TermKind.Tuple } parts && parts.Arguments.Length >= tuple.Elements.Length:
                AssignEach(tuple, parts, at);
                break;
            case ITupleOperation tuple:
                foreach (var element in tuple.Elements)
                    Assign(element, element.Type is null ? Unknown(element) : Borrow(element.Type, null, element.Syntax, element), at);
                break;
            case IConversionOperation conversion:
                Assign(conversion.Operand, value, at);
                break;
            case IInvocationOperation { TargetMethod.ReturnsByRef: true } call:
                var mark = _held;
                var held = InOrder(new[] { () => value, () => EvaluatePlace(call) });
                Drop(mark);
                SetPlace(held[1], held[0], at);
                break;
            case { Kind: OperationKind.None }:
                // What a pointer leads to.
                EvaluateChildren(target);
                break;
        }
    }

    private void SetVariable(Variable variable, Value value, IOperation at)
    {
        if (!SetPlace(S.Get(variable), value, at))
            S.Set(variable, value);
        if (!_hasStarted || variable.Owner is not ILocalSymbol local)
            return;
        S.Remove(new Variable(StillRunning, local));
        WriteShared(local, at);
    }

    /// <summary>Stores where a <c>ref</c> leads to; false where the value is none.</summary>
    private bool SetPlace(Value? place, Value value, IOperation at)
    {
        switch (place)
        {
            case TermValue { Kind: TermKind.ElementPlace } element:
                WriteElement(element[0], new[] { element[1] }, value, at);
                return true;
            case TermValue { Kind: TermKind.Place, Data: Variable { Member: ISymbol member } field }:
                AssignMember(field.Instance, member, at.Type ?? Context.Compilation.ObjectType, value, at);
                return true;
            case TermValue { Kind: TermKind.Place, Data: Variable target }:
                S.Set(target, value);
                return true;
            default:
                return false;
        }
    }

    /// <summary>The counter that arrays were filled up to begins anew.</summary>
    private void Restart(Value? count)
    {
        foreach (var array in S.Objects.Values.OfType<ContainerObject>().Where(c => c.Filled is { } filled && filled.Equals(count) && !filled.Equals(Value.Zero)).ToArray())
            S.Put(array.Restarted());
    }

    /// <summary>The first local that holds a copy gives it its name in messages.</summary>
    private void Name(Value value, ISymbol local)
    {
        foreach (var copy in CopiesIn(value))
            copy.Site.Name ??= local;
    }

    private void AssignMember(Value? instance, ISymbol member, ITypeSymbol type, Value value, IOperation at)
    {
        if (IsSlot(instance, member))
        {
            WriteElement(instance!, new Value[] { Value.Zero }, value, at);
            return;
        }

        var variable = Variable.Of(instance, member);
        if (Contracts.For(member).Owns is not { } owns)
        {
            if (AssignHeld(instance, member, value, at) || (Value.This.Equals(instance) && Context.Graphs.IsStatistic(member)))
                return;
            LinkToOwned(instance, member, value, at);
            if (IsClosure(value) && !IsPrivate(member))
                GiveAway(value);
            if (IsFedByOthers(type))
                ForgetFilled(value);
            Recount(instance, member, value, at);
            LeaveToCallers(instance, value);
            ForgetAskedOf(instance, member, value);
            ForgetPerhapsWritten(variable, value);
            S.Set(variable, value);
            MakeUnowned(member, value, at);
            return;
        }

        var old = HasNoTail(instance, member) ? Value.Null : HeldBefore(instance, member, at) ?? OwnedContent(instance, member, type, owns, at);
        S.Set(variable, value);
        if (S.Object<ContainerObject>(value) is { IsExact: false, Owner: null } array && FillCountOf(instance, member) is { } count)
            S.Put(array with { Filled = count });
        Exchange(old, value, new OwnedPlace(member, owns.Portion), at);
    }

    /// <summary>What an owned field held is owed here again, and what it holds now is its owner's duty.</summary>
    private void Exchange(Value old, Value value, OwnedPlace place, IOperation at)
    {
        if (!old.Equals(value))
            Unown(old, at);
        else if (place.Equals(S.Object<ContainerObject>(value)?.Owner))
            return;
        Move(ChainFrom(value, place) ?? value, place.Portion, at.Syntax.GetLocation(), place: place);
        if (S.Object<ContainerObject>(value) is { } container)
            S.Put(container with { Owner = place });
        if (!old.Equals(value))
            CollectNow(at);
    }

    /// <summary>Judges at once what the operation made unreachable, so that it is shown there.</summary>
    private void CollectNow(IOperation at)
    {
        if (S.IsDead)
            return;
        Collect(S, at.Syntax.GetLocation(), null);
    }

    private Value EvaluateCapture(IFlowCaptureOperation capture)
    {
        if (capture.Value is IArrayElementReferenceOperation or IPropertyReferenceOperation { Arguments.IsEmpty: false } && Context.Graphs.IsOnlyWritten(Frame.Graph, capture.Id))
            return Unknown(capture);
        var value = Evaluate(capture.Value);
        if (capture.Value.Syntax.Parent is ConditionalExpressionSyntax { Parent: ReturnStatementSyntax or ArrowExpressionClauseSyntax } or SwitchExpressionArmSyntax && !S.IsDead)
            NoteReturned(capture.Value, value);
        NoteChosen(capture.Value, value);
        if (IsOperandOfWith(capture.Value))
        {
            // What the expression changes is another struct.
            S.Set(Variable.Of(Frame, capture.Id), value = AsStored(value, capture.Value, capture));
            return value;
        }

        // `slot ??= …` by a `ref` local, which nobody reads after that.
        var isPlace = Context.Graphs.IsCapturedByReference(Frame.Graph, capture.Id) || (HeldPlace(capture.Value) is not null && Context.Graphs.IsWritten(Frame.Graph, capture.Id));
        var held = isPlace && AliasOf(capture.Value) is { } alias ? alias : value;
        S.Set(Variable.Of(Frame, capture.Id), held);
        return value;
    }
}
