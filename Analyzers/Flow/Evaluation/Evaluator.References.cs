using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Places that code gets by <c>ref</c>: elements, what a loop stands at, what private properties and indexers give out.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The place that a <c>ref</c> local, parameter or capture stands for; null where it holds a value of its own.</summary>
    private TermValue? HeldPlace(IOperation operation)
    {
        var held = operation switch
        {
            ILocalReferenceOperation local => S.Get(Variable.Of(local.Local)),
            IParameterReferenceOperation parameter => S.Get(Variable.Of(parameter.Parameter)),
            IFlowCaptureReferenceOperation capture => S.Get(Variable.Of(Frame, capture.Id)),
            _ => null,
        };
        return held is TermValue { Kind: TermKind.Place or TermKind.ElementPlace } place ? place : null;
    }

    /// <summary>The element that is meant, by its index or by a <c>ref</c> to it; null for any other place.</summary>
    private TermValue? ElementBehind(IOperation target)
    {
        var place = target switch
        {
            IArrayElementReferenceOperation { Indices: [var index] } slot => new TermValue(TermKind.ElementPlace, null, [.. EvaluateEach([slot.ArrayReference, index])]),
            IPropertyReferenceOperation { Property.ReturnsByRef: true } or IInvocationOperation { TargetMethod.ReturnsByRef: true } => AliasOf(target, isEvaluated: false),
            _ => HeldPlace(target),
        };
        return place is { Kind: TermKind.ElementPlace } ? place : null;
    }

    /// <summary>Where a <c>ref</c> property or indexer leads: <c>ref Page? Head => ref _pages[0]</c>, <c>span[i]</c>, the element that a loop stands at.</summary>
    private TermValue? PlaceBehind(IPropertyReferenceOperation operation)
    {
        var values = EvaluateEach(operation.Arguments.Select(argument => argument.Value).Prepend(operation.Instance)!);
        var (instance, arguments) = (operation.Instance is null ? null : values[0], values.Skip(1).ToImmutableArray());
        if (instance is TermValue { Kind: TermKind.Enumerator, Data: int id })
            return PlaceOfCurrent(id);
        if (ReadThrough(operation.Property, instance, operation, arguments) is { } got)
            return got as TermValue is { Kind: TermKind.Place or TermKind.ElementPlace } place ? place : null;
        return instance is not null && arguments is [var key] ? new TermValue(TermKind.ElementPlace, null, instance, key) : null;
    }

    /// <summary>The same of a property that was read already, and has but one answer.</summary>
    private TermValue? PlaceOnceMore(IPropertyReferenceOperation operation) =>
        Explore(S, () => PlaceBehind(operation) ?? (Value)Value.Null) is [var (_, place)] ? place as TermValue : null;

    /// <summary><c>foreach (ref var slot in slots.AsSpan())</c>: the slot under the loop's index.</summary>
    private TermValue? PlaceOfCurrent(int iteration) =>
        S.Object(iteration) is IterationObject { Source: var source } && S.Object<ContainerObject>(Underlying(source)) is not null
            ? new TermValue(TermKind.ElementPlace, null, Underlying(source), new TermValue(TermKind.Index, iteration))
            : null;

    /// <summary>A loop stands at a slot of which nothing is known yet.</summary>
    private bool IsAtUnknown(ContainerObject array, Value index) =>
        index is TermValue { Kind: TermKind.Index, Data: int id } && S.Object(id) is IterationObject { HasGroups: false, Current: UnknownValue } iteration && RunsOver(iteration, new ReferenceValue(array.Id));

    /// <summary>Whose member is written a call or a getter tells: <c>Current.Batch = cache.Take()</c>.</summary>
    private static bool RunsCode(IOperation instance) =>
        instance is IInvocationOperation || (instance is IPropertyReferenceOperation { Property.GetMethod: { } getter } && HasBody(getter));

    /// <summary>Stores where a private <c>ref</c> property leads; false where that is not known.</summary>
    private bool SetBehind(IPropertyReferenceOperation property, Value value, IOperation at)
    {
        var mark = _held;
        var held = Hold(value);
        var place = PlaceBehind(property);
        value = S.Get(held) ?? value;
        Drop(mark);
        return SetPlace(place, value, at);
    }

    /// <summary><c>this = new Page(…)</c>: the struct's fields hold what those of the other hold.</summary>
    private void ReplaceItself(INamedTypeSymbol type, Value value, IOperation at)
    {
        if (S.Object<CopyObject>(value) is not null && Frame is { Caller: null, Method.MethodKind: MethodKind.Constructor })
        {
            S.Set(ThisOf(Frame), value);
            return;
        }

        var mark = _held;
        var (self, other) = (Hold(ThisValue()), Hold(value));
        foreach (var (place, held) in S.Variables.Where(variable => variable.Key.Member is IParameterSymbol && value.Equals(variable.Key.Instance)).Select(variable => (variable.Key, variable.Value)).ToArray())
            S.Set(new Variable(S.Get(self)!, place.Member), held);
        foreach (var field in FieldsOf(type))
        {
            var member = Storing(field);
            AssignMember(S.Get(self), member, field.Type, ReadMember(S.Get(other), member, field.Type, at), at);
        }

        Drop(mark);
    }
}
