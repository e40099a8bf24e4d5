using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>LINQ over copies and over collections of copies.</summary>
internal sealed partial class Evaluator
{
    /// <summary>What the query makes on its way stays within reach while its delegates run.</summary>
    private Value? KnownQuery(IInvocationOperation call, IMethodSymbol method, Value[] values)
    {
        var mark = _held;
        var result = HeldQuery(call, method, values);
        Drop(mark);
        return result;
    }

    private Value? HeldQuery(IInvocationOperation call, IMethodSymbol method, Value[] values)
    {
        if (values.Length > 1 && method.Parameters[^1].Type.Name == "CancellationToken")
            values = values.Take(values.Length - 1).ToArray();
        if (values.Length == 0)
            return null;
        values = WithAwaited(method, values);
        if (QueryOfSameName(method, values) is { } synchronous)
            return KnownQuery(call, synchronous, values.Where((value, i) => i < values.Length - 1 || !value.Equals(Value.Null)).ToArray()) is { } answer ? new TermValue(TermKind.Task, null, answer) : null;
        values = WithoutComparers(call, values);
        values = values.Select((value, i) => IsMethodGroup(value) ? AsMadeAt((TermValue)value, PlaceOfGroup(call), (IMethodSymbol)((TermValue)value).Data!) : value).ToArray();
        if (method.Name == "SelectMany" && values is [_, TermValue { Kind: TermKind.Closure } inner, var ofBoth] && IsClosure(ofBoth))
            values = new[] { values[0], WithResults(inner, ofBoth) };
        StopDrain(values[0], call);
        var source = values[0] = AsEntries(values[0]);
        if (source is AmountValue && method.Name == "Sum" && values.Length == 1)
            return source;
        if (method is { Name: "Range", ContainingType.Name: "Enumerable" })
            return IndexesOf(values[0], values[1], call) ?? SameSequence(method, values);
        Use(source, call);
        // Entries that come behind others, or beside them, are read as the query is enumerated.
        if (method.Name is "Concat" or "Zip" or "Union" && Assumptions.IsPlain(source) && ViewedIn(values[1]) is { IsPending: false, Site.HasReleaseHalf: true })
        {
            Use(values[1], call);
            return new TermValue(TermKind.Slice, SliceKind.Part, values[1]);
        }

        if (method.Name == "ToLookup" && ViewedIn(source) is { IsPending: false, Site.HasReleaseHalf: true })
            source = values[0] = Materialize(call, source);
        if (IsOrdering(method) && (MakesCopies(source) || (source is TermValue { Kind: TermKind.Projection } && S.Object<ContainerObject>(Underlying(source)) is not null && Acts(source, null, call))))
            return new TermValue(TermKind.Slice, SliceKind.Ordered, source);
        if (method.OriginalDefinition.ReturnType.TypeKind != TypeKind.Interface)
            Hold(source = values[0] = ReadFirst(source, call));
        if (method.Name == "Repeat" && method.ContainingType.Name == "Enumerable")
            return Repeated(call, values);
        if ((PassedOn(call, values) ?? ByCopies(call, method, source, values)) is { } passedOn)
            return passedOn;
        if (method.Name == "Zip" && Zipped(call, values) is { } zipped)
            return zipped;
        source = values[0] = AskedForKeys(call, source, values);
        if (AskedAsEnumerated(method, source, values) is { } askedLater)
            return askedLater;
        if (MadeBySelector(call, method, source, values) is { } ofSelector)
            return ofSelector;
        // Few that are known make their copies on demand as well.
        if (method.Name == "Select" && IsAskedOneByOne(call) && IsFew(source) && Acquires(values[1]) && CopiesIn(source).Count == 0)
            source = Unknown(call, "asked in turn");
        if (method.Name == "Select" && values.Length == 2 && values[1] is TermValue { Kind: TermKind.Closure } && source is UnknownValue or TermValue { Kind: TermKind.Member })
            return new TermValue(TermKind.Projection, null, source, values[1]);
        if (method.Name == "Index" && source is UnknownValue or TermValue { Kind: TermKind.Member } && call.Syntax.Parent is CommonForEachStatementSyntax)
            return new TermValue(TermKind.Projection, EntryShape.Indexed, source, Value.Null);
        if (method.Name == "SelectMany" && values.Length == 2 && IsClosure(values[1]) && source is UnknownValue or TermValue { Kind: TermKind.Member })
            return FlattenOnDemand(call, source, values[1]);
        if (source is UnknownValue or TermValue { Kind: TermKind.Member } && IsAcquiringClosure(values[values.Length - 1]) && QueryOfUnknown(call, method, source, values) is { } made)
            return made;
        if (method.Name == "Where" && values.Length == 2 && IsClosure(values[1]) && IsProjected(source) && (IsMadeOnDemand(source) || IsAcquiring(Underlying(source))) &&
            new TermValue(TermKind.Slice, SliceKind.Filter, source, values[1]) is { IsTooDeep: false } isKept)
        {
            return isKept;
        }

        if (method.Name == "Where" && values.Length == 2 && source is TermValue { Kind: TermKind.Projection } && IsFew(Underlying(source)) && PassingOf(call, Enumerate(source, call), values[1]) is { } kept)
            return kept;
        if (method.Name is "Where" or "OrderBy" && source is TermValue { Kind: TermKind.Projection } && !IsDraining(source))
            return method.Name == "OrderBy" || (values.Length == 2 && DropsNothing(source, values[1], call, out _)) ? source : Filtered(source, values[1], call);
        if (source is TermValue { Kind: TermKind.Projection or TermKind.Slice } && Underlying(source) is UnknownValue or TermValue { Kind: TermKind.Member })
        {
            if (method.Name == "Select" && values.Length == 2)
                return new TermValue(TermKind.Projection, null, source, values[1]);
            if (method.Name is "ToList" or "ToArray")
                return Materialize(call, source);
        }

        if (source is not (ReferenceValue or TermValue { Kind: TermKind.Slice or TermKind.Projection or TermKind.Iterator }))
            return AsLoopedOver(call, source) ?? SizeQuestion(call, source);
        if (Underlying(source) is ReferenceValue reference && S.Object(reference.Id) is not (ContainerObject or CopyObject))
            return null;
        switch (method.Name)
        {
            case "Where" when values.Length == 2 && IsClosure(values[1]) && IsDraining(source) && new TermValue(TermKind.Slice, SliceKind.Filter, source, values[1]) is { IsTooDeep: false } drained:
                return drained;
            case "First" or "FirstAsync" or "FirstOrDefault" or "FirstOrDefaultAsync" when values.Length == 1 && source is TermValue { Data: SliceKind.Drain } queue && S.Object<ContainerObject>(queue[0]) is { } waiting:
                return method.Name.Contains("Default") && _choices.Either() ? Answered(method, Value.Null) : TakeItem(waiting, call, fromEnd: false) is { } next ? Answered(method, next) : Impossible();

            // Tasks of which some have failed are asked one by one.
            case "Where" when values.Length == 2 && IsClosure(values[1]) && FaultIn(source) is not null:
                return Passing(source, values[1], call);
            case "Where" when values.Length == 2 && ToldToPass(source, values[1], call) is { } passing:
                return passing;
            case "Where" when values.Length == 2 && AllBut(call, source, values[1]) is { } allBut:
                return allBut;
            case "Where" or "TakeWhile" or "SkipWhile" when values.Length == 2 && PassingOf(call, source, values[1]) is { } asked:
                return asked;
            case "TakeWhile" when values.Length == 2 && IsAlways(true, values[1], call):
                return source;
            case "Where" when values.Length == 2 && DropsNothing(source, values[1], call, out var settlesEach):
                if (settlesEach && S.Object<ContainerObject>(Underlying(source)) is { } all)
                {
                    foreach (var item in all.AllItems.ToArray())
                        ForEveryOne(item, one => InvokeClosure(values[1], new[] { ProjectThrough(source, one) }, call) ?? one);
                }

                return source;
            case "SkipWhile" when values.Length == 2 && (DropsNothing(source, values[1], call, out _, dropped: true) || OnceMade(source, call, all => DropsNoneOf(all, values[1], call))):
                return source;
            case "Where" when values.Length == 2 && IsClosure(values[1]) && IsAcquiring(Underlying(source)) && new TermValue(TermKind.Slice, SliceKind.Filter, source, values[1]) is { IsTooDeep: false } filter:
                return filter;
            case "Where" when values.Length == 2:
                return Filtered(source, values[1], call);
            case "Take" when values.Length == 2 && PageFrom(source, values[1], call) is { } page:
                return page;
            case "Take" when values.Length == 2 && HasPositions(source):
                return IsRange(method.Parameters[^1].Type) ? SliceBy(source, values[1], call) : SliceOf(source, Value.Zero, values[1], call);
            case "Skip" when values.Length == 2 && HasPositions(source):
                return SliceOf(source, values[1], null, call);
            case "TakeLast" or "SkipLast" when values.Length == 2 && HasPositions(source) && SizeOf(source) is { } length:
                var cut = Arithmetic(BinaryOperatorKind.Subtract, length, values[1], call);
                return method.Name == "TakeLast" ? SliceOf(source, cut, null, call) : SliceOf(source, Value.Zero, cut, call);
            case "TakeWhile" or "SkipWhile" when values.Length == 2 && (IsWhole(source) || IsOneToOne(source)) && !IsAcquiring(source):
                return Filtered(source, values[1], call, holds => method.Name == "TakeWhile" ? UpToThere(holds) : Not(UpToThere(holds)));
            case "TakeWhile" when values.Length == 2 && IsMadeOnDemand(source) && DropsNothingMade(source, values[1], call, dropped: false):
                return new TermValue(TermKind.Slice, SliceKind.Prefix, source);
            case "TakeWhile" when IsAcquiring(source) || Underlying(source) is UnknownValue or TermValue { Kind: TermKind.Member }:
                // The first that does not pass was made all the same.
                return new TermValue(TermKind.Slice, SliceKind.Part, source);
            case "Take" or "TakeWhile":
                return new TermValue(TermKind.Slice, SliceKind.Prefix, source);
            case "Except" when values.Length == 2 && S.Object<ContainerObject>(values[1]) is { IsExact: true } few && Without(call, source, few.AllItems.ToArray()) is { } rest:
                return rest;
            case "Except" when values.Length == 2 && S.Object<ContainerObject>(values[1]) is { Acquires: null, Owner: null } others &&
                               Sorted(source, item => IsAmong(others, item, call) is { } isAmong ? !isAmong : null) is { } remaining:
                return MakeContainer(call.Syntax, remaining, isExact: remaining.Length == 0, "remaining");
            case "Distinct" when values.Length == 1 && Distinct(call, source) is { } distinct:
                return distinct;
            case "Where" or "Skip" or "SkipWhile" or "SkipLast" or "TakeLast" or "Distinct" or "DistinctBy" or "Except" or "ExceptBy" or "Intersect" or "IntersectBy" or "Slice":
                return new TermValue(TermKind.Slice, SliceKind.Part, source);
            case "Select" when values.Length == 2 && values[1] is TermValue { Kind: TermKind.Closure }:
                return new TermValue(TermKind.Projection, null, source, values[1]) is { IsTooDeep: false } projection ? projection : Unknown(call);
            case "AsSpan" or "AsMemory" or "Slice" when values.Length > 1:
                return SliceOf(source, values, 1, call);
            case "OrderBy" or "OrderByDescending" or "Order" or "OrderDescending" or "Reverse" or "Shuffle" when source is ReferenceValue && method.ContainingType.Name != "MemoryExtensions":
                return Reordered(call, source);
            case "DefaultIfEmpty" when S.Object<ContainerObject>(source) is { HoldsOnlyData: true, IsEmpty: not false } && !Context.Shapes.Of(call.Type).HasCopies:
                return Unknown(call);
            case "OfType" when method.TypeArguments is [var wanted] && !HoldsOnly(call, wanted):
                return OfType(call, source, wanted) ?? new TermValue(TermKind.Slice, SliceKind.Part, source);
            case "OrderBy" or "OrderByDescending" or "ThenBy" or "ThenByDescending" or "Order" or "OrderDescending" or "Reverse" or "Shuffle" or "AsEnumerable" or "AsParallel"
                or "AsQueryable" or "Cast" or "OfType" or "AsSequential" or "ToAsyncEnumerable" or "AsSpan" or "AsMemory" or "DefaultIfEmpty" or "AsReadOnly"
                or "AsOrdered" or "AsUnordered" or "WithDegreeOfParallelism" or "WithExecutionMode" or "WithMergeOptions" or "WithCancellation":
                return source;
            case "Concat" or "Append" or "Prepend" or "Union" when values.Length == 2:
                return Concatenate(call, method.Name, source, values[1]);
            case "UnionBy":
                return new TermValue(TermKind.Slice, SliceKind.Part, Concatenate(call, "Union", source, values[1]));
            case "ToList" or "ToArray" or "ToHashSet" or "ToImmutableArray" or "ToImmutableList" or "ToFrozenSet" or "ToImmutableHashSet":
                return AsSetOfSizes(call, source) ?? Materialize(call, source);
            case "ToListAsync" or "ToArrayAsync":
                return new TermValue(TermKind.Task, null, Materialize(call, source));
            case "ToDictionary" or "ToImmutableDictionary" or "ToFrozenDictionary":
                return DictionaryOf(call, source, values.Length >= 3 && IsClosure(values[2]) ? values[2] : null);
            case "Sum" or "SumAsync":
                var sum = Sum(source, values.Length > 1 ? values[1] : null, call);
                return method.Name == "SumAsync" && sum is not null ? new TermValue(TermKind.Task, null, sum) : sum;
            case "Aggregate" when values.Length == 2 && IsClosure(values[1]) && (IsNumeric(call.Type) || Acquires(values[1]) || MakesCopies(source) || !IsOneExpression(values[1]) || (IsProjected(source) && !Context.Shapes.Of(call.Type).HasCopies)) && !IsFew(source):
                // The first number, or copy, is what the others are added to.
                return Accumulate(source, call, Value.Null, (sum, element) => sum is ConstantValue { IsNull: true } ? element : InvokeClosure(values[1], new[] { sum, element }, call) ?? Unknown(call));
            case "Aggregate" when values.Length == 2 && IsClosure(values[1]):
                return IsFew(source) ? Folded(call, source, values[1]) : OneOf(call, method, source, new[] { source }, mayBeMissing: false);
            case "Aggregate" when values.Length >= 3:
                return Accumulate(source, call, values[1], (sum, element) => InvokeClosure(values[2], new[] { sum, element }, call) ?? Unknown(call));
            case "All" or "Any" when values.Length == 2 && AnswerOfFew(call, source, values[1]) is { } ofFew:
                return ofFew;
            case "All" or "Any" or "Count" or "LongCount" when values.Length == 2 && AnswerOfAll(call, source, values[1]) is { } answer:
                return answer;
            case "Count" or "LongCount" when values.Length == 2 && OwnCopiesOf(source) is { IsEmpty: false } ofEntries && S.Object<CopyObject>(Underlying(source)) is not null:
                return Anew(new TermValue(TermKind.Derived, Ids.Of(Frame, call.Syntax, "counted"), ofEntries));
            case "Count" or "LongCount" or "Max" or "Min" or "Average" when values.Length == 2 || source is TermValue { Kind: TermKind.Projection } || (IsFilter(source) && IsProjected(source)) || (method.Name is "Max" or "Min" or "Average" && HoldsSizes(source)):
                var measured = Accumulate(source, call, Value.Null, (sum, element) => Measured(sum, values.Length == 2 ? InvokeClosure(values[1], new[] { element }, call) ?? Value.Null : element));
                return measured is AmountValue bytes ? bytes.With(method.Name == "Min" ? AmountFaults.Estimate | AmountFaults.Coarse : AmountFaults.Estimate) : Unknown(call);
            case "All" or "Any" when values.Length == 2 && IsMadeOnDemand(source):
                // Those that are not looked at are not made.
                Accumulate(source, call, Value.Null, (_, element) => InvokeClosure(values[1], new[] { element }, call) ?? Value.Null);
                return Unknown(call);
            case "All" or "Any" when values.Length == 2:
                return OneByOne(call, source, values[1]);
            case "SelectMany" when values.Length == 2:
                return Flatten(call, source, values[1]);
            case "ToLookup" or "GroupBy" when values.Length == 2 && Parted(call, ref source, values[1]) is { } parted:
                return parted;
            case "ToLookup" when values.Length <= 3 && EntriesByTruth(call, source, values) is { } byTruth:
                return byTruth;
            case "Chunk" or "GroupBy" or "ToLookup" when values.Length == 2:
                return Grouped(call, source);
            case "GroupBy" or "ToLookup" when values is [_, _, TermValue { Kind: TermKind.Closure } element] && Takes(call, 2, "elementSelector"):
                return Grouped(call, source, element);
            case "GroupBy" when values is [_, _, TermValue { Kind: TermKind.Closure } result] && Takes(call, 2, "resultSelector"):
                return GroupResults(call, source, result);
            case "Index":
                return Indexed(call, source);
            case "CountBy":
                Enumerate(source, call);
                return Unknown(call);
            case "AggregateBy" when values.Length >= 4:
                return new TermValue(TermKind.Projection, EntryShape.Folded, source, values[3], values[2]);
            case "Count" or "LongCount" or "CountAsync" or "LongCountAsync" when !values.Skip(1).Any(IsClosure):
                var count = SizeOf(Enumerated(source, call));
                return count is null ? null : Answered(method, count);
            case "Any" or "First" or "FirstOrDefault" or "FirstAsync" or "FirstOrDefaultAsync" or "AnyAsync" when values.Length == 1 && FirstOf(call, source) is { } first:
                return Answered(method, first);
            case "Any" or "AnyAsync" when values.Length == 1:
                return Answered(method, SizeOf(Sized(source, call)) is { } size ? Not(Equality(size, Value.Zero)) : Unknown(call));
            case "First" or "Single" or "Last" or "ElementAt" or "FirstAsync" or "SingleAsync":
                return OneOf(call, method, source, values, mayBeMissing: false);
            case "MinBy" or "MaxBy" when values.Length == 2:
                // Of no references the greatest is null.
                return OneOf(call, method, source, new[] { source }, mayBeMissing: call.Type?.IsReferenceType == true);
            case "FirstOrDefault" or "SingleOrDefault" or "LastOrDefault" or "ElementAtOrDefault" or "FirstOrDefaultAsync":
                return OneOf(call, method, source, values, mayBeMissing: true);
            case "ForEach" when values.Length == 2:
                return ForEach(source, values[1], call) ? Value.Null : null;
            case "ForAll" when values.Length == 2:
                return ForEach(source, values[1], call) ? Value.Null : null;
            default:
                return null;
        }
    }

