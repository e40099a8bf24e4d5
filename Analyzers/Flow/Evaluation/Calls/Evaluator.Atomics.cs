using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What <c>Interlocked</c> and <c>Volatile</c> read, write and exchange.</summary>
internal sealed partial class Evaluator
{
    private Value? KnownAtomic(IInvocationOperation call, IMethodSymbol method, Passed[] arguments)
    {
        var ordered = arguments.OrderBy(a => a.Ordinal).ToArray();
        if (ordered.Length == 0 || ordered[0].Operation is not IArgumentOperation { Value: { } place })
            return null;
        var old = ordered[0].Value;
        switch (method.ContainingType.Name == "ImmutableInterlocked" ? method.Name.Replace("Interlocked", string.Empty) : method.Name)
        {
            case "Update" when ordered.Length >= 2 && ordered[1].Value is TermValue { Kind: TermKind.Closure } change:
                if (InvokeClosure(change, ordered.Skip(2).Select(a => a.Value).Prepend(old).ToArray(), call) is not { } updated || S.IsDead)
                    return null;
                Assign(place, updated, call);
                return Value.True;
            case "Exchange" when ordered.Length == 2:
                Swap(place, old, ordered[1].Value, call);
                return old;
            case "CompareExchange" when ordered.Length == 3:
                if (place is IFieldReferenceOperation shared && !Frame.Root.IsOwnerRun && old is ConstantValue { IsNull: true } && ordered[2].Value.Equals(old) && !_choices.Either())
                    return WonByAnother(shared, call);
                if (place is IArrayElementReferenceOperation { ArrayReference: IFieldReferenceOperation, Indices.Length: 1 } slot && old is ConstantValue { IsNull: true } && ordered[2].Value.Equals(old) && !_choices.Either())
                    return SlotWonByAnother(slot, call);
                if (!Choose(Equality(old, ordered[2].Value)))
                    return old;
                if (S.IsDead)
                    return Value.Null;
                var current = ordered[2].Value is ConstantValue ? ordered[2].Value : old;
                Swap(place, current, ordered[1].Value, call);
                return current;
            case "Read":
                var isShared = place is IFieldReferenceOperation { Field: var read } ? IsSetByOthers(old, read)
                    : place is ILocalReferenceOperation { Local: var captured } && old is UnknownValue && Frame is { Caller: null, Method: { } function } && !IsIn(captured, function);
                return isShared ? Unknown(call) : old;
            case "Write" when ordered.Length == 2:
                Assign(place, ordered[1].Value, call);
                return Value.Null;
            case "Increment" or "Decrement":
                _hasCountedAtomically = true;
                var next = Arithmetic(method.Name == "Increment" ? BinaryOperatorKind.Add : BinaryOperatorKind.Subtract, old, Value.One, call);
                Assign(place, next, call);
                return next;
            case "Add" when ordered.Length == 2:
                var sum = Arithmetic(BinaryOperatorKind.Add, old, ordered[1].Value, call);
                Assign(place, sum, call);
                return sum;
            case "Or" or "And" when ordered.Length == 2:
                Assign(place, WithBits(method.Name, old, ordered[1].Value, call), call);
                return old;
            default:
                // An immutable collection that a variable holds is changed as a mutable one is.
                return method.ContainingType.Name == "ImmutableInterlocked" && S.Object<ContainerObject>(old) is { Acquires: null } container
                    ? KnownCollectionCall(call, method, old, container, arguments, ordered.Skip(1).Select(a => a.Value).ToArray())
                    : null;
        }
    }

    /// <summary>The field was null when it was looked at; before this thread came to exchange it, another did.</summary>
    private Value WonByAnother(IFieldReferenceOperation field, IOperation at)
    {
        var instance = field.Instance is null ? null : Evaluate(field.Instance);
        var theirs = Contracts.For(field.Field).Owns is { } owns
            ? OwnedContent(instance, field.Field, field.Field.Type, owns, at)
            : Borrow(field.Field.Type, field.Field, at.Syntax, at);
        S.Set(Variable.Of(instance, field.Field), theirs);
        MarkNotNull(theirs);
        return theirs;
    }

    /// <summary>Stores without losing what was there: it comes out as the result.</summary>
    private void Swap(IOperation place, Value old, Value value, IOperation at)
    {
        if (place is IFieldReferenceOperation field && Storing(field.Field) is var member && Contracts.For(member).Owns is { } owns)
        {
            var instance = field.Instance is null ? null : Evaluate(field.Instance);
            S.Set(Variable.Of(instance, member), value);
            Unown(old, at);
            Move(value, owns.Portion, at.Syntax.GetLocation(), place: new OwnedPlace(member, owns.Portion));
            if (S.Object<ContainerObject>(value) is { } container)
                S.Put(container with { Owner = new OwnedPlace(member, owns.Portion) });
            return;
        }

        if (!WriteWhereRead(place, old, value, at))
            Assign(place, value, at);
    }
}
