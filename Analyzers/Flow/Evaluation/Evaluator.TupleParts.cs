using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Reads and writes of the parts of tuples and records, which are values and no objects.</summary>
internal sealed partial class Evaluator
{
    private static Value? TupleElement(Value instance, ISymbol member)
    {
        if (instance is not TermValue { Kind: TermKind.Tuple, Data: string[] names } tuple)
            return null;
        var name = member is IFieldSymbol { CorrespondingTupleField: { } field } ? field.Name : member.Name;
        var index = Array.IndexOf(names, name);
        if (index < 0)
            index = Array.IndexOf(names, member.Name);
        return index >= 0 && index < tuple.Arguments.Length ? tuple[index] : null;
    }

    /// <summary>One after the other; what is still to be assigned is held meanwhile.</summary>
    private void AssignEach(ITupleOperation tuple, TermValue parts, IOperation at)
    {
        var mark = _held;
        var held = parts.Arguments.Select(Hold).ToArray();
        for (var i = 0; i < tuple.Elements.Length; i++)
            Assign(tuple.Elements[i], S.Get(held[i]) ?? Value.Null, at);
        Drop(mark);
    }

    /// <summary>A part of a tuple or record: the variable holds a changed value from here on.</summary>
    /// <param name="exchanged">Where the part is itself a tuple of which one part changed: what that held, and holds now.</param>
    private bool AssignPart(IOperation? instance, ISymbol member, Value value, IOperation at, (Value Old, Value New)? exchanged = null)
    {
        if (instance is null)
            return false;
        var whole = Evaluate(instance);
        if (whole is ConstantValue { IsNull: true } && instance.Type is { IsTupleType: true } type)
            whole = DefaultOf(type, instance);
        if (whole is not TermValue { Kind: TermKind.Tuple, Data: string[] names } tuple)
            return false;
        var name = member is IFieldSymbol { CorrespondingTupleField: { } field } ? field.Name : member.Name;
        var index = Array.IndexOf(names, name);
        if (index < 0)
            return false;
        var changed = new TermValue(TermKind.Tuple, names, tuple.Arguments.SetItem(index, value));
        var (old, now) = exchanged ?? (tuple[index], value);
        if (instance is IMemberReferenceOperation { Instance: { } outer } part && AssignPart(outer, part.Member, changed, at, (old, now)))
            return true;
        if (HeldPlace(instance) is { Kind: TermKind.ElementPlace } element)
        {
            SetPlace(element, changed, at);
        }
        else if (instance is IFlowCaptureReferenceOperation capture)
        {
            S.Set(Variable.Of(Frame, capture.Id), changed);
            if (Context.Graphs.CapturedBy(Frame.Graph, capture.Id) is { } captured && captured is ILocalReferenceOperation or IParameterReferenceOperation && !IsOperandOfWith(captured) && PlaceOf(captured) is { } origin)
                S.Set(origin, changed);
        }
        else if (PlaceOf(instance) is { } place)
        {
            S.Set(place, changed);
            if (place.Member is ISymbol owner && Contracts.For(owner).Owns is { } owns)
                Exchange(old, now, new OwnedPlace(owner, owns.Portion), at);
        }
        else if (instance is IArrayElementReferenceOperation)
        {
            Assign(instance, changed, at);
        }

        return true;
    }
}
