using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Loops that take every second element, <c>for (var i = 1; i &lt; pages.Length; i += 2)</c>, and loops that go from both ends to the middle.</summary>
internal sealed partial class Evaluator
{
    private const string EverySecond = "every second";

    private readonly Dictionary<SyntaxNode, bool?> _meetings = new();

    /// <summary>Those under even indexes, or under odd ones: the two halves are all elements.</summary>
    private Value? SecondsFrom(Value source, Value from, Variable index, IOperation at)
    {
        if (from is not ConstantValue { Content: 0L or 1L } || !TakesEverySecond(index, at))
            return null;
        var isFromFirst = from.Equals(Value.Zero);
        var isTaken = isFromFirst ? IsUnderEven(AnyElement) : Not(IsUnderEven(AnyElement));
        if (S.Object<CopyObject>(source) is not null)
            return new TermValue(TermKind.Slice, SliceKind.Part, source, isTaken);
        if (S.Object<ContainerObject>(source) is not { IsSummarized: true } container || !container.Items.Any() || HalfOf(container, isTaken, at, EverySecond) is not { } half)
            return null;
        if (isFromFirst && S.Object<ContainerObject>(half) is { } first)
            S.Put(first with { IsEmpty = container.IsEmpty });
        return half;
    }

    private static TermValue IsUnderEven(Value element) =>
        Assumptions.EqualTerm(new TermValue(TermKind.Operator, BinaryOperatorKind.Remainder, new TermValue(TermKind.KeyOf, null, element), new ConstantValue(2L)), Value.Zero);

    /// <summary><c>i % 2 == 1</c>, as a condition on the element that the loop stands at.</summary>
    private Value? IsUnderEven(Value index, Value rest) =>
        index is TermValue { Kind: TermKind.Operator, Data: BinaryOperatorKind.Remainder } divided && divided[1] is ConstantValue { Content: 2L } && rest is ConstantValue { Content: 0L or 1L } && ElementUnder(divided[0]) is { } element
            ? Simplify(rest.Equals(Value.Zero) ? IsUnderEven(element) : Not(IsUnderEven(element)))
            : null;

    private bool IsOfSeconds(IterationObject iteration, IOperation at) =>
        iteration.Source is ReferenceValue half ? half.Id == Ids.Of(Frame, at.Syntax, "container", EverySecond) : RangeOf(iteration.Source)?.AsPredicate().Contains(IsUnderEven(AnyElement).Equals) == true;

