using System;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Questions that do something to what they look at: <c>sinks.Any(sink => sink.TryOwn(batch))</c>, <c>batches.Select(Reported).First()</c>. They are followed as the loops that
/// they stand for: one element after the other is looked at until the question is settled, so that its answer tells what was done, and those that come later are left alone.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>What holds of three elements holds of more.</summary>
    private const int MostAsked = 3;

    /// <summary>The question's answer; null where it is none of these, or where it only looks.</summary>
    private Value? AnswerByActing(IInvocationOperation call, IMethodSymbol method, Value? receiver, Value[] values)
    {
        if (!AsksOneByOne(method) && method.Name != "Where")
            return null;
        var isSpinning = IsSpinning(method);
        var source = isSpinning ? Unknown(call, "tries") : receiver ?? values.FirstOrDefault();
        var predicate = values.Skip(receiver is null && !isSpinning ? 1 : 0).LastOrDefault(IsClosure);
        if (source is null || (predicate is null && source is not TermValue { Kind: TermKind.Slice or TermKind.Projection }) || !(IsActingFilter(source) || IsAskedAsMade(method, source) || Acts(source, predicate, call)))
            return null;
        if (method.Name == "Where")
            return new TermValue(TermKind.Slice, SliceKind.Filter, source, predicate!) is { IsTooDeep: false } filter && IsActingFilter(filter) ? filter : null;
        if (method.Name == "FindAll" && S.Object<ContainerObject>(Underlying(source)) is not null)
            return Passing(source, predicate!, call);
        var mark = _held;
        var taken = method.Name is "Take" or "TakeWhile" ? Hold(MakeContainer(call.Syntax, Array.Empty<Value>(), part: "taken")) : (Variable?)null;
        var found = SettledBy(source, predicate, call, taken, limit: values[values.Length - 1]);
        var leading = taken is null ? null : S.Get(taken.Value);
        Drop(mark);
        return S.IsDead ? Value.Null : leading ?? Answered(method, AnswerOfAsking(call, method, values, found));
    }

    private static bool IsSpinning(IMethodSymbol method) => method is { Name: "SpinUntil", ContainingType.Name: "SpinWait" };

    private static bool AsksOneByOne(IMethodSymbol method) => IsSpinning(method) || AsksAll(method) || AsksForNo(method) ||
        method.Name is "Any" or "AnyAsync" or "Exists" or "Find" or "FindLast" or "FindIndex" or "FindLastIndex" or "First" or "FirstAsync" or "FirstOrDefault" or "FirstOrDefaultAsync" ||
        (method.Name is "Take" or "Contains" or "ElementAt" or "ElementAtOrDefault" && method.ContainingType.Name == "Enumerable" && method.Parameters[method.Parameters.Length - 1].Type.Name != "Range");

    /// <summary>No answer settles the question.</summary>
    private static bool AsksAll(IMethodSymbol method) => method.Name is "Count" or "CountAsync" or "LongCount" or "FindAll";

    /// <summary>The first element for which the predicate does not hold settles the question.</summary>
    private static bool AsksForNo(IMethodSymbol method) => method.Name is "All" or "AllAsync" or "TrueForAll" or "TakeWhile";

    /// <summary>The query is no more than the first part of such a question: <c>tiers.Select(tier => tier.Find(key)).FirstOrDefault(…)</c>.</summary>
    private static bool IsAskedOneByOne(IInvocationOperation query)
    {
        var parent = query.Parent;
        while (parent is IConversionOperation or IArgumentOperation)
            parent = parent.Parent;
        return parent is IInvocationOperation { TargetMethod: { ContainingType.Name: "Enumerable" } method } next && (AsksOneByOne(method) || (method.Name is "Where" or "OfType" && IsAskedOneByOne(next)));
    }

    /// <summary>A private iterator makes no more than the question needs, and what that finds out of each holds.</summary>
    private static bool IsAskedAsMade(IMethodSymbol query, Value source) => source is TermValue { Kind: TermKind.Iterator } && query.Name != "Where" && !AsksAll(query);

    /// <summary>A filter that does something, over elements that are there.</summary>
    private bool IsActingFilter(Value source) => source is TermValue { Kind: TermKind.Slice, Data: SliceKind.Filter } filter && !IsMadeOnDemand(filter[0]) && !IsAcquiring(Underlying(source));

    private Value AnswerOfAsking(IInvocationOperation call, IMethodSymbol method, Value[] values, Value? found)
    {
        switch (method.Name)
        {
            case "SpinUntil":
                // Without a time limit it goes on until the answer is yes.
                return found is null && values.Skip(1).All(limit => limit.Equals(new ConstantValue(-1L))) ? Impossible() : Value.Boolean(found is not null);
            case "Any" or "AnyAsync" or "Exists":
                return Value.Boolean(found is not null);
            case "All" or "AllAsync" or "TrueForAll":
                return Value.Boolean(found is null);
            case "Contains" or "FindAll":
                return Unknown(call);
            case "FindIndex" or "FindLastIndex" or "Count" or "CountAsync" or "LongCount":
                if (found is null)
                    return AsksAll(method) ? Value.Zero : new ConstantValue(-1L);
                var number = Unknown(call, "number");
                S.Learn(number, S.FactOf(number) with { Minimum = AsksAll(method) ? 1 : 0 });
                return number;
            case "First" or "FirstAsync" or "ElementAt" when found is null:
                return Impossible();
            default:
                MarkNotNull(found);
                return found ?? (call.Type is { } type ? DefaultOf(TypeShapes.TaskResult(type) ?? type, call) : Value.Null);
        }
    }

    /// <summary>Looks at one element after the other.</summary>
    /// <param name="source">What is asked.</param>
    /// <param name="predicate">The question to each of them, if there is one.</param>
    /// <param name="call">Who asks.</param>
    /// <param name="taken">The collection into which those go that the call passes on.</param>
    /// <param name="limit">How many those are at most.</param>
    /// <returns>The element that settles the question; where all are asked, one for which the predicate holds. Null where there is none.</returns>
    private Value? SettledBy(Value source, Value? predicate, IInvocationOperation call, Variable? taken, Value limit)
    {
        var method = call.TargetMethod;
        var id = Ids.Of(Frame, call.Syntax, "asked");
        var mark = _held;
        var found = Hold(Value.Null);
        var asked = Hold(predicate ?? Value.Null);
        var filter = Hold(IsActingFilter(source) ? ((TermValue)source)[1] : Value.Null);
        if (IsActingFilter(source))
            source = ((TermValue)source)[0];
        source = ReadFirst(source, call);
        Hold(new TermValue(TermKind.Enumerator, id, source));
        if (!BeginSteps(id, source, call))
            Begin(id, Force(source, call), isPart: false);
        if (_choices.From(() => Rounds(id, call, found, Ask, MostAsked, isLast: result => result is TermValue && !AsksAll(method))) is { } passed)
            S = passed.Clone();
        else
            S.IsDead = true;
        Abandon(id);
        var result = S.Get(found) as TermValue;
        Drop(mark);
        if (!S.IsDead)
            Finish(id);
        return result?[0];

        Value Ask(Value earlier, Value element)
        {
            var outer = _held;
            var kept = Hold(element);
            var isSettled = Holds(filter, element) != false && !S.IsDead && IsSettledBy(kept);
            var result = isSettled ? new TermValue(TermKind.Tuple, "found", S.Get(kept) ?? Value.Null) : S.Get(found) ?? earlier;
            Drop(outer);
            return result;
        }

        bool IsSettledBy(Variable element)
        {
            var answer = Holds(asked, S.Get(element)!);
            if (S.IsDead)
                return false;
            if (answer is { } known ? known != AsksForNo(method) : taken is null && method.Name is not ("Contains" or "ElementAt" or "ElementAtOrDefault"))
                return true;
            if (taken is { } into)
                AddItem(S.Get(into)!, S.Get(element)!, call);
            return answer is null && IsEnough();
        }

        // Few are counted; of more, any may be the last.
        bool IsEnough() => taken is { } into && limit is ConstantValue { Content: long and < MostAsked and var most }
            ? SizeOf(S.Get(into)!) is ConstantValue { Content: long size } && size >= most
            : _choices.Either();

        bool? Holds(Variable question, Value element) =>
            S.Get(question) is { } closure && IsClosure(closure) ? Choose(InvokeClosure(closure, new[] { element }, call) ?? Unknown(call, "answer")) : null;
    }

    /// <summary>Looking at an element, or asking it, reports, hands over, makes a copy or sums bytes up.</summary>
    private bool Acts(Value source, Value? predicate, IOperation at)
    {
        if (!MayAct(predicate) && !(source is TermValue { Kind: TermKind.Projection or TermKind.Slice } && source.Contains(MayAct)))
            return false;
        return MayHappen(() =>
        {
            var element = S.Object<ContainerObject>(Underlying(source)) is { Acquires: null } container ? SomeItem(container, null, at) ?? Unknown(at, "element") : MadeElement(source, at);
            Hold(element);

            // What makes copies as it is enumerated is known to whoever enumerates it.
            var before = S.Clone();
            element = ProjectThrough(source, element);
            Hold(element);
            var acts = !S.IsDead && HasTreatedAny(before);
            before = S.Clone();
            if (predicate is not null)
                InvokeClosure(predicate, new[] { element }, at);
            return acts || (!S.IsDead && (S.Copies.Any(copy => !copy.IsBorrowed && IsTreated(copy, before)) || before.Variables.Any(variable => IsSummedUp(variable.Value, S.Get(variable.Key)))));
        });
    }

    /// <summary>By the names in it the function may do more than look.</summary>
    private bool MayAct(Value? closure) => closure is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol function } &&
        (Contracts.For(function) != MemberContract.None || (SyntaxOf(function, Context.CancellationToken) is { } body && Contracts.MayMatter(body)));

    /// <summary>One of the copies that were there has been reported, handed over or released since.</summary>
    private bool HasTreatedAny(State before) => S.Copies.Any(copy => !copy.IsBorrowed && before.Object(copy.Id) is not null && IsTreated(copy, before));

    /// <summary>Reported, handed over or released since, or made since.</summary>
    private static bool IsTreated(CopyObject copy, State before) => before.Object(copy.Id) is CopyObject earlier
        ? (copy.HasReport && !earlier.HasReport) || copy.Release != earlier.Release || ((copy.Dangling | copy.NonDangling) & ~(earlier.Dangling | earlier.NonDangling)) != 0
        : before.Copies.All(known => !known.Site.Equals(copy.Site));

    /// <summary>Bytes went into the number that the variable holds.</summary>
    private static bool IsSummedUp(Value earlier, Value? now) =>
        now is AmountValue sum && (earlier is not AmountValue before || before.Terms.Length != sum.Terms.Length);
}
