using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Arrays and collection expressions.</summary>
internal sealed partial class Evaluator
{
    private Value EvaluateArray(IArrayCreationOperation array)
    {
        var sizes = array.DimensionSizes.Select(Evaluate).ToArray();
        if (array.Initializer is { } initializer)
        {
            // Held until the array holds them: room for it may have to be made.
            var mark = _held;
            var made = array.Type is IArrayTypeSymbol { Rank: > 1 } ? MakeGrid(array.Syntax, CellsOf(initializer, ImmutableArray<Value>.Empty).ToArray()) : MakeFrom(InOrder(initializer.ElementValues.ToArray()));
            Drop(mark);
            KeepLength(made);
            return made;
        }

        return MakeArray(array.Syntax, (array.Type as IArrayTypeSymbol)?.ElementType, sizes, isComputed: array.DimensionSizes.Any(size => !size.ConstantValue.HasValue));

        Value MakeFrom(Value[] items) => AsTally(MakeContainer(array.Syntax, items, items.Length <= MaximumExactItems), (array.Type as IArrayTypeSymbol)?.ElementType);
    }

    /// <summary><c>new[,] { { 1, 2 }, { 3, 4 } }</c>: each value under its row and column.</summary>
    private ReferenceValue MakeGrid(SyntaxNode place, (TermValue Key, IOperation Value)[] cells)
    {
        var items = InOrder(cells.Select(cell => cell.Value).ToArray());
        var made = MakeContainer(place, cells.Length > MaximumKeyedItems ? items : Array.Empty<Value>(), isExact: false);
        if (cells.Length <= MaximumKeyedItems && S.Object<ContainerObject>(made) is { } grid)
            S.Put(grid with { Keyed = cells.Select((cell, i) => new KeyedItem(cell.Key, items[i])).ToImmutableArray(), IsEmpty = cells.Length == 0 });
        return made;
    }

    private static IEnumerable<(TermValue Key, IOperation Value)> CellsOf(IArrayInitializerOperation row, ImmutableArray<Value> before) =>
        row.ElementValues.SelectMany((value, i) => before.Add(new ConstantValue((long)i)) is var place && value is IArrayInitializerOperation inner
            ? CellsOf(inner, place)
            : new[] { (new TermValue(TermKind.Tuple, "key", place), value) });

    private Value MakeArray(SyntaxNode place, ITypeSymbol? element, Value[] sizes, bool isComputed = false)
    {
        if (element?.SpecialType == SpecialType.System_Boolean && sizes is [ConstantValue { Content: long and <= MaximumTallies and var flags }] && SlotWrites.AreNamedByConstants(place))
        {
            var named = MakeContainer(place, Enumerable.Repeat<Value>(Value.False, (int)flags));
            S.Put(S.Object<ContainerObject>(named)! with { Length = sizes[0] });
            return named;
        }

        _hasFlags |= element?.SpecialType == SpecialType.System_Boolean;

        // Rounds of a loop are summed up from the third on, and with them the slots that they fill; so they are where the length is that of something else.
        if (sizes is [ConstantValue { Content: long and >= 0 and <= MaximumExactItems and var count }] && Context.Shapes.HoldsOrCounts(element) && !SlotWrites.AreFilledByCounter(place, isOfMany: count > 2 || (isComputed && count > 0)) && !SlotWrites.OnlyCount(place))
            return AsTally(MakeContainer(place, Enumerable.Repeat<Value>(IsNumeric(element) ? Value.Zero : Value.Null, (int)count)), element);
        return MakeSized(place, sizes switch
        {
            // `new byte[]`, while it is being typed.
            [] => new UnknownValue(Ids.Of(Frame, place, "length")),
            // A buffer for the bytes of a copy is memory of its own.
            [AmountValue] when element?.SpecialType == SpecialType.System_Byte => new UnknownValue(Ids.Of(Frame, place, "length")),
            [var length] => length,
            _ => new TermValue(TermKind.Multiply, Lengths, sizes.ToImmutableArray()),
        });
    }

    /// <summary>Of a few collections in an array, <c>new[] { new List&lt;Batch>(), new List&lt;Batch>() }</c>, it is known how many they are also when it is not which of them is which.</summary>
    private void KeepLength(Value array)
    {
        if (S.Object<ContainerObject>(array) is { IsExact: true, Items.Length: > 1 } few && few.Items.All(item => S.Object<ContainerObject>(item) is { Acquires: null }))
            S.Put(few with { Length = new ConstantValue((long)few.Items.Length) });
    }

    /// <summary>Of how many sums in one array each is known by itself: a loop that adds to any of them has twice as many ways with each.</summary>
    private const int MaximumTallies = 4;

    private ReferenceValue AsTally(ReferenceValue made, ITypeSymbol? element)
    {
        if (IsNumeric(element) && S.Object<ContainerObject>(made) is { Items.Length: <= MaximumTallies } numbers && numbers.Items.All(i => i is ConstantValue))
            S.Put(numbers with { IsTally = true });
        return made;
    }

