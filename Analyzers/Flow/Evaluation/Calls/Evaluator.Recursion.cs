using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Methods that call themselves: what the rounds before have shown of them.</summary>
internal sealed partial class Evaluator
{
    /// <summary>
    /// Calls that seem never to end go by something that is known as the first one has it, and is another later: a text, a list or tree without copies, or a variable or field that they
    /// write, <c>if (++depth &lt; 3) Down();</c>. Any may arrive.
    /// </summary>
    private (State Before, ImmutableArray<Value> Arguments) WithAnyData(Frame callee, State before, ImmutableArray<Value> arguments)
    {
        var any = before.Clone();
        foreach (var counted in before.Variables.Where(variable => variable.Value is ConstantValue { Content: long or bool } && IsWritten(variable.Key)).Select(variable => variable.Key))
            any.Set(counted, new UnknownValue(Ids.Of(callee, counted, "any data")));
        Within(any, () => arguments = [.. arguments.Select((argument, i) => IsData(argument, i) ? Forgotten(argument, i) : argument)]);
        return (any, arguments);

        bool IsWritten(Variable variable) => (variable.Member ?? variable.Owner) is ISymbol symbol && Writes.In(callee.Graph.OriginalOperation.Syntax, symbol.Name).Any();

        bool IsData(Value argument, int i) => argument is ConstantValue { Content: not (null or bool) } or TermValue { Kind: TermKind.Tuple } or ReferenceValue &&
            !Context.Shapes.Of(callee.Method!.Parameters.ElementAtOrDefault(i)?.Type).HasCopies && CopiesIn(argument).Count == 0 && !CopiesInMembers(argument).Any() && !CountedWithin(argument).Any();

        Value Forgotten(Value argument, int i)
        {
            ForgetFilled(argument);
            return new UnknownValue(Ids.Of(callee, i, "any data"));
        }
    }

    private RecursionEffect EffectOf(Frame frame, State before, State after, Value result, ImmutableArray<Value> arguments)
    {
        var parameters = new List<ParameterEffect>();
        var brought = result is TermValue { Kind: TermKind.Task } task ? task[0] : result;
        for (var i = 0; i < arguments.Length; i++)
        {
            if (after.Object<CopyObject>(after.Get(ArgumentOf(frame, i))) is not { } copy)
                continue;
            var earlier = before.Object<CopyObject>(arguments[i]);
            parameters.Add(new ParameterEffect(
                i,
                earlier is null || earlier.Dangling != copy.Dangling ? copy.Dangling : PortionStates.None,
                earlier is null || earlier.NonDangling != copy.NonDangling ? copy.NonDangling : PortionStates.None,
                earlier is null || earlier.Release != copy.Release ? copy.Release : ReleaseStates.None,
                brought.Equals(arguments[i])));
        }

        var others = after.Copies.Where(c => before.Object(c.Id) is CopyObject old && old.Dangling != c.Dangling &&
                                             !arguments.Any(a => a is ReferenceValue reference && reference.Id == c.Id))
            .ToImmutableDictionary(c => c.Id);
        var acquired = after.Object<CopyObject>(brought);
        return new RecursionEffect(
            parameters.ToImmutableArray(), others,
            acquired is { IsBorrowed: false } && before.Object(acquired.Id) is null && acquired.IsPending ? acquired.Site.Type : null)
        {
            Result = IsTold(result) ? result : null,
            Measured = result is AmountValue { Faults: 0 } bytes && bytes.Terms.All(term => term is { IsPart: false, Factor: 1 } && before.Object(term.Copy) is null) && bytes.Terms.GroupBy(term => term.Copy).All(portions => portions.Count() == 2)
                ? CountedIn(bytes).Select(after.Object).OfType<CopyObject>().FirstOrDefault(copy => copy is { IsBorrowed: false, Whole: 0, Missing: MemoryPortion.All })?.Site
                : null,
            SettledArguments = Enumerable.Range(0, arguments.Length).Where(i => IsHolder(arguments[i]) && WasOwed(arguments[i]) && IsSettled(arguments[i])).ToImmutableArray(),
            Made = MadeBy(before, after, result),
            Released = Enumerable.Range(-1, arguments.Length + 1).Where(i => (i < 0 ? after.Get(new Variable(frame, "this")) : arguments[i]) is { } holder && IsHolder(holder) && IsReleasedBetween(before, after, holder)).ToImmutableArray(),
            SettlesReceiver = after.Get(new Variable(frame, "this")) is { } receiver && IsHolder(receiver) && WasOwed(receiver) && IsSettled(receiver),
            SettledOthers = CapturedBy(frame, before)
                .Select(captured => captured.Value).OfType<ReferenceValue>().Where(value => before.Object<ContainerObject>(value) is not null && WasOwed(value) && IsSettled(value))
                .Select(value => value.Id).Distinct().OrderBy(id => id).ToImmutableArray(),
            Grown = Enumerable.Range(0, arguments.Length).SelectMany(i => Added(arguments[i]).Select(copy => new GrownCollection(i, false, copy.Site.Type, copy.Missing)))
                .Concat(CapturedBy(frame, before).Select(captured => captured.Value).OfType<ReferenceValue>().Distinct().OrderBy(value => value.Id)
                    .SelectMany(value => Added(value).Select(copy => new GrownCollection(value.Id, true, copy.Site.Type, copy.Missing))))
                .Distinct().ToImmutableArray(),
        };

        static bool IsTold(Value value) => value is ConstantValue { Content: bool or null } || value is TermValue { Kind: TermKind.Task } task && IsTold(task[0]);

        bool IsHolder(Value value) => before.Object<ContainerObject>(value) is not null || before.Object<InstanceObject>(value) is not null;

        IEnumerable<CopyObject> Added(Value collection)
        {
            var added = Enumerable.Empty<CopyObject>();
            if (before.Object<ContainerObject>(collection) is not null)
                Within(after, () => added = CopiesIn(collection).Where(copy => copy.IsPending && IsWithin(copy.Site.Frame, frame)).ToArray());
            return added;
        }

        // Of an empty collection nothing is settled: it may be there to be filled.
        bool WasOwed(Value collection) => Owes(before, collection);

        bool IsSettled(Value collection) => !Owes(after, collection);

        bool Owes(State state, Value collection)
        {
            var owes = false;
            Within(state, () => owes = CopiesBehind(collection).Any(copy => copy.IsPending));
            return owes;
        }
    }

