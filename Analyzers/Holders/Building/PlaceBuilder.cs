using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Builds the reads and writes of variables, fields, properties and elements, also in patterns.</summary>
internal sealed class PlaceBuilder(MemberBuilder member, GraphWriter writer)
{
    private readonly UnionCases _unions = new(writer);

    public Node? Read(IOperation place) =>
        place switch
        {
            IMemberReferenceOperation reference => Read(reference, OwnerOf(reference)),
            IParameterReferenceOperation { Parameter: var kept } when IsField(kept) => writer.Load(
                writer.This,
                AccessSlot.Of(kept),
                kept.Type
            ),
            _ => _unions.Narrow(member.Read(Definitions.VariableOf(place)!, place), place),
        };

    /// <summary><c>values[index]</c> or <c>values[range]</c>. A range of an array or a string is a copy.</summary>
    public Node? ReadElement(IOperation access)
    {
        var values = member.Expressions.EvaluateAll(access.ChildOperations)[0];
        if (
            access is IImplicitIndexerReferenceOperation { IndexerSymbol: var indexer }
            && values?.Shape.Kind == ShapeKind.Object
        )
            return member
                .Calls.Implicit((indexer as IPropertySymbol)?.GetMethod ?? (IMethodSymbol)indexer, values)
                .Results[0];
        if (values?.Shape.IsBuffer != true || writer.Value(access.Type) is not { Shape.IsBuffer: true } range)
            return ElementOf(values, access.Type);
        var selector = writer.Member.Code.Resolve(access.ChildOperations.Last());
        writer.NoteLength(selector is IRangeOperation bounds ? bounds.RightOperand : selector);
        return writer.Link(
            values,
            range,
            range.Shape.IsView ? EdgeKind.View : EdgeKind.Copy,
            extent: member.Extents.OfRange(access.ChildOperations.First(), selector)
        );
    }

    public Node? ElementOf(Node? values, ITypeSymbol? type) => writer.Link(values, writer.Value(type));

    public Node? Assign(IAssignmentOperation assignment)
    {
        if (CounterAt(assignment.Target) is { } counter)
        {
            Change(counter, assignment);
            return null;
        }

        var (target, value) = (assignment.Target, member.Evaluate(assignment.Value));
        if (assignment is ICompoundAssignmentOperation { OperatorMethod: { IsStatic: false } inPlace })
            return ChangeInPlace(target, inPlace, value);
        if (assignment is ICompoundAssignmentOperation compound)
            value = member.Expressions.Combine(
                compound.OperatorKind,
                compound.OperatorMethod,
                member.Evaluate(target),
                value,
                compound
            );
        if (assignment is not ICoalesceAssignmentOperation)
            return Assign(target, value);

        // A field that keeps its value is not written again.
        var either = writer.LinkAll([member.Evaluate(target), value], writer.Value(target.Type));
        Assign(target, Definitions.VariableOf(target) is null ? value : either);
        return either;
    }