    /// <summary>An inline array with nothing in it; null where the type is none.</summary>
    private Value? EmptyInlineArray(ITypeSymbol type, IOperation at) =>
        TypeShapes.InlineArray(type) is { } slots ? MakeArray(at.Syntax, slots.Element, new Value[] { new ConstantValue(slots.Length) }) : null;

    /// <summary>An array of so many elements, none of them there yet.</summary>
    private ReferenceValue MakeSized(SyntaxNode place, Value length)
    {
        var made = MakeContainer(place, Array.Empty<Value>(), isExact: false);
        if (S.Object<ContainerObject>(made) is { } sized)
            S.Put(sized with { Length = length, Filled = Value.Zero });
        return made;
    }

    /// <summary>A new array into which so many elements were copied is filled with them.</summary>
    private void FillAs(Value array, Value? count)
    {
        if (S.Object<ContainerObject>(array) is { Filled: { } filled } copied && filled.Equals(Value.Zero))
            S.Put(copied with { Filled = count });
    }

    /// <summary><c>Array.Fill(slots, batch)</c>: one copy in every slot.</summary>
    private bool FillWith(Value array, Value value, IOperation at)
    {
        if (S.Object<ContainerObject>(array) is not { Acquires: null } slots || CopiesIn(value).Count == 0)
            return false;
        var count = slots is { IsExact: true, Keyed.Length: 0 } ? slots.Items.Length : 1;
        var mark = _held;
        var held = Hold(value);
        ClearItems(array, at);
        value = S.Get(held)!;
        Drop(mark);
        if (S.Object<ContainerObject>(array) is { } cleared)
            S.Put(cleared with { Items = Enumerable.Repeat(value, count).ToImmutableArray(), IsExact = slots.IsExact, IsEmpty = count == 0, Filled = slots.Length });
        TakeIn(slots, value, at);
        return true;
    }

    /// <summary>A range of an array is a new array: it is no view of the other, nor can it be given back for that.</summary>
    private Value RangeOfArray(IArrayElementReferenceOperation element, IOperation range)
    {
        var array = Evaluate(element.ArrayReference);
        if (!IsRented(array))
            return array is TermValue { IsView: true } ? Unknown(element) : RangeBy(array, Evaluate(range), element);
        Use(array, element);
        return Unknown(element);
    }

    /// <summary>An array that is a copy itself, and is to be given back.</summary>
    private bool IsRented(Value? array) => S.Object<CopyObject>(array) is { IsBorrowed: false, Site: { Type: IArrayTypeSymbol, HasReleaseHalf: true } };

    /// <summary>Another array in the place of the one, with as many of its elements as it has room for.</summary>
    private void Resize(ContainerObject array, Value length, IOperation at)
    {
        if (length is ConstantValue { Content: long and >= 0 and <= MaximumExactItems and var count } && array is { IsExact: true, Keyed.Length: 0 })
        {
            var room = Enumerable.Repeat<Value>(Value.Null, Math.Max(0, (int)count - array.Items.Length));
            S.Put(Changed(array) with { Items = array.Items.Take((int)count).Concat(room).ToImmutableArray(), IsEmpty = count == 0 });
            CollectNow(at);
        }
        else if (array is { Filled: null } && ((length is ConstantValue && array.Owner is null) || (length is TermValue { Kind: TermKind.Subtract } fewer && IsSizeOf(fewer[0], new ReferenceValue(array.Id)))) &&
                 array.AllItems.All(item => S.Object<CopyObject>(item) is { Site.IsElement: true }) && S.Object<ContainerObject>(SliceOf(new ReferenceValue(array.Id), Value.Zero, length, at)) is { } left)
        {
            // One that a marked member has handed out is full, and may be longer.
            var cut = (ContainerObject)S.Object(array.Id)!;
            S.Put(Changed(cut) with { Items = left.AllItems.ToImmutableArray(), Keyed = default, Segments = default, IsExact = false, IsEmpty = null, Length = length });
            foreach (var dropped in cut.AllItems.Except(left.AllItems))
                Unown(dropped, at);
            CollectNow(at);
        }
        else
        {
            // The slot behind the last one is new, by whichever end it is named.
            var isLonger = length is TermValue { Kind: TermKind.Add } more && IsSizeOf(more[0], new ReferenceValue(array.Id)) && more[1] is ConstantValue { Content: long and > 0 };
            S.Put(Changed(array.Anonymize(_ => array.Filled is null)) with { IsExact = false, IsEmpty = null, Length = length });
            if (isLonger && array.Owner is not null)
            {
                MarkAbsent(array.Id, ((TermValue)length)[0]);
                MarkAbsent(array.Id, new TermValue(TermKind.Subtract, null, length, Value.One));
            }
        }
    }