    /// <summary>The loop looks at no other element beside its own: not at <c>pages[i + 1]</c>.</summary>
    private static bool TakesEverySecond(Variable index, IOperation at) =>
        index.Owner is ILocalSymbol { Name: var name } && CountingLoop.StepOf(at.Syntax.Parent) is { By: 2 } step && PageSteps.BodyOf((StatementSyntax)at.Syntax.Parent!) is { } body &&
        !Locals.NamesIn(body, name).Any(used => !step.Target.Parent!.Contains(used) &&
            (used.Parent is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression or (int)SyntaxKind.SubtractExpression } or PrefixUnaryExpressionSyntax or PostfixUnaryExpressionSyntax or AssignmentExpressionSyntax || IsStartHere(used)));

    /// <summary>
    /// <c>for (int i = 0, j = pages.Length - 1; i &lt;= j; i++, j--)</c>: one from the start and, where another is left, one from the end. Nothing but their order tells this from a loop that takes two neighbours a round.
    /// </summary>
    private Value? CompareEnds(BinaryOperatorKind kind, Value left, Value right, IOperation at)
    {
        if (at is not IBinaryOperation { Subject: ILocalReferenceOperation { Local: var low }, Bound: ILocalReferenceOperation { Local: var high } })
            return AdvanceByPairs(kind, right, at);
        if (at.Syntax.Parent is { } loop && Loops.ConditionOf(loop) == at.Syntax)
        {
            return kind is BinaryOperatorKind.LessThanOrEqual or BinaryOperatorKind.LessThan && TakesBoth(loop, low.Name, high.Name) is { } takesBoth
                ? AdvanceFromEnds(Variable.Of(low), Variable.Of(high), takesBoth, leavesLast: kind == BinaryOperatorKind.LessThan, at)
                : null;
        }

        if (MeetingAt(left) is not null)
            return Comparisons.Mirrored(kind) is { } mirrored ? Compare(mirrored, right, left) : null;
        return Compare(kind, left, right);

        Value? Compare(BinaryOperatorKind comparison, Value one, Value other)
        {
            if (MeetingAt(other) is not { } iteration || one is not TermValue { Kind: TermKind.Index or TermKind.NextIndex, Arguments.Length: 0 } start || !Equals(start.Data, iteration.Id))
                return null;
            return (start.Kind, comparison) switch
            {
                (TermKind.Index, BinaryOperatorKind.LessThan or BinaryOperatorKind.NotEquals) or (TermKind.NextIndex, BinaryOperatorKind.LessThanOrEqual) => HasBeside(iteration, 1, isBefore: false),
                (TermKind.Index, BinaryOperatorKind.GreaterThanOrEqual or BinaryOperatorKind.Equals) or (TermKind.NextIndex, BinaryOperatorKind.GreaterThan) => HasBeside(iteration, 1, isBefore: false) is { } hasOther ? Not(hasOther) : null,
                _ => null,
            };
        }
    }

    /// <summary>The index that comes from the end.</summary>
    private static TermValue FromEnd(int iteration) => new(TermKind.NextIndex, iteration, Value.One);

    private IterationObject? MeetingAt(Value index) =>
        index is TermValue { Kind: TermKind.NextIndex, Data: int id, Arguments: [ConstantValue { Content: 1L }] } ? S.Object(id) as IterationObject : null;

    /// <summary>What stands under the index from the end: the loop's own element where the two have met, else one of those to come, as under the next index.</summary>
    private Value AsNext(Value index, out Value? met)
    {
        met = null;
        if (MeetingAt(index) is not { } iteration)
            return index;
        if (Value.False.Equals(HasBeside(iteration, 1, isBefore: false)))
            met = iteration.Current;
        return new TermValue(TermKind.NextIndex, iteration.Id);
    }

    private Value? AdvanceFromEnds(Variable low, Variable high, bool takesBoth, bool leavesLast, IOperation at)
    {
        var id = Ids.Of(Frame, at.Syntax, "iteration");
        if (!IsRunning(id, low) && (S.Get(high) is not { } last || Value.OneAbove(last) is not { } size || !BeginByTwo(id, low, size, at)))
            return null;
        var (isThere, isLast) = MoveByTwo(id, takesBoth, leavesLast, at);
        if (S.IsDead)
            return isThere;
        if (isThere.Equals(Value.True) || isLast)
        {
            var place = isLast && S.Object(id) is IterationObject left && S.Object<CopyObject>(left.Source) is not null ? EndBeforeLast(left, at) : new TermValue(TermKind.Index, id);
            S.Set(low, place);
            S.Set(high, takesBoth && !isLast ? FromEnd(id) : place);
            return isThere;
        }

        var (passed, passedFromEnd) = (new UnknownValue(Ids.Of(null, id, "old index")), new UnknownValue(Ids.Of(null, id, "old index from the end")));
        S.Set(low, passed);
        S.Set(high, passedFromEnd);
        Tell(new TermValue(TermKind.Less, null, passedFromEnd, passed), true);
        return isThere;
    }

    /// <summary><c>for (; i + 1 &lt; pages.Length; i += 2)</c> goes on where two are left, and may leave the last one.</summary>
    private Value? AdvanceByPairs(BinaryOperatorKind kind, Value right, IOperation at)
    {
        if (kind is not (BinaryOperatorKind.LessThan or BinaryOperatorKind.LessThanOrEqual) || at.Syntax is not BinaryExpressionSyntax { Parent: { } loop } condition || Loops.ConditionOf(loop) != condition || at is not IBinaryOperation { Subject: var left })
            return null;
        var (counter, size) = left is IBinaryOperation { OperatorKind: BinaryOperatorKind.Add, LeftOperand: ILocalReferenceOperation above, RightOperand.ConstantValue: { HasValue: true, Value: int ahead } }
            ? (above, ahead == (kind == BinaryOperatorKind.LessThan ? 1 : 2) ? right : null)
            : (left as ILocalReferenceOperation, kind == BinaryOperatorKind.LessThan ? Value.OneAbove(right) : null);
        if (counter is null || size is null || !StepsByTwo(loop, counter.Local.Name))
            return null;
        var (id, index) = (Ids.Of(Frame, at.Syntax, "iteration"), Variable.Of(counter.Local));
        if (!IsRunning(id, index) && !BeginByTwo(id, index, size, at))
            return null;
        var (isThere, isLast) = MoveByTwo(id, takesBoth: true, leavesLast: true, at);
        if (S.IsDead || S.Object(id) is not IterationObject iteration)
            return isThere;
        S.Set(index, isLast && S.Object<CopyObject>(iteration.Source) is not null ? EndBeforeLast(iteration, at) : isThere.Equals(Value.True) || isLast ? new TermValue(TermKind.Index, id) : After(iteration));
        if (!isThere.Equals(Value.True))
        {
            var rest = new TermValue(TermKind.Operator, BinaryOperatorKind.Remainder, size, new ConstantValue(2L));
            Tell(Equality(rest, isLast ? Value.One : Value.Zero), true);
        }

        return isThere;
    }

    /// <summary>A loop over a copy's entries has come to all but one, which is taken to be the last; the result is its index.</summary>
    private Value EndBeforeLast(IterationObject iteration, IOperation at)
    {
        var last = Arithmetic(BinaryOperatorKind.Subtract, SizeOf(iteration.Source)!, Value.One, at);
        EndAt(iteration, last, isCurrentDone: false, at);
        return last;
    }

    private static bool StepsByTwo(SyntaxNode loop, string name) => Writes.In(loop, name).Any(write => write.Node.Increment?.By == 2);

    private bool IsRunning(int id, Variable index) =>
        S.Get(index) is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int running } && running == id && S.Object(id) is IterationObject;

    private bool BeginByTwo(int id, Variable index, Value size, IOperation at)
    {
        if (!Value.Zero.Equals(S.Get(index)) || IndexedBy(index, at) is not { } source || !IsSizeOf(size, source) || S.Object<ContainerObject>(source) is { } container && (container.Acquires is not null || IteratesExactly(container)))
            return false;
        Begin(id, source, isPart: false);
        if (S.Object(id) is IterationObject begun)
            S.Put(begun with { Base = source, From = Value.Zero });
        return true;
    }

    /// <param name="leavesLast">A single one that is left is not gone to any more; the index stands at it.</param>
    private (Value IsThere, bool IsLast) MoveByTwo(int id, bool takesBoth, bool leavesLast, IOperation at)
    {
        if (takesBoth && S.Object(id) is IterationObject { Current: not null } iteration && !StepsOverKnown(ref iteration, new ConstantValue(2L)))
            S.Put(iteration with { IsPart = true });
        var isThere = MoveNext(id, at);
        var isLast = leavesLast && !S.IsDead && isThere.Equals(Value.True) && S.Object(id) is IterationObject entered && Value.False.Equals(HasBeside(entered, 1, isBefore: false));
        return (isLast ? Value.False : isThere, isLast);
    }

    /// <summary>It can only be so.</summary>
    private void Tell(Value condition, bool truth)
    {
        if (!S.IsDead && Choose(condition) != truth)
            S.IsDead = true;
    }

    /// <summary><c>pages[pages.Length - 1]</c>, where a loop has found that it stands at the last.</summary>
    private Value? LastUnder(ContainerObject container, Value key) => Value.OneAbove(key) is { } size && !container.IsExact
        ? S.Objects.Values.OfType<IterationObject>().FirstOrDefault(i => i is { HasNext: false, Current: not null, IsDown: false, IsPart: false, HasGroups: true, Width: null, To: null } && i.Source.Equals(new ReferenceValue(container.Id)) && IsSizeOf(size, i.Source))?.Current
        : null;

    /// <summary>Whether each round takes one from both ends, or from either of them, <c>if (…) Report(pages[low++]); else Report(pages[high--]);</c>; null where it does something else.</summary>
    private bool? TakesBoth(SyntaxNode loop, string low, string high)
    {
        if (!_meetings.TryGetValue(loop, out var known))
            _meetings.Add(loop, known = Find());
        return known;

        bool? Find()
        {
            var nodes = loop.DescendantNodes().ToArray();
            if (nodes.OfType<AssignmentExpressionSyntax>().Any(set => set.Left is ElementAccessExpressionSyntax or TupleExpressionSyntax) ||
                StepOf(low, WriteKind.Raised) is not { } raised || StepOf(high, WriteKind.Lowered) is not { } lowered)
            {
                return null;
            }

            var (around, aroundOther) = (Branches(raised).ToArray(), Branches(lowered).ToArray());
            if (around.Length == 0 && aroundOther.Length == 0)
                return true;
            return around is [var branch] && aroundOther is [var other] && branch != other && branch.Parent == other.Parent && !nodes.OfType<BinaryExpressionSyntax>().Any(asked => Compares(asked) && Loops.ConditionOf(loop) != asked) ? false : null;

            // The only step of the index, by one.
            SyntaxNode? StepOf(string name, WriteKind kind) => Writes.In(loop, name).ToArray() is [var only] && only.Kind == kind ? only.Node : null;
        }

        // What runs only in some rounds; not a branch for where the two have not met.
        IEnumerable<SyntaxNode> Branches(SyntaxNode step) => step.AncestorsAndSelf().TakeWhile(node => node != loop).Where(node => node.Parent switch
        {
            IfStatementSyntax fork => node != fork.Condition && !(fork.Condition is BinaryExpressionSyntax asked && Compares(asked)),
            ConditionalExpressionSyntax fork => node != fork.Condition,
            ElseClauseSyntax => false,
            ForStatementSyntax or WhileStatementSyntax or DoStatementSyntax or CommonForEachStatementSyntax or SwitchSectionSyntax or SwitchExpressionArmSyntax or AnonymousFunctionExpressionSyntax => node.Parent != loop,
            _ => false,
        });

        bool Compares(BinaryExpressionSyntax asked) =>
            asked is { Left: IdentifierNameSyntax { Identifier.ValueText: var one }, Right: IdentifierNameSyntax { Identifier.ValueText: var other } } && (one == low && other == high || one == high && other == low);
    }
}
