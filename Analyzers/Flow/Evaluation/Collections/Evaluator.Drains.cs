using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Queues and stacks of a copy's entries, <c>new Queue&lt;Record>(batch)</c>: taking them out one by one is an iteration over the entries, which ends where the queue is empty.
/// </summary>
internal sealed partial class Evaluator
{
    private int DrainOf(int queue) => Ids.Of(null, queue, "drained");

    /// <summary>Whether there is an entry that comes next; null where the collection does not hold the entries of one copy.</summary>
    private bool? IsOneAhead(ContainerObject queue, IOperation at)
    {
        var id = DrainOf(queue.Id);
        if (S.Object(id) is not IterationObject drain)
        {
            var entries = AsEntries(new ReferenceValue(queue.Id));
            if (entries is not TermValue)
            {
                // Those of several copies are gone through as they are now.
                if (!HasEntries(entries) || queue.Owner is not null)
                    return null;
                entries = MakeContainer(at.Syntax, queue.AllItems.Distinct(), isExact: false, "drained");
            }

            Begin(id, entries, isPart: false);
            S.Put((IterationObject)S.Object(id)! with { Beside = queue.Id });

            // Whoever goes through the queue besides meets only what is left.
            LeaveSome(new ReferenceValue(queue.Id), null, at);
        }
        else if (drain.IsAhead)
        {
            return true;
        }

        var isThere = MoveNext(id, at).Equals(Value.True);
        if (S.IsDead)
            return isThere;
        if (isThere)
            S.Put((IterationObject)S.Object(id)! with { IsAhead = true });
        else
            Finish(id);
        if (!isThere && S.Object(queue.Id) is ContainerObject drained)
            S.Put(Changed(drained) with { Items = EquatableArray<Value>.Empty, Keyed = EquatableArray<KeyedItem>.Empty, IsExact = true, IsEmpty = true });
        return isThere;
    }

    /// <summary>Methods that take the next entry, or look at it; null for any other, and for other collections.</summary>
    private Value? Drained(IInvocationOperation call, IMethodSymbol method, Value target, Value[] values)
    {
        if (method.Name is "Enqueue" or "Push" or "Add" && values is [var added] && IsPutBack(target, added))
            return Value.Null;
        if (method.Name == "RemoveAt" && DrainAhead(target) is { } emptying)
        {
            TakeAhead(emptying.Beside);
            return Value.Null;
        }

        if (method.Name is not ("Dequeue" or "Pop" or "Peek" or "TryDequeue" or "TryPop" or "TryPeek" or "TryTake") || S.Object<ContainerObject>(target) is not { } queue)
            return null;

        // One look at the first entry takes nothing out.
        if ((method.Name is "Peek" or "TryPeek" && S.Object(DrainOf(queue.Id)) is null && !Loops.IsInLoop(call.Syntax)) || IsOneAhead(queue, call) is not { } isThere)
            return null;
        var isTried = method.Name.StartsWith("Try", System.StringComparison.Ordinal);
        if (S.IsDead || (!isThere && !isTried))
            return Impossible();
        var next = isThere && S.Object(DrainOf(queue.Id)) is IterationObject { Current: { } current } ? current : Value.Null;
        if (isThere && !method.Name.EndsWith("Peek", System.StringComparison.Ordinal))
            TakeAhead(queue.Id);
        if (!isTried)
            return next;
        if (call.Arguments.FirstOrDefault(a => a.Parameter?.RefKind == RefKind.Out) is { } output)
            Assign(output.Value, next, call);
        return Value.Boolean(isThere);
    }

    /// <summary>The iteration whose entry was asked for, and is still in the collection.</summary>
    private IterationObject? DrainAhead(Value collection) =>
        collection is ReferenceValue queue && S.Object(queue.Id) is ContainerObject && S.Object(DrainOf(queue.Id)) is IterationObject { IsAhead: true, Current: not null } drain ? drain : null;