    /// <summary><c>stackalloc long[2]</c>: an array, by a way that has no operation of its own; the length comes first, then the elements.</summary>
    private Value? EvaluateStackAllocation(IOperation operation)
    {
        if (operation.Syntax is not (StackAllocArrayCreationExpressionSyntax or ImplicitStackAllocArrayCreationExpressionSyntax) || operation.ChildOperations.Count == 0)
            return null;
        var values = EvaluateEach(operation.ChildOperations);
        if (values.Length > 1)
            return MakeContainer(operation.Syntax, values.Skip(1), values.Length - 1 <= MaximumExactItems);
        return operation.Syntax is StackAllocArrayCreationExpressionSyntax { Type: ArrayTypeSyntax type }
            ? MakeArray(operation.Syntax, Context.Graphs.ModelOf(operation.Syntax.SyntaxTree).GetTypeInfo(type.ElementType, Context.CancellationToken).Type, values)
            : null;
    }

    private Value EvaluateCollectionExpression(ICollectionExpressionOperation collection)
    {
        // What is spread is held until the new collection holds it.
        var mark = _held;
        var elements = InOrder(collection.Elements.Select(e => e is ISpreadOperation s ? (Func<Value>)(() => Spread(s)) : () => Evaluate(e)).ToArray());
        if (collection.Elements is [ISpreadOperation] && AsSetOfSizes(collection, elements[0]) is { } sizes)
        {
            Drop(mark);
            return sizes;
        }

        var made = Collected(collection, elements);
        PassToOwnType(collection, made);
        Drop(mark);
        return collection is { ConstructMethod: { } maker, Type: { } type } && Contracts.For(maker).Tracks is { } tracks ? Acquire(type, tracks, collection, maker) : made;
    }

    /// <summary>A type that is not the framework's gets the elements by its <c>Add</c>, or by its builder: as their contracts say, or as a private <c>Add</c> passes them on.</summary>
    private void PassToOwnType(ICollectionExpressionOperation collection, ReferenceValue elements)
    {
        var taker = collection.ConstructMethod is { IsStatic: true } builder ? builder
            : collection.Type is INamedTypeSymbol type && !IsSystem(type) && type.GetMembers("Add").OfType<IMethodSymbol>().Where(add => add.Parameters.Length == 1).ToArray() is [var only] ? only
            : null;
        if (taker is not null && !IsSystem(taker.ContainingType) && Contracts.For(taker).Parameter(0) is { Owns.When: null } or { Reports.When: null } && !S.IsDead)
            CallByContract(taker, collection, null, [new Passed(0, elements, collection)], Context.Compilation.GetSpecialType(SpecialType.System_Void));
        else if (taker is { IsStatic: false } && IsInlined(taker) && S.Object<ContainerObject>(elements) is { IsExact: true } few && CallsMarked(taker))
            few.Items.ToList().ForEach(element => Inline(taker, collection, Unknown(collection, "collected"), [element], []));

        bool CallsMarked(IMethodSymbol add) => Context.Graphs.Of(add, Context.CancellationToken)?.Callees.Any(callee => Contracts.For(callee) != MemberContract.None) == true;
    }

    private ReferenceValue Collected(ICollectionExpressionOperation collection, Value[] elements)
    {
        var items = new List<Value>();
        var isExact = true;
        for (var i = 0; i < elements.Length; i++)
        {
            if (collection.Elements[i] is not ISpreadOperation)
            {
                items.Add(elements[i]);
                continue;
            }

            var source = elements[i];
            if (S.Object<ContainerObject>(Underlying(source)) is { } container && !IsOfKeys(source))
            {
                items.AddRange(Shown(container, source, collection.Elements[i]));
                isExact &= container.IsExact && !IsPartial(source);
            }
            else
            {
                isExact = false;
                if (EntriesIn(source) is { } entries)
                    items.Add(entries);
            }
        }

        if (collection.Type?.Name.EndsWith("Set", StringComparison.Ordinal) == true && items.TrueForAll(item => item is ReferenceValue))
            items = [.. items.Distinct()];
        if (isExact && items.Count <= MaximumExactItems)
        {
            var few = AsTally(MakeContainer(collection.Syntax, items), (collection.Type as IArrayTypeSymbol)?.ElementType);
            if (collection.Type is IArrayTypeSymbol)
                KeepLength(few);
            return few;
        }

        items = [.. WithRepeats(items, collection)];

        // Those before the first spread stand where they stand.
        var leading = items.Take(collection.Elements.TakeWhile(e => e is not ISpreadOperation).Count()).Select((item, i) => new KeyedItem(new ConstantValue((long)i), item)).ToImmutableArray();
        var made = MakeContainer(collection.Syntax, items.Skip(leading.Length), isExact: false);
        if (S.Object<ContainerObject>(made) is { } list && !leading.IsEmpty)
            S.Put(leading.Length <= MaximumKeyedItems ? list with { Keyed = leading, IsEmpty = false } : list with { Items = items.ToImmutableArray(), IsEmpty = false });
        return made;
    }
}