    /// <summary>The same element again and again; what holds of two holds of more.</summary>
    private Value? Repeated(IInvocationOperation call, Value[] values) =>
        values is [var element, ConstantValue { Content: long and >= 0 and var times }] ? MakeContainer(call.Syntax, Enumerable.Repeat(element, (int)Math.Min(times, 2))) : null;

    /// <summary>The greatest, least or average number of bytes is an estimate of them all.</summary>
    private Value Measured(Value sum, Value number) => number is AmountValue amount ? Summed(AsAmount(sum), amount) : sum;

    /// <summary>Stops where the answer is known: some elements may never be looked at.</summary>
    private Value OneByOne(IInvocationOperation call, Value source, Value predicate)
    {
        var all = Enumerate(source, call);
        if (S.Object<ContainerObject>(Underlying(all)) is { } container && SomeItem(container, null, call) is { } one)
            InvokeClosure(predicate, new[] { ProjectThrough(all, one) }, call);
        return Unknown(call);
    }

    /// <summary>Nothing is known of the elements, but for each of them a delegate makes a copy.</summary>
    private Value? QueryOfUnknown(IInvocationOperation call, IMethodSymbol method, Value source, Value[] values)
    {
        switch (method.Name)
        {
            case "Zip" or "ToDictionary" or "ToFrozenDictionary" or "ToImmutableDictionary" or "ToImmutableSortedDictionary" when values.Length == 3:
                var projection = new TermValue(TermKind.Projection, null, source, values[2]);
                if (method.Name == "Zip")
                    return projection;

                // `ToDictionary(region => region, …)`
                var key = Unknown(call, "key");
                var made = InvokeClosure(values[1], new[] { key }, call);
                var filled = Materialize(call, projection);
                if (made?.Contains(key.Equals) == true && S.Object<ContainerObject>(filled) is { } byKey)
                    S.Put(byKey with { KeysFrom = new TermValue(TermKind.KeyOf, null, source, made.Rewrite(part => part.Equals(key) ? AnyElement : null)) });
                return filled;
            case "Sum" when values.Length == 2:
                return Accumulate(source, call, AmountValue.Empty, (sum, element) => Plus(sum, () => InvokeClosure(values[1], new[] { element }, call) ?? Unknown(call)), takesUnknown: true);
            case "Aggregate" when values.Length == 3:
                return Accumulate(source, call, values[1], (sum, element) => InvokeClosure(values[2], new[] { sum, element }, call) ?? Unknown(call), takesUnknown: true);
            default:
                return null;
        }
    }

