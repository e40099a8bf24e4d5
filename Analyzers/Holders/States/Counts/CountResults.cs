using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>A call that may refuse to count is as good as a count only if its result says so, and its caller asks.</summary>
internal static class CountResults
{
    /// <summary><c>budget.TryCharge(copy.Length); _queue.Add(copy);</c></summary>
    public static bool IgnoresRefusal(Count count) =>
        !count.IsEnd && CountScopes.SuccessOf(count) is not null && !IsAsked(count.Syntax, count.Function);

    /// <summary><c>Ensure(budget.TryCharge(copy.Length));</c> may throw after a refusal, and so may <c>ThrowIfNull(reservation)</c>.</summary>
    public static IEnumerable<SyntaxNode> CallsThatGetResultOf(Count count) =>
        from call in count.Function.Control.Operations.OfType<IInvocationOperation>()
        from argument in call.Arguments
        where
            argument.Value.Type?.SpecialType == SpecialType.System_Boolean
            || argument.Parameter?.HasAttribute("NotNullAttribute") == true
        where count.Function.Code.InputsOf(argument.Value).Exists(input => input.Syntax == count.Syntax)
        select call.Syntax;

    /// <summary><c>if (Admit(copy)) _queue.Add(copy);</c>, where some paths of the helper have no count.</summary>
    public static bool TellsCaller(List<Count> inside, FlowFunction helper, FlowCall call)
    {
        var additions = inside.Where(count => !count.IsEnd).Select(count => count.Syntax).ToList();
        if (additions is [] || !IsAsked(call.Syntax, call.Caller))
            return false;

        // if (urgent) return true; Count(copy); return true;
        var search = helper.PathSearchFor(additions, CountScopes.KnownInHelper(inside, helper, call));
        var successes = ResultsOf(helper)
            .Where(result => result.ConstantValue.Value is true)
            .Select(result => result.Syntax)
            .ToList();
        var meansCounted = successes.Exists(result =>
            additions.Exists(addition => helper.Control.IsBefore(addition, result))
        );
        return !meansCounted || successes.TrueForAll(result => search.Between(null, result) is null);
    }

    /// <summary>Whether a function tests or returns what it gets from a call.</summary>
    private static bool IsAsked(SyntaxNode call, FlowFunction caller) =>
        Graphs
            .Closure(caller.Control.At(call), point => point.Next)
            .Select(point => point.Test)
            .OfType<IOperation>()
            .Concat(ResultsOf(caller))
            .Any(use => caller.Code.InputsOf(use).Exists(input => input.Syntax == call));

    private static IEnumerable<IOperation> ResultsOf(FlowFunction function) =>
        function.Control.Results.Select(function.Code.Bare);
}
