using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the additions that count some bytes only for an <c>await</c>, and that may never be subtracted.</summary>
internal sealed class OpenCounts(FlowGraph graph, CountTable counts, CountCoverage coverage, StoreIndex stores)
{
    private readonly Dictionary<SyntaxNode, OpenCount?> _open = [];

    /// <summary>Null if the count of the holder always ends, or is for other code to end.</summary>
    public OpenCount? Of(Chain wait) =>
        wait.Arrival.Kind == HolderKind.Await && !IsCheckedByPaths(wait) && coverage.CountOf(wait) is not null
            ? counts
                .Along(wait)
                .Where(count => IsOnlyForWait(count, wait))
                .Select(addition => _open.GetOrCompute(addition.Syntax, _ => Judge(addition, wait)))
                .FirstOrDefault(open => open is not null)
            : null;

    /// <summary>The result of a <c>[TracksMemory]</c> member owes its release on every path.</summary>
    private static bool IsCheckedByPaths(Chain wait) =>
        wait.Payload.IsTracked
        || (wait.Start is SourceScope { Source.Tracks: true } && wait.Links.All(link => link.Role != LinkRole.Copy));

    private OpenCount? Judge(Count addition, Chain wait)
    {
        var ends = counts.Along(wait).FindAll(count => count.IsEnd);
        var endsInOtherCode = ends.Exists(end => end.Function != addition.Function && end.Bytes == addition.Bytes);
        if (endsInOtherCode)
            return null;

        List<SyntaxNode> subtractions =
        [
            .. addition.Ends.Union(ends.Where(end => end.Function == addition.Function).Select(end => end.Syntax)),
        ];
        var search = new SubtractionSearch(addition, subtractions, counts);
        if (!search.MaySkip() || (addition.Kind == CountKind.Lasting && IsSubtractedByOtherMember(addition)))
            return null;
        return new(addition.Syntax, subtractions is [] ? null : search.ProvenSkip());
    }

    /// <summary>Neither a field, nor a caller, nor a reservation gets the bytes or their count.</summary>
    private bool IsOnlyForWait(Count count, Chain wait)
    {
        var code = count.Function;
        var call = code.Calls.Find(call => call.Syntax == count.Syntax);
        var returnsReservation =
            call?.Results.Any(result =>
                result?.Shape.Layers.Any(layer => layer.IsAwaitable || layer.Disposal is not null) == true
            ) == true;
        var growsReservation =
            call?.Arguments[call.Self]?.Aliases().Exists(alias => alias.Sink?.Kind == SinkKind.Dispose) == true;
        var givesCountToCaller = code.Outputs.Any(output =>
            output
                ?.Shape.Contents()
                .Any(content => content.Shape.Kind is not (ShapeKind.Empty or ShapeKind.Container or ShapeKind.Library))
            == true
        );
        return !count.IsEnd
            && !(returnsReservation || growsReservation)
            && !count.Ends.Contains(count.Syntax)
            && !(givesCountToCaller && count.Kind == CountKind.Lasting)
            && code.SinksOf(SinkKind.Await).Any(later => code.Control.IsBefore(count.Syntax, later.Sink!.Syntax))
            && !wait.Identities.SelectMany(stores.Of).Any(store => !stores.IsCached(store));
    }

    /// <summary>A send window subtracts when the peer acknowledges, in a member that adds nothing.</summary>
    private bool IsSubtractedByOtherMember(Count addition)
    {
        var helpers = addition.Function.Calls.SelectMany(graph.Dispatch.TargetsOf).ToList();
        return addition
            .Function.Symbol.ContainingType.InstanceMethods()
            .Where(method => graph.Shapes.HasSource(method) && !method.IsDisposal())
            .Where(method => !helpers.Exists(helper => SymbolFacts.Same(helper, method) && method.IsPrivateCode()))
            .Select(graph.FunctionOf)
            .Any(member => counts.Subtracts(member) && !counts.AdditionsIn(member).Any());
    }
}

/// <param name="Addition">The code that counts the bytes.</param>
/// <param name="Skip">The test or the <c>await</c> at which a path leaves the way to the subtraction. Null if no path is proved to.</param>
internal sealed record OpenCount(SyntaxNode Addition, SyntaxNode? Skip);
