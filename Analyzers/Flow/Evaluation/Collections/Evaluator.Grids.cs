using System.Collections.Immutable;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Loops in one another that go through the cells of a grid, <c>cells[row, column]</c> or <c>cells[row * width + column]</c>, are one iteration over it: the innermost goes from cell to
/// cell, and the outermost ends where none is left. It comes to all of them where it goes through the whole grid, or through the very places that such loops filled before.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Marks the counter of one of the loops: its arguments are which, and the iteration.</summary>
    private const string Counter = "counter";

    /// <summary>Marks the numbers that a counter goes through: from the first to the one past the last, by that step.</summary>
    private const string Numbers = "numbers";

    /// <summary>Marks how many cells a grid has: the product of its lengths.</summary>
    private const string Lengths = "lengths";

    private readonly Dictionary<SyntaxNode, GridLoops?> _gridLoops = new();

    private Value? AdvanceInGrid(Value counted, IOperation at)
    {
        if (at.Syntax.Parent is not { } loop || Loops.ConditionOf(loop) != at.Syntax)
            return null;
        if (!_gridLoops.TryGetValue(loop, out var grid))
            _gridLoops.Add(loop, grid = CountingLoop.Of(loop) is { } counting ? GridLoops.With(counting) : null);
        if (grid is null)
            return null;
        var id = Ids.Of(Frame, grid.Loops[0].Loop, "grid");
        var place = grid.Loops.TakeWhile(outer => outer.Loop != loop).Count();
        if (CounterIn(grid.Loops[place]) is not { } counter)
            return null;
        if (place == 0 && !IsRunning(id, CounterOf(grid, 0, id), counted) && !BeginGrid(id, grid, counter, at))
            return null;
        return S.Object(id) is IterationObject iteration ? StepInGrid(iteration, grid, place, counter, at) : null;
    }

    private bool IsRunning(int grid, Value counter, Value counted) => S.Object(grid) is IterationObject && counted.Contains(part => part.Equals(counter));

    private Value StepInGrid(IterationObject iteration, GridLoops grid, int place, Variable counter, IOperation at)
    {
        var isInnermost = place == grid.Loops.Length - 1;
        var goesOn = _choices.Either();
        var number = CounterOf(grid, place, iteration.Id);

        // The innermost was left in the middle of a row.
        if (!isInnermost && iteration.To is not null)
            iteration = iteration with { IsPart = true };
        iteration = iteration with { To = isInnermost && goesOn ? number : null };
        S.Put(iteration);
        if (isInnermost ? goesOn : place == 0 && !goesOn)
        {
            var mark = _held;
            Hold(new TermValue(TermKind.Enumerator, iteration.Id));
            S.Put(iteration with { HasNext = goesOn });
            if (!MoveAbreast(iteration.Id, at).Equals(Value.Boolean(goesOn)))
                S.IsDead = true;
            Drop(mark);
        }

        if (S.IsDead)
            return Value.False;
        ForgetWith(number);
        S.Set(counter, goesOn ? number : Unknown(at, "end"));
        return Value.Boolean(goesOn);
    }

    /// <summary>What was known of the number in the round before is not known of this one.</summary>
    private void ForgetWith(Value number)
    {
        S.Forget(IsOfNumber);
        S.RemoveMembersOf(IsOfNumber);
        foreach (var container in S.Objects.Values.OfType<ContainerObject>().Where(c => c.IsUnder(IsOfNumber)).ToArray())
            S.Put(container.WithoutKeys(IsOfNumber));

        bool IsOfNumber(Value value) => value.Contains(part => part.Equals(number));
    }

    /// <remarks>Where the loops have several grids in hand, they go through those with copies side by side.</remarks>
    private bool BeginGrid(int id, GridLoops grid, Variable outermost, IOperation at)
    {
        var model = Context.Graphs.ModelOf(at.Syntax.SyntaxTree);
        var found = grid.Cells.Select(cell => (Cell: cell, Cells: S.Object<ContainerObject>(Indexed(cell.Collection, model)))).Where(taken => taken.Cells is { Acquires: null } && (IsUnused(taken.Cells) || IsFilledByLoops(taken.Cells) || !IteratesExactly(taken.Cells))).ToArray();
        if (found.Length == 0 || IndexedIn(outermost, at).Any(other => CopiesIn(other).Count > 0))
            return false;
        var filled = found.Where(taken => CopiesIn(new ReferenceValue(taken.Cells!.Id)).Count > 0).ToArray();
        if (PlacesOf((filled.Length > 0 ? filled : found)[0].Cell, grid, id, model) is not var (cell, places))
            return false;
        foreach (var unused in found.Where(taken => !taken.Cells!.AllItems.Any()).Select(taken => taken.Cells!.Id).Distinct())
            S.Put((ContainerObject)S.Object(unused)! with { Filled = places });

        // Where all of them are still to be filled, only the rounds count.
        var through = (filled.Length > 0 ? filled : found).Where(taken => !IsUnused(taken.Cells!)).Select(taken => taken.Cells!.Id).Distinct().ToArray();
        Go(id, through.Length > 0 ? new ReferenceValue(through[0]) : Unknown(at, "cells"), 0);
        foreach (var other in through.Skip(1))
            Go(Ids.Of(null, (id, other), "beside"), new ReferenceValue(other), id);
        return true;

        void Go(int iteration, Value cells, int beside)
        {
            Begin(iteration, cells, isPart: S.Object<ContainerObject>(cells) is { } all && !places.Equals(all.Filled) && !IsWhole(places, all));
            if (S.Object(iteration) is IterationObject begun)
                S.Put(begun with { From = cell, Beside = beside });
        }
    }

    /// <summary>A dictionary or list with nothing in it yet.</summary>
    private static bool IsUnused(ContainerObject cells) => cells is { IsExact: true, Length: null } && !cells.AllItems.Any();

    /// <summary>The cell that the loops stand at, as their counters tell it, and all that they come to: the same with the numbers that each counter goes through.</summary>
    private (Value Cell, Value Places)? PlacesOf(GridLoops.Cell taken, GridLoops grid, int id, SemanticModel model)
    {
        var counters = grid.Loops.Select(CounterIn).OfType<Variable>().ToArray();
        if (counters.Length < grid.Loops.Length)
            return null;
        var before = counters.Select(S.Get).ToArray();
        var numbers = new Dictionary<Value, Value>();
        for (var i = 0; i < counters.Length; i++)
        {
            if (NumbersIn(grid.Loops[i], i == 0 ? before[0] : null, model) is not { } range)
                return null;
            var counter = CounterOf(grid, i, id);
            numbers.Add(counter, Ranged(range));
            S.Set(counters[i], counter);
        }

        var indexes = taken.Indexes.Select(index => ValueOf(index, model)).ToArray();
        for (var i = 0; i < counters.Length; i++)
        {
            if (before[i] is { } value)
                S.Set(counters[i], value);
            else
                S.Remove(counters[i]);
        }

        if (S.IsDead || !indexes.All(index => index is not null && IsPlace(index, numbers)))
            return null;
        var cell = indexes is [{ } single] ? single : new TermValue(TermKind.Tuple, "key", indexes.ToImmutableArray()!);
        return (cell, Ranged(cell is TermValue { Kind: TermKind.Tuple } key ? new TermValue(TermKind.Tuple, "key", key.Arguments) : cell));

        Value Ranged(Value value) => value.Rewrite(part => numbers.TryGetValue(part, out var range) ? range : null);
    }

    /// <summary><c>row</c>, <c>(row, column)</c> or <c>row * width + column</c>: each cell has another.</summary>
    private static bool IsPlace(Value index, Dictionary<Value, Value> counters) => index switch
    {
        _ when counters.ContainsKey(index) => true,
        TermValue { Kind: TermKind.Tuple } key => key.Arguments.All(counters.ContainsKey),
        TermValue { Kind: TermKind.Add } sum => IsRow(sum[0]) && counters.ContainsKey(sum[1]) || IsRow(sum[1]) && counters.ContainsKey(sum[0]),
        _ => false,
    };

    private static bool IsRow(Value start) => start is TermValue { Kind: TermKind.Multiply };

    /// <param name="begun">Where a loop that has begun already began.</param>
    private Value? NumbersIn(CountingLoop loop, Value? begun, SemanticModel model)
    {
        var condition = loop.Condition;
        if ((begun ?? ValueOf(loop.Start, model)) is not { } first || ValueOf(condition.Bound, model) is not { } last || loop.Step.By is not { } width || model.GetOperation(condition) is not { } at)
            return null;
        var isInclusive = condition.RawKind is (int)SyntaxKind.LessThanOrEqualExpression or (int)SyntaxKind.GreaterThanOrEqualExpression;
        if (width < 0)
            (first, last) = (isInclusive ? last : Above(last), Above(first));
        else if (isInclusive)
            last = Above(last);
        return new TermValue(TermKind.Tuple, Numbers, first, last, new ConstantValue(Math.Abs((long)width)));

        Value Above(Value number) => Arithmetic(BinaryOperatorKind.Add, number, Value.One, at);
    }

    /// <summary>What the expression says before the loops begin; null where asking for it may do something.</summary>
    private Value? ValueOf(ExpressionSyntax expression, SemanticModel model) =>
        expression.DescendantNodesAndSelf().Any(node => node is AssignmentExpressionSyntax or AwaitExpressionSyntax or ObjectCreationExpressionSyntax or PostfixUnaryExpressionSyntax || node is InvocationExpressionSyntax call && !OnlyComputes(call, model)) ||
        model.GetOperation(expression, Context.CancellationToken) is not { } operation ? null : Evaluate(operation);

    /// <summary><c>cells.GetLength(0)</c>, or a private <c>int At(int row, int column) => row * _width + column;</c></summary>
    private bool OnlyComputes(InvocationExpressionSyntax call, SemanticModel model) => call.Expression switch
    {
        MemberAccessExpressionSyntax { Name.Identifier.ValueText: "GetLength" or "GetUpperBound" or "Min" or "Max" } => true,
        IdentifierNameSyntax or MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax } => model.GetSymbolInfo(call, Context.CancellationToken).Symbol is IMethodSymbol { DeclaringSyntaxReferences: [var declaration] } method && IsInlined(method) &&
            declaration.GetSyntax(Context.CancellationToken).Result is BinaryExpressionSyntax,
        _ => false,
    };

    private static Value CounterOf(GridLoops grid, int place, int id) =>
        new TermValue(TermKind.Operator, Counter, new ConstantValue((long)place), new TermValue(place == grid.Loops.Length - 1 ? TermKind.Index : TermKind.Enumerator, id));

    private Variable? CounterIn(CountingLoop loop) =>
        Context.Graphs.ModelOf(loop.Loop.SyntaxTree).GetDeclaredSymbol(loop.Declaration, Context.CancellationToken) is { } counter ? Variable.Of(counter) : null;

    /// <summary>The places are all that the grid has.</summary>
    private bool IsWhole(Value places, ContainerObject grid)
    {
        if (places is TermValue { Kind: TermKind.Tuple, Data: "key" } cells)
            return cells.Arguments.Select((numbers, dimension) => UpTo(numbers) is { } end && end.Equals(DimensionOf(new ReferenceValue(grid.Id), dimension))).All(isWhole => isWhole);
        if (places is not TermValue { Kind: TermKind.Add } flat || grid.Length is not { } length)
            return false;
        var (rows, column) = IsRow(flat[0]) ? ((TermValue)flat[0], flat[1]) : ((TermValue)flat[1], flat[0]);
        var (row, width) = UpTo(rows[0]) is { } ? (rows[0], rows[1]) : (rows[1], rows[0]);
        return UpTo(row) is { } height && width.Equals(UpTo(column)) && IsProduct(length, height, width);

        static Value? UpTo(Value numbers) => numbers is TermValue { Kind: TermKind.Tuple, Data: Numbers } range && range[0].Equals(Value.Zero) && range[2].Equals(Value.One) ? range[1] : null;
    }

    private static bool IsProduct(Value number, Value one, Value other) =>
        one is ConstantValue { Content: long a } && other is ConstantValue { Content: long b } ? number.Equals(new ConstantValue(a * b))
        : number is TermValue { Kind: TermKind.Multiply } product && (product[0].Equals(one) && product[1].Equals(other) || product[0].Equals(other) && product[1].Equals(one));

    /// <summary><c>grid.GetLength(0)</c></summary>
    private Value DimensionOf(Value grid, int dimension) =>
        S.Object<ContainerObject>(grid)?.Length is TermValue { Data: Lengths } lengths && dimension < lengths.Arguments.Length ? lengths[dimension]
        : new TermValue(TermKind.Operator, Lengths, grid, new ConstantValue((long)dimension));

    /// <summary>Of a cell that the loops around stand at, the index of their iteration; any other key as it is.</summary>
    private Value InGrid(Value collection, Value key) =>
        key is TermValue { Kind: TermKind.Tuple or TermKind.Add } && GridAt(collection, key) is { } around ? new TermValue(TermKind.Index, around.Id) : key;

    private IterationObject? GridAt(Value collection, Value key) =>
        S.Objects.Values.OfType<IterationObject>().FirstOrDefault(i => key.Equals(i.From) && RunsOver(i, collection));

    /// <summary>The loops around fill the places that they come to.</summary>
    private static bool IsFilledBy(ContainerObject cells, Value key) =>
        IsFilledByLoops(cells) && key is TermValue { Kind: TermKind.Tuple or TermKind.Add } && key.Contains(part => part is TermValue { Data: Counter });

    private static bool IsFilledByLoops(ContainerObject cells) => cells.Filled is TermValue { Kind: TermKind.Tuple or TermKind.Add } places && places.Contains(part => part is TermValue { Data: Numbers });
}
