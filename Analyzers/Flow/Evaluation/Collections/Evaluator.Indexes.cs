using System;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Loops that count an index: comparing it with the bound is the step to the next element.</summary>
internal sealed partial class Evaluator
{
    /// <summary>A comparison of a loop index with the size of what it runs over is the loop's step to the next element.</summary>
    private Value? AdvanceByIndex(BinaryOperatorKind kind, Value left, Value right, IOperation at)
    {
        if (kind == BinaryOperatorKind.LessThan && left.Equals(Value.Zero) && RemovesFirst(right, at))
            return Value.False;
        if (AdvanceInGrid(left, at) is { } inGrid)
            return inGrid;
        if (MoveDown(kind, left, right, at) is { } isMoved)
            return isMoved;

        // `while (true) { if (i == pages.Length) break;` goes on where this does not hold.
        if ((Loops.LeftAtStartBy(at.Syntax)?.When ?? Loops.LeftAtEndBy(at.Syntax)) == true && GoesOnAt(kind) is { } goesOn)
            return Advance(goesOn, left, right, at) is { } isThere ? Not(isThere) : null;
        return Advance(kind, left, right, at);

        static BinaryOperatorKind? GoesOnAt(BinaryOperatorKind left) => left switch
        {
            BinaryOperatorKind.Equals => BinaryOperatorKind.NotEquals,
            BinaryOperatorKind.GreaterThanOrEqual => BinaryOperatorKind.LessThan,
            BinaryOperatorKind.GreaterThan => BinaryOperatorKind.LessThanOrEqual,
            BinaryOperatorKind.LessThan => BinaryOperatorKind.GreaterThanOrEqual,
            _ => null,
        };
    }

