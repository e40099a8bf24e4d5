using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Queries that ask each element for more than one thing: a key, and what stands for it in the result. <c>ids.ToLookup(id => id / 4, id => cache.Take(id))</c> is followed as
/// <c>ids.Select(id => cache.Take(id)).ToLookup(…)</c>.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>How keys are compared tells nothing of the elements.</summary>
    private static Value[] WithoutComparers(IInvocationOperation call, Value[] values)
    {
        var parameters = call.TargetMethod.Parameters;
        if (values is [var source, ConstantValue { IsNull: true }] && Takes(call, 1, "comparer"))
            return [source];
        if (!Takes(call, 1, "keySelector") && !Takes(call, 2, "outerKeySelector"))
            return values;
        var count = System.Math.Min(values.Length, parameters.Length);
        while (count > 2 && parameters[count - 1].Type.Name is "IEqualityComparer" or "IComparer")
            count--;
        return values.Take(count).ToArray();
    }

    private static bool Takes(IInvocationOperation call, int ordinal, string parameter) =>
        call.TargetMethod.Parameters is var parameters && ordinal < parameters.Length && parameters[ordinal].Name == parameter;

    /// <summary><c>batches.OrderBy(Told)</c>: whoever is asked for a key may do something to the element, which is done once to each.</summary>
    /// <returns>The elements, which are made by then.</returns>
    private Value AskedForKeys(IInvocationOperation call, Value source, Value[] values)
    {
        if (values.Length < 2 || !Takes(call, 1, "keySelector") || !IsClosure(values[1]) || !HasElements(source) || !Acts(source, values[1], call))
            return source;
        var all = Enumerate(source, call);
        Hold(all);
        ForEach(all, values[1], call);
        return all;
    }

    /// <summary>What the query gives, where its selector makes copies or does something to those that it is passed; null of any other.</summary>
    private Value? MadeBySelector(IInvocationOperation call, IMethodSymbol query, Value source, Value[] values)
    {
        var isUnknown = source is UnknownValue or TermValue { Kind: TermKind.Member };
        if (query.Name is "Join" or "LeftJoin" or "RightJoin" or "GroupJoin" && values.Length == 5 && Joined(query, source, values, call) is { } joined)
            return joined;
        if (isUnknown && (Takes(call, 4, "resultSelector") || (values.Length == 3 && Takes(call, 2, "resultSelector"))) && IsAcquiringClosure(values[values.Length - 1]))
            return new TermValue(TermKind.Projection, null, source, values[values.Length - 1]);
        if (query.Name is not ("GroupBy" or "ToLookup") || values.Length < 3 || !Takes(call, 2, "elementSelector") || !IsClosure(values[2]) ||
            !(isUnknown ? IsAcquiringClosure(values[2]) : HasElements(source) && (Acts(source, values[2], call) || (values.Length > 3 && IsOfEntries(source)))))
        {
            return null;
        }

        var elements = new TermValue(TermKind.Projection, null, source, values[2]);
        return values.Length > 3 ? GroupResults(call, elements, values[3]) : Grouped(call, elements);
    }

    /// <summary><c>batches.Join(ids, …)</c> gives those that have their like on the other side; where these are all, the query says so by its name.</summary>
    private Value? Joined(IMethodSymbol query, Value source, Value[] values, IOperation at)
    {
        var isOuter = CopiesIn(source).Count > 0;
        if (isOuter == CopiesIn(values[1]).Count > 0 || !IsClosure(values[4]) || (query.Name == "GroupJoin" && !isOuter))
            return null;
        var side = isOuter ? source : values[1];
        var matching = (isOuter ? query.Name is "LeftJoin" or "GroupJoin" : query.Name == "RightJoin") ? side : new TermValue(TermKind.Slice, SliceKind.Part, side);
        return new TermValue(TermKind.Projection, null, matching, isOuter ? values[4] : BoundTo(values[4], Unknown(at, "outer"))) is { IsTooDeep: false } joined ? joined : null;
    }
}
