using System;
using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What filters let through. Over a sequence that makes its elements on demand, a filter looks at each element once, as it is made: those that do not pass are made all
/// the same, and what the filter did to them, or found out of them, holds.
/// </summary>
internal sealed partial class Evaluator
{
    private const string While = "while";

    /// <summary>A filter of which it is known what it asks.</summary>
    private static bool IsFilter(Value source) =>
        source is TermValue { Kind: TermKind.Slice or TermKind.Projection } view && (view.Data is SliceKind.Filter || IsFilter(view[0]));

    /// <summary>The element went through the filter.</summary>
    private Value LetThrough(TermValue filter, Value element)
    {
        var (one, passes) = Asked(filter, ProjectThrough(filter[0], element));
        if (!S.IsDead && passes is not null && !Choose(passes))
            S.IsDead = true;
        return one;
    }

    /// <summary>An element that one of the filters does not let through; the state is none where there can be no such element.</summary>
    private void PassOver(Value source, Value element)
    {
        if (!IsFilter(source))
            ProjectThrough(source, element);
        else if (!IsPassedOver(source, ref element))
            S.IsDead = true;
    }

    private bool IsPassedOver(Value source, ref Value element)
    {
        if (source is not TermValue { Kind: TermKind.Slice or TermKind.Projection } view)
            return false;
        if (IsPassedOver(view[0], ref element))
            return true;
        if (S.IsDead)
            return false;
        switch (view)
        {
            case { Data: SliceKind.Filter }:
                var (one, passes) = Asked(view, element);
                element = one;
                return passes is null ? _choices.Either() : !S.IsDead && !Choose(passes) && !S.IsDead;
            case { Data: SliceKind.Part }:
                return _choices.Either();
            case { Kind: TermKind.Projection }:
                element = Projected(view, element);
                return false;
            default:
                return false;
        }
    }

    private (Value Element, Value? Passes) Asked(TermValue filter, Value element)
    {
        var mark = _held;
        var both = InOrder(new Func<Value>[] { () => element, () => InvokeClosure(filter[1], new[] { element }, null) ?? Value.Null });
        Drop(mark);
        return (both[0], both[1] is ConstantValue { IsNull: true } ? null : both[1]);
    }

    /// <summary>All elements of a sequence that makes them, and filters them as they are made: those that pass.</summary>
    /// <param name="make">Makes many of them, or one.</param>
    private Value EnumerateFiltered(Value source, Func<bool, Value> make, IOperation at)
    {
        if (_choices.Either())
        {
            PassOver(source, make(false));
            CollectNow(at);
        }

        if (S.IsDead)
            return source;
        var made = make(true);
        var mark = _held;
        var held = InOrder(new Func<Value>[] { () => made, () => ForEveryOne(made, one => ProjectThrough(source, one)) });
        Drop(mark);
        if (S.IsDead)
            return source;

        // What a projection makes of an unknown element, it makes of each.
        BecomeMany(held[1]);
        return MakeContainer(at.Syntax, new[] { held[1] }, isExact: false, "enumerated");
    }

