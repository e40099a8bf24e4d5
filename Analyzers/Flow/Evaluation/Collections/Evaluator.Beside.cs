using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>What a loop looks at beside the element that it stands at, and other loops over the same elements within it.</summary>
internal sealed partial class Evaluator
{
    /// <summary>One that was only looked at beside the loop's own element, <c>pages[i + 1].Id</c>, is one of those to come, or of those done, again.</summary>
    private void PutBack(IterationObject iteration, Value source, SyntaxNode loop)
    {
        if (!iteration.HasGroups || S.Object<ContainerObject>(source) is not { } container)
            return;
        var groups = iteration.Done.Concat(iteration.ToCome).ToArray();
        foreach (var one in container.AllItems.OfType<ReferenceValue>().Where(item => !item.Equals(iteration.Current) && !groups.Contains(item)).ToArray())
        {
            var group = new ReferenceValue(Ids.LookedAtIn(one.Id, iteration.Id));
            if (groups.Contains(group) && !S.Variables.Values.Any(IsInHand) && AreAlike(one, group))
                Recency.Fold(S, one.Id, group.Id, condition => IsAskedAfter(condition, loop));

            // A number that was computed from it does not hold it.
            bool IsInHand(Value value) => value.Equals(one) || (value is TermValue { IsMeasure: false } term && term.Arguments.Any(IsInHand));
        }
    }

    /// <summary>
    /// The round has looked up all that its wide step passes over, <c>i += 2</c> after <c>if (i + 1 &lt; pages.Count) Report(pages[i + 1]);</c>: they are done as well.
    /// </summary>
    private bool StepsOverKnown(ref IterationObject iteration, Value width)
    {
        var id = iteration.Id;
        if (iteration.HasNext == false)
            return true;
        if (width is ConstantValue { Content: 2L } && S.Object(NextEntryOf(id)) is not null)
        {
            FoldDone(id, NextEntryOf(id), Ids.Of(null, id, "entries done"), Underlying(iteration.Source));
            S.Put(iteration = (IterationObject)S.Object(id)! with { HasNext = null, ToCome = default });
            return true;
        }

        if (width is not ConstantValue { Content: long and <= 4 and var step } || !iteration.HasGroups || S.Object<ContainerObject>(Underlying(iteration.Source)) is not { } container)
            return false;
        var passed = container.Keyed.Where(k => k.Key is TermValue { Kind: TermKind.NextIndex, Data: int own } ahead && own == id && (ahead.Arguments.IsEmpty || ahead[0] is ConstantValue { Content: long offset } && offset < step)).Select(k => k.Item).Distinct().ToArray();
        S.Put(iteration = iteration with { Done = iteration.Done.Concat(passed).Distinct().ToImmutableArray(), HasNext = null });
        return passed.Length >= step - 1;
    }

    private int NextEntryOf(int iteration) => Ids.Of(null, iteration, "next entry");

    /// <summary>The second entry of a round that takes two, <c>batch[i + 1]</c>; null of any other.</summary>
    /// <param name="met">The loop's own entry, where an index that comes from the end has met it.</param>
    private Value? NextEntry(CopyObject copy, Value key, IOperation at, bool isProjected, Value? met) =>
        key is TermValue { Kind: TermKind.NextIndex, Data: int id, Arguments.Length: 0 } && S.Object(id) is IterationObject { Width: null } iteration && RunsOver(iteration, new ReferenceValue(copy.Id)) &&
        Loops.Around(at.Syntax) is { } loop && (CountingLoop.StepOf(loop)?.By == 2 || _meetings.TryGetValue(loop, out var takesBoth) && takesBoth == true)
            ? met ?? iteration.ToCome.FirstOrDefault() ?? KeepNext(id, EntryOf(copy, NextEntryOf(id), at, isProjected: isProjected))
            : null;

    private Value? KeepNext(int iteration, Value? entry)
    {
        if (entry is not null)
            S.Put((IterationObject)S.Object(iteration)! with { ToCome = ImmutableArray.Create(entry) });
        return entry;
    }

    /// <summary>A loop within another that begins at, or behind, the element that the outer one stands at: <c>for (var j = i + 1; j &lt; pages.Count; j++)</c>.</summary>
    private bool StartsBeside(Value index, IOperation at) =>
        IsLoopCondition(at) && index is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int id, Arguments.Length: 0 } && id != Ids.Of(Frame, at.Syntax, "iteration") &&
        IndexVariable(index, at) is { } own && S.Variables.Any(v => !v.Key.Equals(own) && v.Value.Equals(new TermValue(TermKind.Index, id)));

    /// <summary>The loop stands at the last element: there are no others.</summary>
    private void ForgetToCome(IterationObject iteration, ContainerObject container)
    {
        LeaveElsewhere(iteration, container);
        S.Put(container with { Items = container.Items.Where(item => !iteration.ToCome.Contains(item)).ToImmutableArray() });
        foreach (var id in iteration.ToCome.SelectMany(ObjectsIn).Distinct().ToArray())
        {
            Recency.Remove(S, id);
            ForgetGroup(id);
        }
    }

    /// <summary>There were no others: a loop around this one stands at the only element.</summary>
    private void ForgetGroup(int id)
    {
        foreach (var around in S.Objects.Values.OfType<IterationObject>().Where(i => i.ToCome.Any(IsMeant)).ToArray())
            S.Put(around with { ToCome = around.ToCome.Where(group => !IsMeant(group)).ToImmutableArray(), Group = around.Group is { } group && IsMeant(group) ? around.Current : around.Group });

        // Nor has such a loop passed any, and its sums count none.
        var isPassed = S.Objects.Values.Any(around => around is IterationObject { Current: not null } outer && outer.Done.Any(IsMeant));
        S.Rewrite(v => IsMeant(v) ? Value.Null : isPassed && v is AmountValue sum && sum.Terms.Any(t => t.Copy == id) ? sum.Map(t => t.Copy == id ? null : t) : null);

        bool IsMeant(Value value) => value is ReferenceValue gone && gone.Id == id;
    }
}