    private Value? Advance(BinaryOperatorKind kind, Value left, Value right, IOperation at)
    {
        if (PageLoopAt(at) is { } pages)
            return pages.Index is TermValue { Kind: TermKind.Index or TermKind.NextIndex } page ? Continue(page, pages.Source) : Start(pages.Source, pages.Counter, isPart: false, pages.Index, pages.End, pages.Source, width: pages.Width);

        if (PartFilledBy(at) is { } filled && IndexVariable(left, at) is { } counting)
            return IsRunning(Ids.Of(Frame, at.Syntax, "iteration"), counting) ? Continue((TermValue)left, filled) : Start(filled, counting, isPart: false, Value.Zero, null, right, isAll: true);

        // `i-- > 0` asks before it counts down: the new index is at least zero.
        if (kind == BinaryOperatorKind.GreaterThan && right.Equals(Value.Zero) &&
            at is IBinaryOperation { Subject: IIncrementOrDecrementOperation { Kind: OperationKind.Decrement, IsPostfix: true, Target: var counted } } &&
            PlainVariable(counted) is { } countedDown && S.Get(Variable.Of(countedDown)) is { } lowered)
        {
            (kind, left) = (BinaryOperatorKind.GreaterThanOrEqual, lowered);
        }

        // Counting down to one and no further leaves the first.
        if (kind == BinaryOperatorKind.GreaterThanOrEqual && right is ConstantValue { Content: 1L } && IsLoopCondition(at))
            (kind, right) = (BinaryOperatorKind.GreaterThan, Value.Zero);

        if (AdvanceDrain(kind, right, at) is { } isLeft)
            return isLeft;

        right = StoppedBefore(left, right, at);

        // An index that an earlier loop has brought to the end, or to the last element.
        if (left.Equals(right) || (right.Equals(Value.OneAbove(left)) && kind == BinaryOperatorKind.LessThan && !Loops.IsInLoop(at.Syntax)))
            return null;
        if (kind == BinaryOperatorKind.LessThan && (left is not TermValue { Kind: TermKind.Index or TermKind.NextIndex } || IsFirstOfPage(left)) && LimitBeside(at) is { } limit && !limit.Equals(right))
        {
            // `i < list.Count && i < start + 50`: to the end of the page, or of all.
            if (IsFirstOfPage(left) && (PagedBy(limit) is { Base: { } } ? limit : right) is var last && PagedBy(last) is { Base: { } whole } && IndexVariable(left, at) is not null)
                return Up(left, whole, last);
            var taken = IndexVariable(left, at) is { } counter ? IndexedBy(counter, at) : null;
            var (all, end) = (Sized(right), limit);
            if (all is null)
                (all, end) = (Sized(limit), right);
            if (all is not null && IsFixed(end))
                return Up(left, all, end);

            Value? Sized(Value size) => SizeBound(size) ?? (taken is not null && IsSizeOf(size, taken) ? taken : null);
        }

        // Within the loop the index is below where it ends.
        if (kind is BinaryOperatorKind.GreaterThanOrEqual or BinaryOperatorKind.Equals && left is TermValue { Kind: TermKind.Index, Data: int inner } && S.Object(inner) is IterationObject { To: { } highest, IsDown: false, IsFromPast: false } && highest.Equals(right))
            return Value.False;
        if (kind == BinaryOperatorKind.GreaterThan && left is TermValue { Kind: TermKind.Index, Data: int within } && S.Object(within) is IterationObject { Base: { } counts, IsDown: false } && IsSizeOf(right, counts))
            return Value.False;

        // `i >= kept` leaves the first ones.
        if (kind is BinaryOperatorKind.GreaterThan or BinaryOperatorKind.GreaterThanOrEqual && IsFixed(right) && !right.Equals(Value.Zero) && IsLoopCondition(at) && (IsGoingDown(left) || IsLastIndex(left, at)))
            return Down(left, kind == BinaryOperatorKind.GreaterThan ? Arithmetic(BinaryOperatorKind.Add, right, Value.One, at) : right);

        switch (kind)
        {
            case BinaryOperatorKind.LessThanOrEqual when UpFromOne(left, right, at) is { } isThere:
                return isThere;
            case BinaryOperatorKind.GreaterThan or BinaryOperatorKind.NotEquals when IsFixed(right) && DownFromPast(left, right, at) is { } isThere:
                return isThere;
            case BinaryOperatorKind.GreaterThanOrEqual when right is ConstantValue { Content: long and > 0 and var least } && DownFromPast(left, new ConstantValue(least - 1), at) is { } isThere:
                return isThere;
            case BinaryOperatorKind.GreaterThan when right.Equals(Value.Zero) && (left is TermValue { Kind: TermKind.Index or TermKind.NextIndex } || IsLastIndex(left, at)):
                return Down(left, Value.One);
            case BinaryOperatorKind.GreaterThan when right is ConstantValue { Content: -1L }:
                return Down(left, Value.Zero);
            case BinaryOperatorKind.LessThan when RingWithin(left, right, at) is { } ring:
                return AtHead(Up(left, ring, null), ring, at);
            case BinaryOperatorKind.LessThan or BinaryOperatorKind.NotEquals when RingBetween(left = Unwound(left), right, at) is { } ring:
                return left is TermValue { Kind: TermKind.NextIndex or TermKind.Index } inRing ? Continue(inRing, ring) : Start(ring, IndexVariable(left, at)!.Value, isPart: false, Value.Zero, null, right);
            case BinaryOperatorKind.LessThan when SizeBound(right, left, at) is { } bound:
                return Up(left, bound, null);
            case BinaryOperatorKind.NotEquals when IsIndex(left) && SizeBound(right, left, at) is { } bound:
                return Up(left, bound, null);
            case BinaryOperatorKind.LessThanOrEqual when Value.OneAbove(right) is { } above && SizeBound(above, left, at) is { } bound:
                return Up(left, bound, null);
            case BinaryOperatorKind.LessThanOrEqual when right is not ConstantValue && SizeBound(new TermValue(TermKind.Add, null, right, Value.One), left, at) is { } bound:
                return Up(left, bound, null);
            case BinaryOperatorKind.LessThan when right is TermValue { Kind: TermKind.Subtract } shorter && IsIndex(left) && SizeBound(shorter[0], left, at) is { } bound:
                return Up(left, bound, right);
            case BinaryOperatorKind.LessThan when left is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int running } &&
                                                  (S.Object(running) as IterationObject)?.To?.Equals(right) == true:
                return Continue((TermValue)left, null);
            case BinaryOperatorKind.LessThan when PageCountedBy(left, right, at) is { Base: { } all, Id: var paged }:
                return left is TermValue inPage
                    ? Continue(inPage, null)
                    : Start(all, IndexVariable(left, at)!.Value, isPart: !left.Equals(Value.Zero), new TermValue(TermKind.Index, paged), new TermValue(TermKind.NextIndex, paged, right), right);
            case BinaryOperatorKind.LessThan when StopsEarlier(left, right, at):
                return _choices.Either() ? Continue((TermValue)left, null) : Value.False;
            case BinaryOperatorKind.LessThan when IsFirstOfPage(left) && PagedBy(right is TermValue { Kind: TermKind.Subtract } before ? before[0] : right) is { Base: { } all } && IndexVariable(left, at) is not null:
                return Up(left, all, right);
            case BinaryOperatorKind.LessThan when IsFixed(left) && (IsFixed(right) || right is TermValue { Kind: TermKind.Index, Arguments.Length: 0 }) && IsLoopCondition(at) && !MovesEnd(at) && IndexVariable(left, at) is { } local && IndexedBy(local, at) is { } indexed && !IsFilledLater(indexed):
                return Up(left, indexed, right);
            case BinaryOperatorKind.LessThanOrEqual when IsFixed(right) && IsLoopCondition(at) && !MovesEnd(at):
                return Advance(BinaryOperatorKind.LessThan, left, Arithmetic(BinaryOperatorKind.Add, right, Value.One, at), at);
            case BinaryOperatorKind.GreaterThanOrEqual when right.Equals(Value.Zero):
                return Down(left, right);
            default:
                return null;
        }