    /// <summary>A filter that only leaves out what nothing is left to do with: null, empty.</summary>
    /// <param name="settlesEach">The filter itself reports each element, whether it lets it through or not.</param>
    /// <param name="dropped">What the predicate says of those that are left out: <c>SkipWhile(batch => batch.IsEmpty)</c>.</param>
    private bool DropsNothing(Value source, Value predicate, IOperation at, out bool settlesEach, bool dropped = false)
    {
        settlesEach = false;
        if (predicate is TermValue { Kind: TermKind.Closure } && S.Object<CopyObject>(Underlying(source)) is { IsBorrowed: false, IsPending: true } copy)
            return !DropsAny(S.Clone(), () => EntryOf(copy, Ids.Of(Frame, at.Syntax, "filtered entry"), at, isProjected: true) ?? new ReferenceValue(copy.Id), source, predicate, at, out _, dropped);
        if (dropped && IsMadeOnDemand(source))
            return DropsNothingMade(source, predicate, at, dropped);
        if (predicate is not TermValue { Kind: TermKind.Closure } || S.Object<ContainerObject>(Underlying(source)) is not { Acquires: null } container || container.IsExact)
            return false;
        var saved = S;
        S = S.Clone();
        var groups = Summarize(container).RemoveAll(group => S.Object<CopyObject>(group) is { IsBorrowed: true } && container.AllItems.Any(item => S.Object<CopyObject>(item) is { IsBorrowed: false }));
        var summarized = S;
        S = saved;

        // Where several sequences were joined, the elements of each are asked for themselves. What was already reported of some must not come through with the rest.
        if (groups.Length > 1 && !groups.SelectMany(ObjectsIn).All(id => summarized.Object(id) is CopyObject { IsPending: true } or CopyObject { IsUnreportedRepeat: true }))
            return false;
        settlesEach = true;
        foreach (var group in groups)
        {
            if (DropsAny(summarized.Clone(), () => Instantiate(group, Ids.Of(Frame, at.Syntax, "filtered"), "item"), source, predicate, at, out var settles, dropped))
                return false;
            settlesEach &= settles;
        }

        return !groups.IsEmpty;
    }

    /// <summary>Of whichever element the condition holds, nothing is left to do with it.</summary>
    private bool DropsNoneOf(Value collection, Value condition, IOperation at)
    {
        if (!IsClosure(condition) || S.Object<ContainerObject>(collection) is not { Acquires: null } all)
            return false;
        Hold(collection);
        var dropsAny = all.AllItems.Any(item => DropsAny(S.Clone(), () => IsSingle(item) ? item : Instantiate(item, Ids.Of(Frame, at.Syntax, "filtered"), "item"), collection, condition, at, out _, dropped: true));
        Drop(_held - 1);
        return !dropsAny;
    }

    /// <summary>The same of elements that are made as they are asked for.</summary>
    private bool DropsNothingMade(Value source, Value predicate, IOperation at, bool dropped) =>
        IsClosure(predicate) && !DropsAny(S.Clone(), () => ElementOnDemand(source, at), Value.Null, predicate, at, out _, dropped);

    /// <summary>A filter leaves out an element with which something is left to do.</summary>
    /// <param name="make">Makes one of the elements, or any of a group.</param>
    private bool DropsAny(State before, Func<Value> make, Value source, Value predicate, IOperation at, out bool settlesEach, bool dropped)
    {
        var saved = S;
        S = before;
        var element = make();
        var mark = _held;
        Hold(element);
        var ids = element is ReferenceValue one ? new[] { one.Id } : element is TermValue { Kind: TermKind.Task } || IsRowOfPending(element) ? CopiesIn(element).Select(copy => copy.Id).ToArray() : Array.Empty<int>();
        var from = S;
        S = saved;
        var outcomes = Explore(from, () => InvokeClosure(predicate, new[] { ProjectThrough(source, element) }, at) ?? Unknown(at));
        _held = mark;
        settlesEach = ids.Length > 0 && ids.All(id => from.Object(id) is CopyObject { IsPending: true }) && outcomes.Count > 0 && outcomes.All(outcome => ids.All(id => outcome.State.Object(id) is CopyObject { IsPending: false, HasReport: true }));
        return outcomes
            .SelectMany(outcome => Assumptions.Assume(outcome.State, outcome.Value, dropped))
            .Any(without => ids.Length == 0 || ids.Any(id => without.Object(id) is ContainerObject { IsEmpty: not true } || (IsLeft(without.Object(id)) && !WasStored(without, id)) || HoldsLeft(without, id)));

        // `!channel.Writer.TryWrite(batch)`: the filter has given it to an owner.
        bool WasStored(State state, int id) => from.Object(id) is CopyObject { IsOwned: false, IsPending: true } && state.Object(id) is CopyObject { IsOwned: true, IsPending: false };

        bool IsRowOfPending(Value row) => row is TermValue { Kind: TermKind.Tuple } && !CountedIn(row).Any() && CopiesIn(row).TrueForAll(copy => copy.IsPending);

        static bool IsLeft(AbstractObject? item) => item is CopyObject copy && (copy.IsPending || copy.IsOwned || copy.NeedsRelease || (copy.Release & ReleaseStates.Owned) != 0);

        // `entries.Values.Where(entry => entry.Hits > 3)`: the copy is in the element.
        static bool HoldsLeft(State state, int id) => state.Object(id) is InstanceObject && state.MembersOf(id).Any(member => IsLeft(state.Object<CopyObject>(member.Value)));
    }

