using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>A loop over a copy's entries that stops before their end has gone through a range of them; code behind it may take the rest: <c>batch.Skip(i)</c>.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The index of such a loop, behind it, as a position like any other; any other number as it is.</summary>
    private Value Stopped(Value index, IOperation at) => LoopAround(at) is null ? AsPosition(index, at) : index;

    /// <summary>A later loop goes up to where such a one has stopped: <c>for (var j = 0; j &lt; split; j++)</c>.</summary>
    private Value StoppedBefore(Value index, Value bound, IOperation at) =>
        index is ConstantValue && bound is TermValue { Kind: TermKind.Index } && IsLoopCondition(at) && LoopAround(at) is { } loop && Frame.PlacesLeadingTo(loop).All(place => !place.Ancestors().Any(around => around is CommonForEachStatementSyntax || Loops.ConditionOf(around) is not null))
            ? AsPosition(bound, at)
            : bound;

    private Value AsPosition(Value index, IOperation at)
    {
        if (index is not TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int id, Arguments.Length: 0 } stands ||
            S.Object(id) is not IterationObject { IsPart: false, IsDown: false, IsFromPast: false, Width: null, Copies: 0 } iteration || !IsWhole(iteration.Source) ||
            S.Object<CopyObject>(Underlying(iteration.Source)) is null || S.Object<CopyObject>(iteration.Current) is not { } current)
        {
            return index;
        }

        // Where the entry under the index is counted already, what follows begins behind it.
        var isDone = stands.Kind == TermKind.NextIndex || current.HasReport || NumbersOf(current.Id).Count > 0;
        var position = new UnknownValue(Ids.Of(null, id, "stopped at"));
        var next = Arithmetic(BinaryOperatorKind.Add, position, Value.One, at);
        S.Rewrite(value => value.Equals(new TermValue(TermKind.Index, id)) ? position : value.Equals(new TermValue(TermKind.NextIndex, id)) ? next : null);
        EndAt((IterationObject)S.Object(id)!, isDone ? next : position, isDone, at);
        return stands.Kind == TermKind.Index ? position : next;
    }

    /// <summary>A <c>foreach</c> that is left has put the first elements into another list: they end at its count, <c>pages.RemoveRange(0, taken.Count)</c>.</summary>
    private void CutWhereStopped(int id, IOperation at)
    {
        if (S.Object(id) is not IterationObject { IsPart: false, HasGroups: true, Current: { } current } iteration || S.Object<ContainerObject>(iteration.Source) is not { Keyed.Length: 0, Segments.Length: 0 } list ||
            !NamesAfter(at.Syntax).Contains("RemoveRange"))
        {
            return;
        }

        var passed = iteration.Done.Append(current).ToArray();
        if (passed.SelectMany(item => OthersWith(iteration.Source, item)).FirstOrDefault(other => iteration.Done.All(other.AllItems.Contains) && other.AllItems.All(passed.Contains)) is { } taken)
            S.Put(list with { Segments = ImmutableArray.Create(new Segment(SizeOf(new ReferenceValue(taken.Id)), taken.AllItems.ToImmutableArray()), new Segment(null, list.Items.Except(taken.AllItems).ToImmutableArray())) });
    }

    /// <summary>The iteration has gone through the entries in front of the position, and goes no further.</summary>
    private void EndAt(IterationObject iteration, Value position, bool isCurrentDone, IOperation at)
    {
        var copy = Underlying(iteration.Source);
        if (isCurrentDone)
            FoldCurrent(ref iteration, copy, at.Syntax);
        End(iteration with { Source = iteration.IsPart ? iteration.Source : SliceOf(copy, Value.Zero, position, at), IsPart = true, HasPassed = iteration.Done.Length > 0 }, copy);
        Finish(iteration.Id);
    }
}