    /// <summary>Those of a collection's copies, or of objects with copies in them, that a condition lets through; null where it is not known of each of them.</summary>
    private Value[]? Sorted(Value source, Func<Value, bool?> isLetThrough)
    {
        if (S.Object<ContainerObject>(source) is not { Acquires: null } container || !container.AllItems.Any())
            return null;
        var passing = new List<Value>();
        foreach (var item in container.AllItems.Distinct().ToArray())
        {
            if (S.Object<CopyObject>(item) is not { IsBorrowed: false } && S.Object<InstanceObject>(item) is null || isLetThrough(item) is not { } isPassing)
                return null;
            if (isPassing)
                passing.Add(item);
        }

        return passing.ToArray();
    }

    /// <summary>What a predicate surely says of an element; null of one that does something besides, as what it does would be lost.</summary>
    private bool? Told(Value predicate, Value element, IOperation at)
    {
        if (!IsClosure(predicate))
            return null;
        var answers = Explore(S, () => InvokeClosure(predicate, new[] { element }, at) ?? Unknown(at));
        return answers is [var (after, answer)] && IsUnchanged(after) ? Assumptions.Decide(after, answer) : null;

        bool IsUnchanged(State after) => after.Copies.Count() == S.Copies.Count() && S.Copies.All(copy => copy.Equals(after.Object(copy.Id))) &&
            S.Variables.All(variable => variable.Value.Equals(after.Get(variable.Key)));
    }

