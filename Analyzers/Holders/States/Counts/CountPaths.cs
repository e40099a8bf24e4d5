using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Looks for a path that takes each step of a chain in one function, and none of its counts there.</summary>
/// <remarks>Nothing is owed on a path that needs a null trace, an empty copy, a counting loop that never runs, or a store that has failed.</remarks>
internal sealed class CountPaths(FlowGraph graph, CountTable table, StoreIndex stores, Removals removals)
{
    /// <param name="counts">The counts of one function that would cover the store.</param>
    /// <param name="chain">The way to the store.</param>
    public CountGap GapOf(List<Count> counts, Chain chain)
    {
        var function = counts[0].Function;

        // A release ends a count that the bytes came with.
        if (counts.Exists(count => count.IsEnd) || StepsIn(function, chain) is not [_, ..] steps)
            return CountGap.None;

        var search = SearchAround(counts, chain, steps);
        if (Find(search, steps) is null)
        {
            var certain = search with
            {
                Avoided = [.. counts.Where(count => !count.IsConditional).Select(count => count.Syntax)],
            };
            return counts.Exists(count => count.IsConditional) && Find(certain, steps) is not null
                ? CountGap.MaybeBypassed
                : CountGap.None;
        }
        if (counts.TrueForAll(count => IsOnlyForOtherBranch(count, chain)))
            return CountGap.Bypassed;

        search = search with { Avoided = [.. search.Avoided, .. Substitutes(counts, chain)] };
        if (Find(search, steps) is not { } branches)
            return CountGap.None;
        if (new BypassProof(function, chain).IsFeasible(branches))
            return CountGap.Bypassed;
        return Find(WithRepeatedTests(search, function, steps, branches), steps) is null
            ? CountGap.None
            : CountGap.MaybeBypassed;
    }

    private static List<SyntaxNode> StepsIn(FlowFunction function, Chain chain) =>
        [
            .. chain
                .Links.Where(link => link.Role != LinkRole.Origin && !link.IsGenerated)
                .Select(link => link.Syntax)
                .Distinct()
                .Where(code => function.Control.At(code) is not []),
        ];

    private static PathSearch SearchAround(List<Count> counts, Chain chain, List<SyntaxNode> steps)
    {
        var (function, places) = (counts[0].Function, counts.ConvertAll(count => count.Syntax));
        var present = CountScopes.OperandsOf(function, places);
        present.UnionWith(VariablesOf(chain).Select(value => value.Variable));

        var isPresent = Comparisons.Present(function.Code, value => present.Contains(ExpressionReader.SymbolOf(value)));
        var entry = chain.Links.LastOrDefault(link => SymbolFacts.Same(link.Call?.Method, function.Symbol))?.Call;
        return function.PathSearchFor(places, test => entry?.FlagAt(test) ?? isPresent(test)) with
        {
            Excuses = test => EndsCountingLoop(test) || AsksWhetherStored(test),
        };

        // Any loop around a count goes over the parts of the bytes. Around other code, a 'while' is a real condition, as in an eviction.
        bool EndsCountingLoop(IOperation test) =>
            test.Syntax.FirstAncestorOrSelf<StatementSyntax>() is WhileStatementSyntax loop
            && places.Exists(loop.Contains);

        bool AsksWhetherStored(IOperation test) =>
            function.Code.InputsOf(test).Exists(input => input.Syntax == steps[^1]);
    }

    /// <summary><c>if (keep) Count(copy); … if (keep) _queue.Add(copy);</c>: two tests of unchanged variables agree.</summary>
    private static PathSearch WithRepeatedTests(
        PathSearch search,
        FlowFunction function,
        List<SyntaxNode> steps,
        List<Branch> branches
    )
    {
        var code = function.Code;
        var required = (
            from branch in branches
            where !code.InputsOf(branch.Test).Exists(code.Definitions.MayChange)
            from step in steps
            let value = function.ValueOnWayTo(step, branch.Test)
            where value is not null
            select (branch.Test, Value: value)
        ).ToList();
        return search with
        {
            Known = test =>
                search.Known(test)
                ?? code.Evaluate(test, part => required.Find(one => code.AreAlike(one.Test, part)).Value),
        };
    }

    /// <summary>The branches of the paths from the start of the function through all steps. Null if there is no such path.</summary>
    private static List<Branch>? Find(PathSearch search, List<SyntaxNode> steps)
    {
        var branches = new List<Branch>();
        foreach (var leg in Legs(search, steps))
        {
            if (leg is null)
                return null;
            branches.AddRange(leg);
        }
        return branches;
    }

    /// <summary>A step that is not after the last one is in the next iteration, or stores a buffer that is filled later.</summary>
    private static IEnumerable<List<Branch>?> Legs(PathSearch search, List<SyntaxNode> steps)
    {
        SyntaxNode? last = null;
        foreach (var step in steps)
        {
            var continues = last is null || search.Flow.IsBefore(last, step);
            if (!continues)
                yield return search.ToEnd(last);
            yield return search.Between(continues ? last : null, step);
            last = step;
        }
        yield return search.ToEnd(last);
    }

    /// <summary>No path has both the count and the store, so no condition can matter.</summary>
    private bool IsOnlyForOtherBranch(Count count, Chain chain)
    {
        if (!CountTiming.IsOnOtherBranch(count, chain))
            return false;

        // An assignment may replace bytes of the same size, which are counted already.
        return chain.Arrival.Kind == HolderKind.Await
            || (
                chain.Store.Syntax is not AssignmentExpressionSyntax
                && stores.Of(count.Bytes).Any(other => !CountTiming.IsOnOtherBranch(count, other))
            );
    }

    /// <summary>The code after which a path owes no count: it counts other bytes in place of these, drops them, or throws.</summary>
    private IEnumerable<SyntaxNode> Substitutes(List<Count> counts, Chain chain)
    {
        var function = counts[0].Function;
        var overwrites =
            from value in VariablesOf(chain)
            from other in function.Code.Definitions.Of(value.Variable!)
            where
                other.Code is { } code
                && function.Control.IsBefore(value.Syntax, code)
                && chain.Links.All(link => link.Syntax != code)
            select other.Code;
        var failures =
            from call in function.Calls
            where
                call.Method.HasAttribute("DoesNotReturnAttribute")
                || (graph.Dispatch.TargetsOf(call) is [var only] && !graph.FunctionOf(only).Control.CanReturn())
            select call.Syntax;
        var undone = chain.Arrival.Field is { } field
            ? removals.In(function, field).Where(removal => function.Control.IsBefore(chain.Store.Syntax, removal))
            : [];

        // What all paths run, such as the eviction of an older element, stands in for nothing.
        return table
            .AdditionsIn(function)
            .Concat(undone)
            .Concat(overwrites)
            .Where(code => counts.Exists(count => function.Control.AreExclusive(count.Syntax, code)))
            .Concat(failures);
    }

    private static IEnumerable<Node> VariablesOf(Chain chain) =>
        chain.Links.Select(link => link.Step.Node).Where(node => node.Variable is not null);
}