        Value? Up(Value index, Value source, Value? to)
        {
            var isBeside = StartsBeside(index, at);
            if (isBeside && index is TermValue { Kind: TermKind.NextIndex, Data: int outer } && S.Object(outer) is IterationObject around && Value.False.Equals(HasBeside(around, 1, isBefore: false)))
                return Value.False;
            var isOuter = isBeside || IsFirstOfPage(index);
            if (index is TermValue { Kind: TermKind.NextIndex or TermKind.Index } && !isOuter)
                return Continue((TermValue)index, source);

            // A position that was computed, and that nothing moves on, is only compared: `if (keep < _log.Count) TruncateFrom(keep);`
            return (isOuter || index is ConstantValue { Content: long and >= 0 } || IsFixed(index)) && IndexVariable(index, at) is { } variable &&
                   (isOuter || index is ConstantValue || IsLoopCondition(at) || Frame.Body.WritesOf((ISymbol)variable.Owner).Any(write => write is not VariableDeclaratorSyntax))
                ? Start(source, variable, isPart: false, index, to, right is TermValue { Kind: TermKind.Subtract } less ? less[0] : right)
                : null;
        }

        // The loop within one over pages begins with the page.
        bool IsFirstOfPage(Value index) => PagedBy(index) is { } paged && paged.Id != Ids.Of(Frame, at.Syntax, "iteration");