    /// <summary>What a local function captures, as it is called.</summary>
    private static IEnumerable<KeyValuePair<Variable, Value>> CapturedBy(Frame frame, State before) =>
        before.Variables.Where(variable => variable.Key.Owner is ISymbol && frame.Body.Liveness.IsLive(0, variable.Key));

    /// <summary>A call of a method that is already being followed: as what the rounds before have shown of it.</summary>
    private Value? Recur(Frame active, IMethodSymbol method, IOperation at, Value? receiver, ImmutableArray<Value> arguments)
    {
        if (active.Recursion is not { } recursion)
            return null;
        recursion.WasReached = true;
        recursion.Counted.UnionWith(Enumerable.Range(0, arguments.Length).Where(i => !arguments[i].Equals(S.Get(ArgumentOf(active, i)))));
        var effect = _choices.From(() => (IReadOnlyList<RecursionEffect>)recursion.Effects.ToArray());
        if (effect is null)
        {
            // Nothing is known of its exits yet: this path is left to the next round.
            S.IsDead = true;
            return Value.Null;
        }

        Value? aliased = null;
        foreach (var parameter in effect.Parameters)
        {
            if (parameter.Ordinal >= arguments.Length)
                continue;
            var argument = arguments[parameter.Ordinal];
            if (parameter.IsReturned)
                aliased = argument;
            foreach (var portion in AmountValue.Split(MemoryPortion.All))
            {
                var states = portion == MemoryPortion.Dangling ? parameter.Dangling : parameter.NonDangling;
                if ((states & PortionStates.AnyReport) != 0)
                    Report(argument, portion, at, (states & PortionStates.Reported) == 0);
                else if ((states & PortionStates.Moved) != 0)
                    Move(argument, portion, at.Syntax.GetLocation());
            }

            if ((parameter.Release & ReleaseStates.Released) != 0)
                Release(argument, at);
        }

        foreach (var captured in effect.Others)
        {
            if (S.Object(captured.Key) is not CopyObject copy)
                continue;
            if ((captured.Value.Dangling & PortionStates.AnyReport) != 0 && (copy.Dangling & PortionStates.Pending) != 0)
                Report(new ReferenceValue(captured.Key), MemoryPortion.All, at);
        }

        foreach (var settled in effect.SettledArguments.Where(i => i < arguments.Length).Select(i => arguments[i]).Concat(effect.SettledOthers.Select(id => new ReferenceValue(id))))
            Settle(settled);
        if (effect.SettlesReceiver && receiver is not null)
            Settle(receiver);
        foreach (var released in effect.Released.Where(i => i < arguments.Length).Select(i => i < 0 ? receiver : arguments[i]).OfType<Value>())
            LetGo(released);
        foreach (var grown in effect.Grown.Where(grown => grown.IsCaptured || grown.Number < arguments.Length))
        {
            var source = new Source(SiteKind.Expression, at.Syntax, at.Syntax.GetLocation(), MemberWords.Of(method), new PortionContract(grown.Portion));
            var collection = grown.IsCaptured ? new ReferenceValue(grown.Number) : arguments[grown.Number];
            AddItem(collection, Make(Context.Shapes.OfMarked(grown.Type), source, "collected", isMany: true), at);
            if (S.Object<ContainerObject>(collection) is { } container)
                S.Put(container with { IsExact = false });
        }

        if (aliased is not null)
            return AsResultOf(method, aliased);
        if (effect.Result is not null)
            return effect.Result;
        if (effect.Made is { } made)
            return MakeAgain(made, method, at);
        if (effect.AcquiredType is { } type)
            return AsResultOf(method, Acquire(type, new PortionContract(MemoryPortion.All), at, method));
        if (effect.Measured is { } measured &&
            S.Object<CopyObject>(Make(Context.Shapes.OfMarked(measured.Type), new Source(SiteKind.Expression, at.Syntax, measured.Location, measured.Origin, new PortionContract(MemoryPortion.All)), "measured", isMany: false)) is { } counted)
        {
            return AmountValue.Of(counted.Id, MemoryPortion.All, counted.Version);
        }

        if (SumOfRest(active, at, arguments) is { } rest)
        {
            recursion.GoesThroughCopy = true;
            return rest;
        }

        return at.Type is { SpecialType: not SpecialType.System_Void } result ? Borrow(result, null, at.Syntax, at) : Value.Null;
    }
}
