using System;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Queries that give one element: the first, the last, the one at an index, the greatest.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The index at which a list's first or last element stands; null where the elements have no index.</summary>
    private Value? EndIndex(IInvocationOperation call, IMethodSymbol method, ContainerObject container)
    {
        if (container.Length is not null || call.Arguments is not [var list] || (list.Value is IConversionOperation { Operand: var converted } ? converted : list.Value).Type is not INamedTypeSymbol { Name: "List" or "IList" or "IReadOnlyList" or "IGrouping" or "SortedList" or "OrderedDictionary" })
            return null;
        if (method.Name.StartsWith("First", StringComparison.Ordinal))
            return Value.Zero;
        return method.Name.StartsWith("Last", StringComparison.Ordinal) && SizeOf(new ReferenceValue(container.Id)) is { } size ? new TermValue(TermKind.Subtract, null, size, Value.One) : null;
    }

    private Value? OneOf(IInvocationOperation call, IMethodSymbol method, Value source, Value[] values, bool mayBeMissing)
    {
        Value? found;
        if (IsMadeOnDemand(source))
        {
            if (values.Length == 2 && IsClosure(values[1]) && new TermValue(TermKind.Slice, SliceKind.Filter, source, values[1]) is { IsTooDeep: false } filter)
                source = filter;
            if ((IsFiltered(source) || method.Name is "MinBy" or "MaxBy" or "ElementAt" or "ElementAtOrDefault" || method.Name.StartsWith("Last", StringComparison.Ordinal)) && _choices.Either())
            {
                // Those that are passed over were made all the same.
                var isFirst = method.Name is "First" or "FirstOrDefault" or "Single" or "SingleOrDefault" or "FirstAsync" or "FirstOrDefaultAsync" or "SingleAsync";
                if (IsFilter(source) && (isFirst || _choices.Either()))
                    PassOver(source, MadeElement(source, call));
                else
                    ElementOnDemand(source, call);
                CollectNow(call);
                if (S.IsDead)
                    return Value.Null;
            }

            found = mayBeMissing && !_choices.Either() ? Value.Null : ElementOnDemand(source, call);
        }
        else
        {
            var all = Enumerate(source, call);
            if (S.Object<ContainerObject>(Underlying(all)) is not { } container)
                return S.Object<CopyObject>(Underlying(all)) is { } copy
                    ? EntryOf(copy, Ids.Of(Frame, call.Syntax, "one entry"), call, values.Length == 1 && !IsPartial(all) ? RangeOfEnd(copy, method.Name, call) : null)
                    : null;
            var isPlain = values.Length == 1 && !IsPartial(all);
            mayBeMissing &= !(container.IsExact && !IsPartial(all) && values is [_, ConstantValue { Content: long index }] && index >= 0 && index < container.Items.Length);
            if (isPlain && method.Name.StartsWith("Last", StringComparison.Ordinal) && RunningSumAt(container, new TermValue(TermKind.Operator, UnaryOperatorKind.Hat, Value.One), call) is { } sum)
                return sum;
            if (container.IsExact && isPlain && method.Name is not ("MinBy" or "MaxBy"))
            {
                found = container.AllItems.Any()
                    ? method.Name.StartsWith("Last", StringComparison.Ordinal) ? container.AllItems.Last() : container.AllItems.First()
                    : mayBeMissing ? Value.Null : null;
            }
            else if (mayBeMissing && (container.IsEmpty == true || !(container.IsEmpty == false && isPlain) && !_choices.Either()))
            {
                if (isPlain)
                    Assumptions.BecomeEmpty(S, Underlying(all));
                found = Value.Null;
            }
            else
            {
                // It throws where there is another.
                if (isPlain && method.Name.StartsWith("Single", StringComparison.Ordinal))
                    Assumptions.BecomeSingle(S, Underlying(all));
                container = (ContainerObject)S.Object(container.Id)!;
                found = method.Name.StartsWith("ElementAt", StringComparison.Ordinal) && values.Length == 2
                    ? ItemAt(container, values[1], call)
                    : isPlain && EndIndex(call, method, container) is { } end ? ItemAt(container, end, call) : SomeItem(container, null, call);
            }

            if (mayBeMissing)
                MarkNotNull(found);
            if (found is not null)
                found = ProjectThrough(all, OneEntry(found, call)!);
        }

        if (found is null)
        {
            S.IsDead = true;
            return Value.Null;
        }

        return Answered(method, found);
    }

    /// <summary><c>Aggregate((a, b) => a.Count > b.Count ? a : b)</c>: begins with the first element.</summary>
    private Value Folded(IInvocationOperation call, Value source, Value step)
    {
        var mark = _held;
        var items = S.Object<ContainerObject>(source)!.Present.Select(Hold).ToArray();
        for (var i = 1; i < items.Length && !S.IsDead; i++)
        {
            var next = InvokeClosure(step, new[] { S.Get(items[0]) ?? Value.Null, S.Get(items[i]) ?? Value.Null }, call) ?? Unknown(call);
            S.Set(items[0], next);
        }

        var folded = S.Get(items[0]) ?? Value.Null;
        Drop(mark);
        return folded;
    }

    /// <summary>An asynchronous query has the answer of the query of the same name, in a task; null where the queries know it by its own name.</summary>
    private IMethodSymbol? QueryOfSameName(IMethodSymbol query, Value[] values) =>
        query.ContainingType.Name == "AsyncEnumerable" && (query.Name is "CountAsync" or "LongCountAsync" or "AnyAsync" ? values.Skip(1).Any(IsClosure) : query.Name is "LastAsync" or "LastOrDefaultAsync" or
            "SingleOrDefaultAsync" or "ElementAtAsync" or "ElementAtOrDefaultAsync" or "MinByAsync" or "MaxByAsync" or "AggregateAsync" or "ToHashSetAsync" or "ToDictionaryAsync" or "ToLookupAsync" or "AllAsync" or
            "MinAsync" or "MaxAsync" or "AverageAsync")
            ? Context.Compilation.GetTypeByMetadataName("System.Linq.Enumerable")?.GetMembers(query.Name.Substring(0, query.Name.Length - "Async".Length)).OfType<IMethodSymbol>().FirstOrDefault()
            : null;

    /// <summary>An asynchronous query awaits what its asynchronous delegates return: <c>ids.Select(async (id, token) => await cache.TakeAsync(id))</c>.</summary>
    private static Value[] WithAwaited(IMethodSymbol query, Value[] values) => query.ContainingType.Name != "AsyncEnumerable" ? values : values.Select((value, i) =>
        value is TermValue { Kind: TermKind.Closure } closure && query.OriginalDefinition.Parameters.ElementAtOrDefault(i)?.Type is INamedTypeSymbol { DelegateInvokeMethod.ReturnType.Name: "ValueTask" }
            ? new TermValue(TermKind.Closure, closure.Data, closure.Arguments.Add(new TermValue(TermKind.Awaited, null)))
            : value).ToArray();

    /// <summary>What the query gives, in a task where it is an asynchronous one.</summary>
    private static Value Answered(IMethodSymbol query, Value result) =>
        query.Name.EndsWith("Async", StringComparison.Ordinal) ? new TermValue(TermKind.Task, null, result) : result;
}
