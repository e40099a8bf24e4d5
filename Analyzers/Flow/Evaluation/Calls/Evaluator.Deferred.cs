using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Where a sequence was made that is enumerated later, and by what.</summary>
internal sealed record Making(SyntaxNode Place, IMethodSymbol By)
{
    /// <summary>The place of a lambda or local function; null of other methods.</summary>
    public static Making? Of(IMethodSymbol function) =>
        function.MethodKind is MethodKind.LambdaMethod or MethodKind.LocalFunction && function.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() is { } place
            ? new Making(place, function)
            : null;
}

/// <summary>Sequences that make their elements as they are enumerated, where they leave the code that made them before that.</summary>
internal sealed partial class Evaluator
{
    /// <summary>A sequence that private code returns is made, for its caller, by the call.</summary>
    private static Value AsMadeByCall(Value value, Frame frame, State state)
    {
        switch (value)
        {
            case ReferenceValue reference when state.Object(reference.Id) is ContainerObject { Acquires: { } lazy } container && !frame.Caller!.IsAround(lazy.Call.Syntax):
                state.Put(container with { Acquires = lazy with { Call = frame.Call!, Origin = MemberWords.Of(frame.Method!), Frame = frame.Caller } });
                return value;
            case TermValue { Kind: TermKind.Iterator, Data: IteratorCall call } iterator when !frame.Caller!.IsAround(call.Made.Place):
                return new TermValue(TermKind.Iterator, call with { Made = new Making(frame.Call!.Syntax, frame.Method!) }, iterator.Arguments);
            case TermValue { Kind: TermKind.Projection or TermKind.Slice or TermKind.Task or TermKind.Tuple } view:
                var parts = view.Arguments.Select(part => IsClosure(part) ? AsRunByCall((TermValue)part, frame) : AsMadeByCall(part, frame, state)).ToImmutableArray();
                return parts.SequenceEqual(view.Arguments) ? view : new TermValue(view.Kind, view.Data, parts);
            default:
                return value;
        }
    }

    private static Value AsRunByCall(TermValue closure, Frame frame)
    {
        var marks = closure.Arguments.Where(a => a is TermValue { Kind: TermKind.Made }).ToArray();
        var made = marks.Length > 0 ? (Making)((TermValue)marks[0]).Data! : Making.Of((IMethodSymbol)closure.Data!);
        return made is null || frame.Caller!.IsAround(made.Place) ? closure : AsMadeAt(closure, frame.Call!.Syntax, frame.Method!);
    }

    /// <summary>A method that a query runs in place of a lambda: for whoever enumerates the query its copies come from where it is named.</summary>
    private static bool IsMethodGroup(Value value) =>
        value is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol { MethodKind: not MethodKind.LambdaMethod } } closure && !closure.Arguments.Any(a => a is TermValue { Kind: TermKind.Made });

    private static SyntaxNode PlaceOfGroup(IInvocationOperation call) =>
        call.Arguments.Select(argument => argument.Value).FirstOrDefault(passed => passed is IDelegateCreationOperation { Target: IMethodReferenceOperation })?.Syntax ?? call.Syntax;

    private static TermValue AsMadeAt(TermValue closure, SyntaxNode place, IMethodSymbol by) =>
        new(TermKind.Closure, closure.Data, closure.Arguments.Where(a => a is not TermValue { Kind: TermKind.Made }).Append(new TermValue(TermKind.Made, new Making(place, by))).ToImmutableArray());

    /// <summary>What the root returns, with the elements that whoever enumerates it makes and receives.</summary>
    private IEnumerable<(State State, Value Value)> Delivered(State state, Value value, IOperation at)
    {
        // An enumerator that has not begun brings all that it goes through.
        if (value is TermValue { Kind: TermKind.Enumerator, Data: int id } enumerator && state.Object(id) is IterationObject { HasPassed: false, Resume: null })
            value = enumerator[0];
        if (!IsForOthers(state, value))
            return new[] { (state, value) };
        var throws = _throws;
        _throws = new();
        var delivered = Explore(state, () => Delivered(value, at));
        _throws = throws;
        return delivered.Exists(d => d.State.Copies.Any(copy => !copy.IsBorrowed && state.Object(copy.Id) is null)) ? delivered : new[] { (state, value) };
    }

    private Value Delivered(Value value, IOperation at) => IsForOthers(S, value) ? new TermValue(TermKind.Several, null, value, Elements(value, at)) : value;

    private bool IsForOthers(State state, Value value) => Frame.Root.Method is { } method && !IsPrivate(method) && (IsDeferred(state, value) || IsUnforced(state, value));

    /// <summary>A <c>Lazy</c> that the member makes and returns, and that has made nothing yet.</summary>
    private bool IsUnforced(State state, Value value) =>
        Frame.Root.Method?.ReturnType.Name == "Lazy" && state.Object<ContainerObject>(value) is { Owner: null, Items: [TermValue { Kind: TermKind.Closure }] } && !state.Variables.Any(held => held.Key.IsMember && held.Value.Equals(value));

    private Value Elements(Value value, IOperation at)
    {
        if (IsUnforced(S, value))
            return ForceLazy(S.Object<ContainerObject>(value)!, at);
        if (value is not TermValue { Kind: TermKind.Task or TermKind.Tuple } parts)
            return IsDeferred(S, value) ? Enumerate(value, at) : value;
        var mark = _held;
        var elements = InOrder(parts.Arguments.Select(part => (Func<Value>)(() => Elements(part, at))).ToArray());
        Drop(mark);
        return new TermValue(TermKind.Several, null, elements.ToImmutableArray());
    }

    private static bool IsDeferred(State state, Value value) => value switch
    {
        ReferenceValue reference => state.Object(reference.Id) is ContainerObject { Acquires: not null },
        TermValue { Kind: TermKind.Iterator or TermKind.Projection } or TermValue { Data: SliceKind.Filter } => true,
        TermValue { Kind: TermKind.Slice or TermKind.Task or TermKind.Tuple } parts => parts.Arguments.Any(part => IsDeferred(state, part)),
        _ => false,
    };
}