    /// <summary>As many elements as a filter asks one by one: each of them doubles the ways.</summary>
    private const int MaximumAsked = 4;

    private bool IsFew(Value source) =>
        S.Object<ContainerObject>(source) is { Acquires: null, IsExact: true } few && few.Present.Count() is > 0 and <= MaximumAsked;

    /// <summary>Few elements that are known one by one are asked one by one: those that pass, in their order. Null where they are many, or not all known.</summary>
    private Value? PassingOf(IInvocationOperation call, Value source, Value predicate)
    {
        if (!IsFew(source))
            return null;
        var items = S.Object<ContainerObject>(source)!.Present;
        var (query, isOver) = (call.TargetMethod.Name, false);
        var mark = _held;
        var asked = items.Select(Hold).ToArray();
        var passing = new List<Variable>();
        for (var i = 0; i < asked.Length && !S.IsDead; i++)
        {
            // The first that fails ends the asking: of TakeWhile nothing else passes, of SkipWhile all others do.
            var passes = !isOver && Passes(asked[i], i);
            isOver |= !passes && query is "TakeWhile" or "SkipWhile";
            if (query == "SkipWhile" ? isOver : passes)
                passing.Add(asked[i]);
        }

        var found = MakeContainer(call.Syntax, passing.Select(held => S.Get(held) ?? Value.Null).ToArray(), part: "passing");
        Drop(mark);
        return found;

        bool Passes(Variable held, int index)
        {
            var element = S.Get(held) ?? Value.Null;
            var passed = predicate is TermValue { Data: IMethodSymbol { Parameters.Length: 2 } } ? new[] { element, new ConstantValue((long)index) } : new[] { element };
            return InvokeClosure(predicate, passed, call) is { } answer ? Choose(answer) : _choices.Either();
        }
    }

    /// <summary>
    /// <c>All(b => b.IsEmpty)</c>, <c>Any(b => b is not null)</c>, <c>Count(b => b is not null)</c>: where there is none, or nothing in any, nothing is owed. Null where the condition asks something else.
    /// </summary>
    private Value? AnswerOfAll(IInvocationOperation call, Value source, Value predicate)
    {
        if (S.Object<ContainerObject>(source) is not { Acquires: null } || !IsOneExpression(predicate) || PredicateOf(predicate, call) is not { } asked || !AsksWhetherThere(asked))
            return null;
        var isOfAll = call.TargetMethod.Name is "All" or "TrueForAll";
        var isCount = call.TargetMethod.Name is "Count" or "LongCount";
        if (_choices.Either())
        {
            Accumulate(source, call, Value.Null, (_, element) =>
            {
                if (!S.IsDead && (InvokeClosure(predicate, new[] { element }, call) is not { } answer || S.IsDead || Choose(answer) != isOfAll))
                    S.IsDead = true;
                return Value.Null;
            });
            return isCount ? Value.Zero : Value.Boolean(isOfAll);
        }

        if (S.Object<ContainerObject>(source) is { IsExact: true } exact && !exact.AllItems.Any())
            return Impossible();
        if (!isCount)
            return Value.Boolean(!isOfAll);
        var count = Unknown(call, "count");
        S.Learn(count, S.FactOf(count) with { Minimum = 1 });
        return count;
    }