    /// <summary>The predicate says so whatever it is asked of: an argument has switched it off, <c>entry => upTo is null || entry.Index &lt;= upTo</c>.</summary>
    private bool IsAlways(bool answer, Value predicate, IOperation at) =>
        IsOneExpression(predicate) && Told(predicate, new UnknownValue(Ids.Of(Frame, at.Syntax, "whichever")), at) == answer;

    /// <summary>The summand may make copies, at which those that the sum counts already become others.</summary>
    private Value Plus(Value sum, Func<Value> summand)
    {
        var mark = _held;
        var both = InOrder(new[] { () => sum, summand });
        Drop(mark);
        if (both[1] is AmountValue amount)
            return Summed(AsAmount(both[0]), amount);

        // A number that is computed from what a copy shows of itself is no number of its bytes.
        var copies = OwnCopiesOf(both[1]);
        return both[0] is AmountValue { Terms.IsEmpty: true } && !copies.IsEmpty ? new TermValue(TermKind.Derived, "summed", copies) : both[0];
    }

    private bool IsAcquiringClosure(Value value) =>
        value is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol method } &&
        (Contracts.For(method).Tracks is not null || (Context.Graphs.Of(method, Context.CancellationToken) is { } body && Contracts.MayAcquire(body.Graph.OriginalOperation.Syntax)));

    private bool IsAcquiring(Value source) => S.Object<ContainerObject>(Underlying(source)) is { Acquires: not null } || source is TermValue { Kind: TermKind.Iterator };

    /// <summary>Asking whether there is one makes it.</summary>
    private Value Sized(Value source, IOperation at)
    {
        var elements = IsAcquiring(source) || source is TermValue { Kind: TermKind.Projection } ? Enumerated(source, at) : source;
        return source is TermValue { Kind: TermKind.Projection } && SizeOf(source) is not null ? source : elements;
    }

    private Value Materialize(IOperation call, Value source)
    {
        if (IsOfKeys(source) && !(source is TermValue { Kind: TermKind.Projection, Data: null } keyed && MayAct(keyed[1])))
            return source;
        if (IsOfNumbers(source, call))
            return AsWritten(source);
        var all = Enumerate(source, call);
        if (S.Object<ContainerObject>(Underlying(all)) is { } container)
        {
            var copied = MakeContainer(call.Syntax, AsHeldBy(call.Type, container.AllItems), container.IsExact && !IsPartial(all), "materialized");
            if (!container.IsExact && S.Object<ContainerObject>(copied) is { } made)
                S.Put(made with { IsEmpty = container.IsEmpty });
            if (!IsPartial(all) && !IsFiltered(source) && IsProjected(source) && call is IInvocationOperation query && (SizeOfUnknown(query, Underlying(source)) ?? SizeOf(Underlying(source))) is { } length &&
                S.Object<ContainerObject>(copied) is { } counted)
            {
                S.Put(query.TargetMethod.Name == "ToArray" ? counted with { Length = length } : counted with { Count = length });
            }

            return IsPartial(all) ? new TermValue(TermKind.Slice, SliceKind.Part, copied) : copied;
        }

        // Of a copy the entries, or what a query makes of them, are taken out, and stay where it is released.
        return S.Object<CopyObject>(Underlying(all)) is not null ? new TermValue(TermKind.Slice, SliceKind.Whole, AsWritten(all), Value.True) : all;
    }

    /// <summary>The results of a projection as they are now: sizes among them do not change with their copies.</summary>
    private static Value AsWritten(Value source) => source is TermValue { Kind: TermKind.Projection, Data: null } projection ? new TermValue(TermKind.Projection, Written, projection.Arguments) : source;

    /// <summary>How many elements a sequence has that a query is over and of which nothing else is known: as many as its own length says.</summary>
    private Value? SizeOfUnknown(IInvocationOperation query, Value source)
    {
        if (source is not (UnknownValue or TermValue { Kind: TermKind.Member }))
            return null;
        IOperation? root = query;
        while (root is IInvocationOperation { TargetMethod: not { Name: "Range", ContainingType.Name: "Enumerable" } } or IConversionOperation)
            root = root is IConversionOperation conversion ? conversion.Operand : ((IInvocationOperation)root).Instance ?? ((IInvocationOperation)root).Arguments.FirstOrDefault()?.Value;
        if (root is IInvocationOperation { Arguments: [_, { Value: { } count }] })
            return count is ILocalReferenceOperation or IParameterReferenceOperation or IMemberReferenceOperation ? Evaluate(count) : null;
        return LengthMember(root?.Type) is { } length ? AsFound(source, length) : null;
    }

    /// <summary>A projection of copies that are there to their bytes: each number stays with its copy.</summary>
    private bool IsOfNumbers(Value source, IOperation at)
    {
        if (source is not TermValue { Kind: TermKind.Projection } projection || projection[0] is not ReferenceValue || S.Object<ContainerObject>(projection[0]) is not { Acquires: null } container ||
            container.AllItems.FirstOrDefault(i => S.Object<CopyObject>(i) is not null) is not { } sample)
        {
            return false;
        }

        return Outcomes(() => InvokeClosure(projection[1], [sample], at) ?? Unknown(at)) is [AmountValue];
    }

    private Value Concatenate(IInvocationOperation call, string name, Value source, Value other)
    {
        var isOne = name is "Append" or "Prepend";
        var mark = _held;
        var parts = InOrder((isOne ? new[] { source } : new[] { source, other })
            .Select((part, i) => (Func<Value>)(() => Enumerate(part, i < call.Arguments.Length ? call.Arguments[i] : call))).ToArray());
        Drop(mark);
        var items = new List<Value>();
        var isExact = true;
        foreach (var part in parts)
        {
            if (EntriesIn(part) is { } entries)
            {
                items.Add(entries);
                isExact = false;
                continue;
            }

            if (S.Object<ContainerObject>(Underlying(part)) is not { } container)
                return source;
            items.AddRange(Shown(container, part, call.Arguments[0]));
            isExact &= container.IsExact && !IsPartial(part);
        }

        if (isOne)
            items.Insert(name == "Prepend" ? 0 : items.Count, other);
        isExact &= items.Count <= MaximumExactItems;
        return MakeContainer(call.Syntax, name == "Union" ? items.Distinct() : WithRepeats(items, call), isExact, "concatenated");
    }

    /// <summary>Every element of the sequence is of the type, or null.</summary>
    private bool HoldsOnly(IInvocationOperation call, ITypeSymbol type)
    {
        var sequence = call.Instance ?? call.Arguments.FirstOrDefault()?.Value;
        while (sequence is IConversionOperation { OperatorMethod: null } conversion)
            sequence = conversion.Operand;
        return sequence?.Type is { } known && TypeShapes.SequenceElement(known) is { } element &&
               Context.Compilation.ClassifyCommonConversion(element is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T, TypeArguments: [var plain] } && !IsNumeric(plain) ? plain : element, type).IsImplicit;
    }

    /// <summary>The sum of what a selector counts of every element.</summary>
    private Value? Sum(Value source, Value? selector, IOperation at) =>
        selector is null && IsOfPlainNumbers(source) ? Unknown(at) : Measure(source, at, element => selector is null ? element : InvokeClosure(selector, new[] { element }, at) ?? Unknown(at), Value.Zero);

    /// <summary>A number computed from all elements: in a copy, its entries' bytes together are the copy's.</summary>
    private Value? Measure(Value source, IOperation at, Func<Value, Value> measure, Value seed)
    {
        return Accumulate(source, at, seed, (earlier, element) =>
        {
            // Measuring one may be a loop over what it holds, at which the elements that the sum counts become others.
            var mark = _held;
            var both = InOrder(new[] { () => earlier, () => measure(element) });
            Drop(mark);
            var sum = both[0];
            return both[1] switch
            {
                AmountValue amount => Summed(AsAmount(sum), amount),
                ConstantValue when IsConditionalSelector(at) || IsWithoutBytes(element) || (IsProjected(source) && both[1].Equals(Value.Zero)) => sum,
                ConstantValue or UnknownValue when Underlying(source) is ReferenceValue counted && S.Object(counted.Id) is CopyObject =>
                    new TermValue(TermKind.Derived, Ids.Of(Frame, at.Syntax, "counted"), counted),
                // What an element that is settled adds takes nothing from the others' sum.
                var other => SummedCounts(sum, other, at) ?? (other is TermValue && sum is not AmountValue ? other : sum),
            };
        });
    }

    private static bool IsConditionalSelector(IOperation at) =>
        at is IInvocationOperation invocation && invocation.Arguments.Any(a => a.Value.Syntax.DescendantNodesAndSelf()
            .Any(n => n is Microsoft.CodeAnalysis.CSharp.Syntax.ConditionalExpressionSyntax or Microsoft.CodeAnalysis.CSharp.Syntax.SwitchExpressionSyntax or Microsoft.CodeAnalysis.CSharp.Syntax.IfStatementSyntax));

    /// <summary>A sequence whose elements are made one by one, as they are asked for.</summary>
    private bool IsMadeOnDemand(Value source) =>
        S.Object<ContainerObject>(Underlying(source)) is { Acquires: not null } || ((IsProjected(source) || IsFilter(source)) && Underlying(source) is UnknownValue or TermValue { Kind: TermKind.Member });

    private static bool IsClosure(Value value) => value is TermValue { Kind: TermKind.Closure };

    private static bool IsProjected(Value source) => source is TermValue { Kind: TermKind.Projection } || (source is TermValue { Kind: TermKind.Slice } slice && IsProjected(slice[0]));

    private Value ElementOnDemand(Value source, IOperation at) =>
        ProjectThrough(source, MadeElement(source, at));

    /// <summary>What the sequence makes next, before it is filtered or projected.</summary>
    private Value MadeElement(Value source, IOperation at) =>
        S.Object<ContainerObject>(Underlying(source)) is { Acquires: { } lazy } ? AcquireElement(lazy) : UnknownElement(Underlying(source), at);
}