    public Node? Assign(IOperation target, Node? value)
    {
        switch (target)
        {
            case var _ when CounterAt(target) is { } counter:
                member.Calls.Count(counter, value, subtracts: false);
                break;
            case IDiscardOperation:
                member.Tasks.Drop(value);
                break;
            case IDeclarationExpressionOperation declaration:
                return Assign(declaration.Expression, value);

            case ITupleOperation tuple:
                foreach (
                    var (element, part) in tuple.Elements.Zip(
                        Deconstruct(value, tuple.Elements.Length, tuple),
                        ValueTuple.Create
                    )
                )
                    Assign(element, part);
                break;
            case IParameterReferenceOperation { Parameter: var kept } when IsField(kept):
                writer.Store(value, writer.This, kept);
                break;
            case IVariableDeclaratorOperation
            or IParameterReferenceOperation
            or ILocalReferenceOperation { Local.IsRef: false }:
                member.Variables.Define(target, value);
                if (
                    Definitions.VariableOf(target) is ILocalSymbol local
                    && writer.Member.Code.Definitions.ReadsOf(local) is []
                    && value?.ResultOf is (_, Port: 0)
                )
                    member.Tasks.Drop(value);
                break;
            case IMemberReferenceOperation reference when SlotOf(reference.Member) is { } slot:
                writer.Link(value ?? writer.Value(target.Type), OwnerOf(reference), EdgeKind.Write, slot);
                break;
            case IEventReferenceOperation { Event.AddMethod: { } add } reference:
                member.Calls.Implicit(add, OwnerOf(reference), value);
                break;
            case IPropertyReferenceOperation { Property.SetMethod: { } setter } reference:
                member.Calls.Access(setter, reference, OwnerOf(reference), value);
                break;
            case IArrayElementReferenceOperation
            or IImplicitIndexerReferenceOperation
            or IPropertyReferenceOperation { Property.IsIndexer: true }:
                StoreElement(value, member.Evaluate(target.ChildOperations.First()));
                break;
            default:
                // A ref local, or the result of a call that returns by reference, stands for the container that it points into.
                writer.Link(value, member.Evaluate(target), EdgeKind.Write);
                writer.LeaveUnchecked([value], OperationKinds.WhyUnchecked(target));
                break;
        }

        return value;
    }

    public void StoreElement(Node? value, Node? values)
    {
        if (values?.Shape.IsBuffer == true)
            ElementCopies.Add(writer, value, values);
        else
            writer.Link(value ?? writer.Untyped(), values, EdgeKind.Write);
    }

    /// <summary>Defines the variables of a pattern. The test itself has no node.</summary>
    public Node? Match(IPatternOperation pattern, Node? value)
    {
        member.Variables.Define(pattern, value);
        // A slice may have another type than its list.
        var narrowed =
            pattern is ISlicePatternOperation ? value : writer.Link(value, writer.Value(pattern.NarrowedType));
        var inner = pattern.ChildOperations.OfType<IPatternOperation>().ToList();
        var parts =
            pattern is IRecursivePatternOperation && inner.Count > 0
                ? Deconstruct(narrowed, inner.Count, pattern)
                : inner.Select(subpattern => PartFor(subpattern, narrowed));
        foreach (var (subpattern, part) in inner.Zip(parts, ValueTuple.Create))
            Match(subpattern, part);
        foreach (var property in pattern.ChildOperations.OfType<IPropertySubpatternOperation>())
            Match(
                property.Pattern,
                property.Member is IMemberReferenceOperation reference ? Read(reference, narrowed) : null
            );
        return null;
    }

    /// <summary>The counter that a place is, or that it refers to: <c>ref long total = ref _bytes;</c>.</summary>
    public ISymbol? CounterAt(IOperation place) =>
        place switch
        {
            IMemberReferenceOperation reference => writer.ContractOf(reference.Member).Counts ? reference.Member : null,
            ILocalReferenceOperation { Local: { IsRef: true, DeclaringSyntaxReferences: [var declared] } } => place
                .SemanticModel!.GetOperation(declared.GetSyntax())
                .Descendants()
                .OfType<IMemberReferenceOperation>()
                .Select(CounterAt)
                .FirstOrDefault(counter => counter is not null),
            _ => null,
        };

    /// <summary><c>Changed -= handler</c> empties an event, as the write of a constant empties a field.</summary>
    public Node? Unsubscribe(IEventReferenceOperation handlers) =>
        writer.Link(writer.Value(handlers.Type), OwnerOf(handlers), EdgeKind.Write, AccessSlot.Of(handlers.Event));

    /// <summary><c>batch += page</c> with an instance operator is a call. The variable keeps its object.</summary>
    private Node? ChangeInPlace(IOperation target, IMethodSymbol method, Node? operand)
    {
        var receiver = member.Evaluate(target);
        member.Calls.Implicit(method, receiver, operand);
        if (receiver?.Variable is not null)
            member.Variables.Define(target, receiver);
        return receiver;
    }