    /// <summary><c>batch => batch.Count > 3 &amp;&amp; batch.Term > 1</c>: there is no one condition on any element that tells those that pass.</summary>
    private static bool AsksSeveral(Value closure) =>
        closure is TermValue { Data: IMethodSymbol { DeclaringSyntaxReferences: [var declared, ..] } } && declared.GetSyntax() is var asked && (IsOneExpression(closure) || asked.Parent is WhereClauseSyntax) &&
        asked.DescendantNodesAndSelf().Any(node => node.Kind() is SyntaxKind.LogicalAndExpression or SyntaxKind.LogicalOrExpression || node is PropertyPatternClauseSyntax { Subpatterns.Count: > 1 });

    /// <summary><c>_windows.Keys.Where(peer => _windows[peer].Count == 0)</c>: the filter finds out what the collection or object under each key still holds.</summary>
    private bool AsksUnderKeys(Value source, Value closure) =>
        source is TermValue { Kind: TermKind.Slice, Data: SliceKind.Keys } keys && S.Object<ContainerObject>(keys[0]) is { IsSummarized: true, Owner: not null } owned &&
        owned.Present.All(item => S.Object<ContainerObject>(item) is not null || S.Object<InstanceObject>(item) is not null) &&
        IsOneExpression(closure) && SyntaxOf((IMethodSymbol)((TermValue)closure).Data!, Context.CancellationToken)!.DescendantNodes().Any(node => node is ElementAccessExpressionSyntax);

    /// <summary>Those that pass as a collection of their own, each asked by itself.</summary>
    /// <param name="closure">What is asked; null where all pass.</param>
    /// <param name="place">Tells it from the other filters that run at the same call.</param>
    private Value Passing(Value source, Value? closure, IOperation at, int place = 0)
    {
        var mark = _held;
        var passing = Hold(MakeContainer(at.Syntax, Array.Empty<Value>(), part: "passing " + place));
        Accumulate(source, at, Value.Null, (_, element) =>
        {
            if ((closure is null ? Value.True : InvokeClosure(closure, new[] { element }, at)) is { } answer && !S.IsDead && Choose(answer) && !S.IsDead)
                AddItem(S.Get(passing)!, element, at);
            return Value.Null;
        }, takesUnknown: true);
        var all = S.Get(passing) ?? Unknown(at);
        Drop(mark);
        return all;
    }

    /// <summary><c>batches.FindAll(batch => batch.FirstIndex &lt; low)</c>: a list of those for which the condition holds; null where it is not known which they are.</summary>
    private Value? Found(Value all, Value condition, IOperation at)
    {
        if (ToldToPass(all, condition, at) is { } passing)
            return passing;
        if (IsClosure(condition) && DropsNothing(all, condition, at, out var settlesEach) && !settlesEach && S.Object<ContainerObject>(all) is { } list)
            return MakeContainer(at.Syntax, list.AllItems, list.IsExact);
        return Filtered(all, condition, at) as ReferenceValue;
    }

    /// <summary>A function of statements may do more than answer.</summary>
    private static bool IsOneExpression(Value closure) => closure is TermValue { Data: IMethodSymbol function } &&
        function.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() is AnonymousFunctionExpressionSyntax { Result: not null };

    /// <summary>The condition on any element is on whether it is there, or on how much it holds.</summary>
    private bool AsksWhetherThere(Value condition) => condition switch
    {
        TermValue { Kind: TermKind.Not } not => AsksWhetherThere(not[0]),
        TermValue { Kind: TermKind.IsNull } isNull => isNull[0].Equals(AnyElement),
        TermValue { Kind: TermKind.Member, Data: ISymbol { Name: "IsEmpty" }, Subject: { } subject } => subject.Equals(AnyElement),
        TermValue { Kind: TermKind.Equal or TermKind.Less } compared => compared.Arguments.Any(side => side is TermValue { Kind: TermKind.Member, Data: ISymbol measure, Subject: { } subject } && (measure.Name is "Count" or "Length" || Contracts.For(measure).Bytes is not null) && subject.Equals(AnyElement)) && compared.Arguments.Any(side => side is ConstantValue),
        _ => false,
    };

    /// <summary>The condition holds for an element and for all in front of it.</summary>
    private static Value UpToThere(Value condition) => new TermValue(TermKind.Operator, While, condition);
}
