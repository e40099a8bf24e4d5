using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Queries that put elements beside something else: an index, the elements of another sequence, others with the same key.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Each element with its index.</summary>
    private Value? Indexed(IInvocationOperation call, Value source)
    {
        var all = Enumerate(source, call);
        if (IsOfEntries(all) || (call.Syntax.Parent is CommonForEachStatementSyntax && S.Object<ContainerObject>(all) is { IsExact: false } many && many.AllItems.All(IsCopyOrRow)))
            return new TermValue(TermKind.Projection, EntryShape.Indexed, all, Value.Null);
        return S.Object<ContainerObject>(Underlying(all)) is { } container
            ? MakeContainer(call.Syntax, Shown(container, all, call).Select((item, i) => Pair(NoCopy(call, i), item)).ToArray(), container.IsExact && !IsPartial(all), "indexed")
            : null;
    }

    /// <summary>The index of the element, of which nothing else is known, that a loop over all of them stands at: zero in its first round, and in no other. Null of any other value.</summary>
    private Value? RoundOf(Value element)
    {
        if (element is not UnknownValue || S.Objects.Values.OfType<IterationObject>().FirstOrDefault(i => i is { IsPart: false, IsFirst: not null } && element.Equals(i.Current)) is not { } loop)
            return null;
        if (loop.IsFirst == true)
            return Value.Zero;
        var later = Anew(new UnknownValue(Ids.Of(null, loop.Id, "round")));
        LearnRange(later, (1, long.MaxValue));
        return later;
    }

    /// <summary>Elements of two sequences side by side.</summary>
    private Value? Zipped(IInvocationOperation call, Value[] values)
    {
        var mark = _held;
        var sides = InOrder(values.Take(2).Select(side => (Func<Value>)(() => IsOfCopies(side) ? Enumerate(side, call) : side)).ToArray());
        Drop(mark);
        var containers = sides.Select(side => IsPartial(side) || IsOfKeys(side) ? null : S.Object<ContainerObject>(Underlying(side))).ToArray();
        if (containers is not [var first, var second] || (first ?? second) is not { } either)
            return null;
        if (first is null || second is null)
        {
            var other = first is null ? 0 : 1;
            return IsOfCopies(sides[other]) ? null : Paired(either, isFirst: second is null, either.IsExact, isWhole: !IsCutShort(call.Arguments.ElementAtOrDefault(other)?.Value));
        }

        var areExact = first.IsExact && second.IsExact;
        if (!areExact && IsOfData(first) != IsOfData(second))
            return Paired(IsOfData(first) ? second : first, isFirst: IsOfData(second), isExact: false, isWhole: AreAsLong(Underlying(sides[0]), Underlying(sides[1])));
        var (left, right) = areExact ? (first.AllItems.ToArray(), second.AllItems.ToArray()) : (Summarize(first).ToArray(), Summarize((ContainerObject)S.Object(second.Id)!).ToArray());
        return left.Length != right.Length || (!areExact && left.Length > 1) ? null : Made([.. left.Zip(right, Pair)], areExact);

        bool IsOfCopies(Value side) => HasElements(side) && !IsOfKeys(side);

        static bool IsOfData(ContainerObject side) => (side with { Length = null, Filled = null }).HoldsOnlyData;

        // Beside names or numbers: all of them where these are as many.
        Value Paired(ContainerObject side, bool isFirst, bool isExact, bool isWhole)
        {
            var items = isWhole ? side.AllItems : Shown(side, new TermValue(TermKind.Slice, SliceKind.Part, new ReferenceValue(side.Id)), call);
            return Made(items.Select((item, i) => isFirst ? Pair(item, NoCopy(call, i)) : Pair(NoCopy(call, i), item)).ToArray(), isExact && isWhole);
        }

        Value Made(Value[] pairs, bool isExact) => MakeContainer(
            call.Syntax, values.Length > 2 && IsClosure(values[2]) ? [.. pairs.Select(pair => ForEveryOne(pair, one => InvokeClosure(values[2], [.. ((TermValue)one).Arguments], call) ?? one))] : pairs, isExact, "zipped");
    }

    /// <summary>A sequence of which nothing is known is taken to be as long as the copies beside it, unless the code cuts it short: <c>names.Skip(1)</c>.</summary>
    private static bool IsCutShort(IOperation? sequence) =>
        (sequence is IConversionOperation { OperatorMethod: null } conversion ? conversion.Operand : sequence) is IInvocationOperation { TargetMethod.Name: "Skip" or "SkipLast" };

    /// <summary>The same elements in groups, none of them empty. Of a copy's entries a group is part of the copy, as one entry is.</summary>
    private Value? Grouped(IInvocationOperation call, Value source, Value? selector = null)
    {
        if (selector is not null && source is TermValue { Kind: TermKind.Projection } && new TermValue(TermKind.Projection, null, source, selector) is { IsTooDeep: false } selected)
            return Grouped(call, selected);
        var all = Enumerate(source, call);
        if ((IsOfEntries(all) || S.Object<CopyObject>(Underlying(all)) is { IsBorrowed: false }) && all is not TermValue { Kind: TermKind.Projection })
        {
            var ofEntries = new TermValue(TermKind.Slice, SliceKind.Whole, all);
            return selector is null ? ofEntries : new TermValue(TermKind.Projection, null, ofEntries, selector);
        }

        if (selector is null && EntriesIn(all) is not null)
            return new TermValue(TermKind.Projection, EntryShape.Group, IsPartial(all) ? new TermValue(TermKind.Slice, SliceKind.Part, Underlying(all)) : Underlying(all), Over(all, AnyElement));
        if (S.Object<ContainerObject>(Underlying(all)) is not { } container || all is TermValue { Kind: TermKind.Projection })
            return null;
        container = Loosened(container);

        // In the groups they are no longer known one by one, and so they are not where they come from.
        if (container.IsExact && CopiesIn(all).Count > 0)
            S.Put(container = container with { IsExact = false, IsEmpty = false });
        var groups = GroupsOf(container, call.Syntax, group => selector is null ? group : new TermValue(TermKind.Projection, null, group, selector));
        return IsPartial(all) ? new TermValue(TermKind.Slice, SliceKind.Part, groups) : groups;
    }

    /// <summary>What a delegate makes of each key with its group.</summary>
    private Value? GroupResults(IInvocationOperation call, Value source, Value result)
    {
        if (IsOfEntries(source))
            return new TermValue(TermKind.Projection, EntryShape.Result, source, result);
        if (Grouped(call, source) is not { } groups || S.Object<ContainerObject>(Underlying(groups)) is not { } container)
            return null;
        var made = new List<Value>();
        foreach (var group in container.AllItems.ToArray())
            made.Add(ForEveryOne(group, one => InvokeClosure(result, new[] { Unknown(call, "key"), one }, call) ?? one));
        var results = MakeContainer(call.Syntax, made, isExact: false, part: "results");
        return IsPartial(groups) ? new TermValue(TermKind.Slice, SliceKind.Part, results) : results;
    }

    private static Value Pair(Value first, Value second) => new TermValue(TermKind.Tuple, new[] { "Item1", "Item2" }, first, second);

    private UnknownValue NoCopy(IOperation at, int index) => new(Ids.Of(Frame, at.Syntax, "index", index.ToString(System.Globalization.CultureInfo.InvariantCulture)));
}