        Value? Down(Value index, Value lowest)
        {
            if (index is TermValue { Kind: TermKind.NextIndex or TermKind.Index } term)
                return Continue(term, null);
            if (index is ConstantValue { Content: long highest and >= 0 } && IsLoopCondition(at) && IndexVariable(index, at) is { } down && IndexedBy(down, at) is { } held &&
                IsSizeOf(new ConstantValue(highest + 1), held))
            {
                return Start(held, down, isPart: false, lowest, null, new ConstantValue(highest + 1), isDown: true);
            }

            // `i = pages.Count - 2` leaves the last.
            return index is TermValue { Kind: TermKind.Subtract, Arguments: [var count, ConstantValue { Content: long and > 0 and var back }] } && SizeBound(count, index, at) is { } source && IndexVariable(index, at) is { } variable
                ? Start(source, variable, isPart: false, lowest, back == 1 ? null : new TermValue(TermKind.Subtract, null, count, new ConstantValue(back - 1)), count, isDown: true)
                : null;
        }

        Value? Start(Value source, Variable variable, bool isPart, Value from, Value? to, Value bound, bool isDown = false, Value? width = null, bool isAll = false)
        {
            var id = Ids.Of(Frame, at.Syntax, "iteration");
            var index = S.Get(variable);
            var seconds = to is null && width is null && !isPart && !isDown && !isAll ? SecondsFrom(source, from, variable, at) : null;
            var slice = seconds ?? SliceOf(source, from, to, at);
            var isOfPages = seconds is null && !isAll && !isPart && !isDown && (to is null || to.Equals(EndOfFullPages(at)));
            var all = from.Equals(Value.Zero) && to is null ? source : slice;
            var paged = isOfPages ? width is null ? PagesOf(all, variable, at) : (PagesOf(all, at), width) : null;
            if (paged is null && IsWide(at) && S.Object<ContainerObject>(source) is { Acquires: null } few && IteratesExactly(few))
                return null;
            slice = paged?.Pages ?? slice;

            // The index holds what is iterated from the beginning.
            Finish(id);
            S.Set(variable, Counted(new TermValue(TermKind.Index, id)));
            TellPositions(source, variable, at);
            if (S.Object<ContainerObject>(source) is { Filled: { } filled } array && filled.Equals(index))
                S.Put(array with { Filled = new TermValue(TermKind.Index, id) });
            if (isAll && S.Object<ContainerObject>(source) is { } sole)
                S.Put(sole with { Filled = null });
            Begin(id, slice, isPart, bound.Equals(S.Object<ContainerObject>(source)?.Filled));
            if (S.Object(id) is IterationObject begun)
                S.Put(begun with { Base = source, To = to ?? EndByKeys(variable, bound, at), From = isAll ? index : from, IsDown = isDown, Width = paged?.Width });
            if (!isDown && paged is null && from.Equals(Value.Zero) && to is null)
                BeginBeside(id, source, IndexedIn(variable, at));
            var result = MoveAbreast(id, at);
            if (!S.IsDead && !result.Equals(Value.True))
            {
                S.Set(variable, paged is null || to is null ? index ?? from : Counted(to));
                EndRemembering(id, source, at);
            }

            return result;

            Value Counted(Value position) => width is null ? position : NumberOf(position, width);
        }