    /// <summary>What a list pattern gives to one of its subpatterns. Any other pattern passes the whole value on.</summary>
    private Node? PartFor(IPatternOperation subpattern, Node? value)
    {
        var reader = subpattern is ISlicePatternOperation slice
            ? slice.SliceSymbol
            : (subpattern.Parent as IListPatternOperation)?.IndexerSymbol;
        return member.Calls.Unwrap(value, (reader as IPropertySymbol)?.GetMethod ?? reader as IMethodSymbol);
    }

    /// <summary><c>_bytes -= size</c> and <c>_bytes = _bytes - size</c> are the same change. A constant resets the counter.</summary>
    private void Change(ISymbol counter, IAssignmentOperation assignment)
    {
        var (amount, subtracts) = assignment switch
        {
            ICompoundAssignmentOperation change => (change.Value, change.OperatorKind == BinaryOperatorKind.Subtract),
            _ when writer.Member.Code.Resolve(assignment.Value) is IBinaryOperation change
                    && SymbolFacts.Same(CounterAt(change.LeftOperand), counter) => (
                change.RightOperand,
                change.OperatorKind == BinaryOperatorKind.Subtract
            ),
            _ => (assignment.Value, assignment.Value.ConstantValue.HasValue),
        };
        member.Calls.Count(counter, member.Evaluate(amount), subtracts);
    }

    private Node? Read(IMemberReferenceOperation reference, Node? owner)
    {
        if (Unions.IsContent(reference.Member))
            return writer.Link(owner, writer.Value(reference.Type));
        var slot = SlotOf(reference.Member);
        if (reference is IPropertyReferenceOperation { Property.GetMethod: { } getter } property)
        {
            if (slot is null)
                return member.Calls.Access(getter, property, owner);

            // An automatic property that lends is a call, and also the storage that the cache fills and empties. A write ends there,
            // as at a static field.
            if (writer.Member.Project.IsSource(getter, port: 0))
                return writer.Link(
                    writer.Untyped(Allocation.Static),
                    member.Calls.Access(getter, property, owner),
                    EdgeKind.Load,
                    slot
                );
        }

        return writer.Load(owner, slot ?? AccessSlot.Of(reference.Member), reference.Type);
    }

    private Node? OwnerOf(IMemberReferenceOperation reference) =>
        reference.Instance is null ? writer.OwnerOf(reference.Member) : member.Evaluate(reference.Instance);

    /// <summary>Null for a member that is used through its accessors.</summary>
    private AccessSlot? SlotOf(ISymbol storage) =>
        storage switch
        {
            IFieldSymbol { ContainingType.IsTupleType: true, CorrespondingTupleField.Name: var item } => AccessSlot.At(
                int.Parse(item.Substring("Item".Length), null) - 1
            ),
            IFieldSymbol => AccessSlot.Of(storage),
            IPropertySymbol { IsVirtual: false }
            or IPropertySymbol { IsReadOnly: true }
                when writer.Graph.Shapes.HasSource(storage) && ((IPropertySymbol)storage).IsAutomatic() =>
                AccessSlot.Of(storage),
            _ => null,
        };

    /// <summary>Outside of the initializers, a parameter of a primary constructor is a field.</summary>
    private bool IsField(IParameterSymbol parameter) =>
        parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor } owner
        && !SymbolFacts.Same(owner, writer.Member.Symbol);

    private IEnumerable<Node?> Deconstruct(Node? value, int count, IOperation code)
    {
        if (value?.Shape.Layers.FirstOrDefault(layer => layer.Kind == ShapeKind.Tuple) is { } tuple)
            return tuple.Parts.Select((part, position) => writer.Load(value, AccessSlot.At(position), part.Type));
        if (CallBuilder.Find(value?.Shape.Type, WellKnownMemberNames.DeconstructMethodName, count, code) is { } method)
            return member.Calls.Implicit(method, value).Results.Skip(method.ReducedFrom is null ? 1 : 2);
        writer.LeaveUnchecked([value], "'ITuple' deconstructs them");
        return new Node?[count];
    }
}