    private void TakeAhead(int queue)
    {
        S.Put((IterationObject)S.Object(DrainOf(queue))! with { IsAhead = false });
        S.Put(Changed((ContainerObject)S.Object(queue)!));
    }

    /// <summary>The entry that was taken out last is in the queue again: it is still to come. Where it was the first, and no number counts it, all is as it was.</summary>
    private bool IsPutBack(Value collection, Value entry)
    {
        if (S.Object<ContainerObject>(collection) is not { } queue || S.Object(DrainOf(queue.Id)) is not IterationObject { IsAhead: false } drain || !entry.Equals(drain.Current))
            return false;
        if (IsUntouched(drain) && AsBefore(drain) is { } all)
        {
            Finish(drain.Id);
            S.Put(Changed(queue) with { Items = all, Keyed = EquatableArray<KeyedItem>.Empty, IsEmpty = false });
        }
        else
        {
            S.Put(drain with { IsAhead = true });
        }

        return true;
    }

    /// <summary>The iteration stands at its first element, to which nothing was done.</summary>
    private bool IsUntouched(IterationObject drain) =>
        S.Object(drain.Copies) is not IterationObject { IsFirst: not true } &&
        (S.Object<CopyObject>(drain.Current) is not { } entry || ((drain.IsFirst ?? drain.Copies != 0) && !entry.HasReport && NumbersOf(entry.Id).Count == 0));

    /// <summary>What the queue held when the iteration began.</summary>
    private ImmutableArray<Value>? AsBefore(IterationObject drain) =>
        S.Object(drain.Copies) is IterationObject copies ? S.Object<ContainerObject>(copies.Source)?.Items.Items : EntriesIn(drain.Source) is { } all ? ImmutableArray.Create(all) : null;

    /// <summary><c>while (queue.Count > kept)</c> around code that takes the next out asks whether there is one; above a limit the loop may stop before any.</summary>
    private Value? AdvanceDrain(BinaryOperatorKind kind, Value kept, IOperation at)
    {
        var isToEnd = kept.Equals(Value.Zero);
        if (!(kind == BinaryOperatorKind.GreaterThan || (kind == BinaryOperatorKind.NotEquals && isToEnd)) || at is not IBinaryOperation { Subject: IPropertyReferenceOperation { Property.Name: "Count", Instance: { } queue } } ||
            Loops.Around(at.Syntax) is not { } loop || Loops.ConditionOf(loop)?.Contains(at.Syntax) != true ||
            (!loop.DescendantNodes().OfType<MemberAccessExpressionSyntax>().Any(member => member.Name.Identifier.ValueText is "Dequeue" or "Pop") && !ListEnds.IsEmptiedFromOne(loop, queue.Syntax)) ||
            S.Object<ContainerObject>(Changeable(Evaluate(queue), at)) is not { } entries)
        {
            return null;
        }

        if (isToEnd)
            return IsOneAhead(entries, at) is { } isThere ? Value.Boolean(isThere) : null;
        return !HasEntries(new ReferenceValue(entries.Id)) ? null : !_choices.Either() ? Value.False : IsOneAhead(entries, at) is not { } isAbove ? null : isAbove ? Value.True : Impossible();
    }

    /// <summary>Code behind a loop that took out some entries goes through the queue: those were the entries up to some position, and the queue has the ones from there on.</summary>
    private void StopDrain(Value queue, IOperation at)
    {
        if (S.Object<ContainerObject>(queue) is not { } container || S.Object(DrainOf(container.Id)) is not IterationObject { IsAhead: false, IsPart: false, Copies: 0 } drain || !IsWhole(drain.Source) ||
            at.Syntax.Ancestors().Any(around => Loops.ConditionOf(around) is not null && (TakesNext(around) || around.DescendantTokens().Any(token => token.Text == "RemoveAt"))))
        {
            return;
        }

        var position = Unknown(at, "drained up to");
        EndAt(drain, position, isCurrentDone: true, at);
        LeaveViews(container, container.AllItems, _ => EntriesIn(SliceOf(Underlying(drain.Source), position, null, at)));
    }
}