        Value? Continue(TermValue index, Value? source)
        {
            if (index.Data is not int id || S.Object(id) is not IterationObject iteration || (source is not null && !source.Equals(iteration.Base ?? iteration.Source)))
                return null;
            if (index.Kind == TermKind.Index && !WasTakenOut(iteration))
                return Value.True;

            var takesByKey = index.Kind == TermKind.NextIndex && IndexVariable(index, at) is { } counter && TakesByKey(counter, at);
            if (takesByKey)
                StepBack(ref iteration);

            // A wider step passes some over, and so does a step from where one was removed: the next has moved there.
            if ((index.Arguments.Length > 0 && !index[0].Equals(iteration.Width) && PartFilledBy(at) is null && !IsOfSeconds(iteration, at) && !StepsOverKnown(ref iteration, index[0])) || (index.Kind == TermKind.NextIndex && !iteration.IsDown && WasTakenOut(iteration) && (!TakesNext(at.Syntax.Parent) || AsksCountAnew(at)) && !takesByKey))
                S.Put(iteration with { IsPart = true });
            if (index.Kind == TermKind.NextIndex)
                KeepIndexes(id, at);
            var result = MoveAbreast(id, at);
            if (!S.IsDead)
                S.Rewrite(value => value.Equals(index) ? (result.Equals(Value.True) ? new TermValue(TermKind.Index, id) : After(iteration)) : null);
            if (!S.IsDead && !result.Equals(Value.True))
            {
                EndRemembering(id, iteration.Base ?? iteration.Source, at);
                DropUnmoved(iteration, at);
            }

            return result;
        }
    }

    /// <summary><c>while (count > 0) Report(pages[--count]);</c>: the index is one past the element that comes next, down to the lowest.</summary>
    private Value? DownFromPast(Value past, Value lowest, IOperation at)
    {
        if (!IsLoopCondition(at) || IndexVariable(past, at) is not { } variable)
            return null;
        var id = Ids.Of(Frame, at.Syntax, "iteration");
        var isRunning = past is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int running } && running == id;
        if (!isRunning)
        {
            // A loop that only counts takes one out each round: `for (var left = queue.Count; left > 0; left--) Report(queue.Dequeue());`.
            if ((IndexedBy(variable, at, isPast: true) ?? SizeBound(past, Value.Null, at)) is not { } source || !IsSizeOf(past, source))
                return null;
            Begin(id, lowest.Equals(Value.Zero) ? source : SliceOf(source, lowest, past, at), isPart: false, past.Equals(S.Object<ContainerObject>(source)?.Filled));
            S.Put((IterationObject)S.Object(id)! with { Base = source, IsFromPast = true });
        }
        else if (S.Object(id) is not IterationObject { IsFromPast: true } iteration)
        {
            return null;
        }
        else if (past is TermValue { Kind: TermKind.NextIndex })
        {
            S.Put(iteration with { IsPart = true });
        }

        var isThere = MoveNext(id, at);
        var isWhole = lowest.Equals(Value.Zero);
        if (!S.IsDead && (isRunning || isWhole || isThere.Equals(Value.True)))
            S.Set(variable, isThere.Equals(Value.True) ? new TermValue(TermKind.Add, null, new TermValue(TermKind.Index, id), Value.One) : lowest);
        if (isWhole && !S.IsDead && !isThere.Equals(Value.True) && S.Object(id) is IterationObject { Base: { } all } && S.Object<ContainerObject>(all)?.Filled is { } count && !S.Variables.Values.Contains(count))
            Restart(count);
        return isThere;
    }

    /// <summary>So many elements the collection holds, or the array is filled with.</summary>
    private bool IsSizeOf(Value count, Value source) =>
        (SizeOf(source) is { } size && (count.Equals(size) || AsCounted(count).Equals(size))) || count.Equals(S.Object<ContainerObject>(source)?.Filled) || IsCounted(source, count);

    private static bool IsPast(Value value) =>
        value is TermValue { Kind: TermKind.Add } past && past[0] is TermValue { Kind: TermKind.Index } && past[1] is ConstantValue { Content: 1L };

    /// <summary>The element under the index was removed, and another stands there now: <c>list.RemoveAt(i);</c> without counting on.</summary>
    private bool WasTakenOut(IterationObject iteration) =>
        iteration is { Current: { } current, Group: not null } && S.Object<ContainerObject>(Underlying(iteration.Source)) is { } container && !container.AllItems.Contains(current);

    /// <summary><c>Enumerable.Range(0, batches.Count)</c>: the indexes of all elements of something that holds copies, or of all but the first, are their keys.</summary>
    private Value? IndexesOf(Value start, Value count, IOperation at)
    {
        var size = count is TermValue { Kind: TermKind.Subtract } shorter && shorter[1].Equals(start) ? shorter[0] : start.Equals(Value.Zero) ? count : null;
        var all = size switch
        {
            null or ConstantValue => null,
            TermValue { Kind: TermKind.Size } known => size.Equals(SizeOf(known[0])) ? known[0] : null,
            _ => S.Objects.Values.OfType<ContainerObject>().Select(c => new ReferenceValue(c.Id)).FirstOrDefault(c => IsSizeOf(size, c) && CopiesIn(c).Count > 0),
        };
        return all is not null && CopiesIn(all).Count > 0 ? new TermValue(TermKind.Slice, SliceKind.Keys, SliceOf(all, start, null, at)) : null;
    }

    private bool IsLastIndex(Value value, IOperation at) => Value.OneAbove(value) is { } count && SizeBound(count, value, at) is not null;

    private bool IsGoingDown(Value index) => index is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int id } && S.Object(id) is IterationObject { IsDown: true };

    private static bool IsIndex(Value value) =>
        value is ConstantValue { Content: long } or TermValue { Kind: TermKind.Index or TermKind.NextIndex };

    /// <summary>What has that size: of several what the loop indexes. How many there were before some were added or removed bounds nothing, but a loop that runs.</summary>
    private Value? SizeBound(Value size, Value index, IOperation at)
    {
        if (index is TermValue { Kind: TermKind.Index or TermKind.NextIndex, Data: int id } && S.Object(id) is IterationObject running)
            return IsSizeOf(size, running.Base ?? running.Source) ? running.Base ?? running.Source : SizeBound(size);
        if (IsLoopCondition(at) && IndexVariable(index, at) is { } variable && (IndexedBy(variable, at) ?? IndexedByCallee(variable, at)) is { } indexed && IsSizeOf(size, indexed))
            return indexed;
        var isStale = size is TermValue { Kind: TermKind.Size } term && S.Object<ContainerObject>(term[0]) is { } container && !Equals(term.Data, container.Version);
        return isStale ? null : SizeBound(size);
    }

    private Value? SizeBound(Value value) => value is TermValue { Kind: TermKind.Size } size
        ? size[0]
        : S.Objects.Values.OfType<ContainerObject>().FirstOrDefault(c => (value.Equals(c.Length) && !(value is ConstantValue && c.Owner is not null)) || (value is not ConstantValue && value.Equals(c.Filled))) is { } sized
            ? new ReferenceValue(sized.Id)
            : null;

    /// <summary>The local that holds the index in the comparison.</summary>
    private Variable? IndexVariable(Value index, IOperation at)
    {
        foreach (var operand in at.DescendantsAndSelf())
        {
            if (PlainVariable(operand) is { } counter && index.Equals(S.Get(Variable.Of(counter))) && IsCounted(counter.Name, at))
                return Variable.Of(counter);
        }

        return null;
    }

    /// <summary>A local, or a parameter that was passed the number: <c>void Evict(int count) { while (count-- > 0) … }</c>.</summary>
    private static ISymbol? PlainVariable(IOperation operand) => operand switch
    {
        ILocalReferenceOperation local => local.Local,
        IParameterReferenceOperation { Parameter: { RefKind: RefKind.None } parameter } when IsSteppedAround(operand.Syntax, parameter.Name) => parameter,
        _ => null,
    };

    private static bool IsSteppedAround(SyntaxNode place, string name) =>
        place.Ancestors().FirstOrDefault(node => node is ForStatementSyntax or WhileStatementSyntax or DoStatementSyntax) is { } loop && Symbols.Writes.In(loop, name).Any(write => write.Kind is Symbols.WriteKind.Raised or Symbols.WriteKind.Lowered);

    /// <summary>What the index is after the last element.</summary>
    private Value After(IterationObject iteration) =>
        iteration.To ?? SizeOf(iteration.Base ?? iteration.Source) ?? new UnknownValue(Ids.Of(null, iteration.Id, "old index"));

    /// <summary>The loop changes what its counter is compared with, too: <c>low &lt; high; low++, high--</c>.</summary>
    private static bool MovesEnd(IOperation at) =>
        at is IBinaryOperation { Bound: ILocalReferenceOperation { Local.Name: var end } } && at.Syntax.Parent is { } loop && Symbols.Writes.In(loop, end).Any(write => write.Kind is Symbols.WriteKind.Raised or Symbols.WriteKind.Lowered);

    /// <summary>The loop around changes the local by counting alone.</summary>
    private static bool IsCounted(string name, IOperation at)
    {
        var loop = (StatementSyntax?)at.Syntax.Ancestors().FirstOrDefault(n => n is ForStatementSyntax or WhileStatementSyntax or DoStatementSyntax);
        return loop is null || loop.DescendantNodes(n => n is not AnonymousFunctionExpressionSyntax)
            .OfType<AssignmentExpressionSyntax>()
            .Where(a => IsName(a.Left) && a.Parent != loop)
            .All(a => !a.IsKind(SyntaxKind.SimpleAssignmentExpression) || a.Increment is not null || PageSteps.WidthOf(loop, name) is not null);

        bool IsName(ExpressionSyntax expression) => expression is IdentifierNameSyntax identifier && identifier.Identifier.ValueText == name;
    }

    /// <summary>What else keeps the index below: <c>i &lt; keep &amp;&amp; i &lt; list.Count</c>, or <c>if (i &gt;= keep) break;</c> before anything is done with the element.</summary>
    private Value? LimitBeside(IOperation at)
    {
        if (at.Syntax is not BinaryExpressionSyntax { Subject: IdentifierNameSyntax index, Parent: { } parent } condition)
            return null;
        var limit = parent switch
        {
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalAndExpression, Parent: ForStatementSyntax or WhileStatementSyntax } both =>
                (both.Left == condition ? both.Right : both.Left) is BinaryExpressionSyntax { Relation: SyntaxKind.LessThanExpression } other && other.Subject.IsSameAs(index) ? other.Bound : null,
            ForStatementSyntax loop when loop.Condition == condition => loop.Statement.Parts.FirstOrDefault()?.DescendantNodes().OfType<BinaryExpressionSyntax>().FirstOrDefault() is { } reached && EndsAt(reached, loop) ? reached.Bound : null,
            _ => null,
        };
        return limit is not null && Context.Graphs.ModelOf(limit.SyntaxTree).GetOperation(limit, Context.CancellationToken) is { } position ? Evaluate(position) : null;

        bool EndsAt(BinaryExpressionSyntax reached, ForStatementSyntax loop) =>
            reached is { Relation: SyntaxKind.GreaterThanOrEqualExpression or SyntaxKind.EqualsExpression, Bound: IdentifierNameSyntax or MemberAccessExpressionSyntax } && reached.Subject.IsSameAs(index) &&
            Loops.ExitBy(reached) is ({ } exit, true) && exit.DescendantNodes().OfType<BreakStatementSyntax>().Any() && Loops.IsFirstIn(loop.Statement, exit, reached);
    }

    /// <summary>The loop counts by more than one, <c>i += 2</c>: over a few known elements the index is a number each round.</summary>
    private static bool IsWide(IOperation at) =>
        CountingLoop.StepOf(at.Syntax.Parent)?.By > 1;

    private static bool IsLoopCondition(IOperation at) => (at.Syntax.Parent is { } loop && Loops.ConditionOf(loop) == at.Syntax) || Loops.LeftAtStartBy(at.Syntax) is not null;

    /// <summary>Nothing is in it yet: what the loop finds under its index, <c>sizes[i] = …</c>, it has put there itself.</summary>
    private bool IsFilledLater(Value source) =>
        S.Object<ContainerObject>(source) is { Length: null } container && (container.IsEmpty == true || (container.IsExact && !container.AllItems.Any()));
}
